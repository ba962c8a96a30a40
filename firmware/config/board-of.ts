/** Which board runs a member. A board is named after the member that its service starts. */

import { existsSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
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

/** A key file without `%id` belongs to the board's own member, so a hosted pad's lies beside it. */
export function hostedKeyPath(file: string, id: string): string {
  return file.includes('%id') ? file : join(dirname(file), `${id}.${basename(file)}`);
}

/** The configuration of a hosted pad. Without a key of its own, it uses the shared swarm key. */
export function withOwnKey(config: SwarmConfig, id: string): SwarmConfig {
  if ('env' in config.key) return config;
  const file = hostedKeyPath(config.key.file, id);
  return existsSync(file) ? { ...config, key: { file } } : config;
}
