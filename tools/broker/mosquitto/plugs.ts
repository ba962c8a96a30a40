/** What the smart plugs of pads, and those who switch them, may do at the broker of the swarm. */

import type { PlugBoardConfig, SwarmConfig } from '../../../firmware/config/swarm-config.ts';
import type { BrokerUser, Right } from './users.ts';

/** Null for a pad without one, or with one at another broker. */
function plugOf({ boards }: SwarmConfig, pad: string): PlugBoardConfig | null {
  const board = boards.get(pad);
  return board?.kind === 'plug' && board.broker === null ? board : null;
}

/** Of the pad. */
export function plugRights(config: SwarmConfig, pad: string): Right[] {
  const board = plugOf(config, pad);
  if (board === null) return [];
  const { plug, topic } = board;
  return plug === 'shelly'
    ? [['readwrite', `${topic}/#`]]
    : [
        ['write', `cmnd/${topic}/#`],
        ['read', `stat/${topic}/#`],
      ];
}

/** The plugs themselves. */
export function plugUsers(config: SwarmConfig): Omit<BrokerUser, 'name'>[] {
  return config.roster.pads.flatMap(({ id }) => {
    const board = plugOf(config, id);
    if (board === null) return [];
    const { plug, topic } = board;
    const rights: Right[] =
      plug === 'shelly'
        ? [['readwrite', `${topic}/#`]]
        : [
            ['read', `cmnd/${topic}/#`],
            ['write', `stat/${topic}/#`],
            ['write', `tele/${topic}/#`],
          ];
    return [{ id: `${id}-plug`, who: `the smart plug of pad ${id}`, rights }];
  });
}
