/** Which board runs a member. A board is named after the member that its service starts. */

import type { SwarmConfig } from './swarm-config.ts';

/** In `member.env`: the pads that the service runs besides `ROOST_ID`, separated by commas. */
export const PADS_VARIABLE = 'ROOST_PADS';

type Hosting = Pick<SwarmConfig, 'hostedPads'>;

/** The member itself, unless it is an unwired pad that shares another member's computer. */
export function boardOf({ hostedPads }: Hosting, id: string): string {
  return hostedPads?.find(([pad]) => pad === id)?.[1] ?? id;
}

/** The pads that this member's board runs besides the member itself. */
export function padsHostedBy({ hostedPads = [] }: Hosting, id: string): string[] {
  return hostedPads.flatMap(([pad, host]) => (host === id ? pad : []));
}

/** All members on the board that runs `id`, beginning with the board's own. */
export function membersOnBoard(config: Hosting, id: string): string[] {
  const host = boardOf(config, id);
  return [host, ...padsHostedBy(config, host)];
}
