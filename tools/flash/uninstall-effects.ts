/** Decides what uninstalling some members would do to the others. It reads and changes nothing. */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { swarmCommand } from '../../firmware/index.ts';
import { isPassive, listedPads, listedRobots } from '../../src/protocol/index.ts';
import type { ShownState, Witnesses, ZoneStates } from '../client/zone-states.ts';
import { listedVoters } from '../members/differences.ts';

export interface ObservedZone {
  readonly config: SwarmConfig;
  readonly states: ZoneStates;
  readonly witnesses?: Witnesses | undefined;
}

export interface Harm {
  readonly what: string;
  readonly fix: string;
  /** False if no broker has shown which robots are running. */
  readonly isCertain: boolean;
}

export function isAtPad(state: ShownState | undefined): boolean {
  return (state?.place ?? 'away') !== 'away';
}

function isObserved({ states, witnesses }: ObservedZone): boolean {
  return states.size + (witnesses?.offline.size ?? 0) + (witnesses?.controllers.size ?? 0) > 0;
}

export function harmsOf(zone: ObservedZone, ids: readonly string[]): Harm[] {
  const { config, states } = zone;
  const { roster, hub } = config;
  const isCertain = isObserved(zone);
  const runs = ({ id }: { readonly id: string }): boolean => !isCertain || states.has(id);
  const stays = ({ id }: { readonly id: string }): boolean => !ids.includes(id);
  if (!listedRobots(roster).filter(runs).some(stays)) return [];
  const harms: Harm[] = [];
  const add = (what: string, fix: string): void => void harms.push({ what, fix, isCertain });
  const retire = `first delete its line, and run ${swarmCommand('flash', '--all')}`;
  if (hub !== undefined && ids.includes(hub))
    add(
      `the other robots would lose the broker on ${hub}`,
      `first choose another hub, and run ${swarmCommand('flash', '--all')}`,
    );
  const voters = listedVoters(roster);
  const losesMajority =
    !voters.every(stays) && 2 * voters.filter(runs).filter(stays).length <= voters.length;
  for (const { id, guard } of listedPads(roster)) {
    if (ids.includes(id)) add(`no robot could charge at ${id} without its controller`, retire);
    else if (isPassive({ guard }) && losesMajority)
      add(`too few robots would be running to share ${id} without ${ids.join(', ')}`, retire);
  }
  for (const id of ids)
    if (isAtPad(states.get(id)) && states.get(id)!.parkedBy !== undefined)
      add(`${id} is parked on a pad, and would block it`, `first run roost resume ${id}`);
  return harms;
}
