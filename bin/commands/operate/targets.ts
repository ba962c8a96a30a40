/** The members that operator commands can address. */

import {
  findMember,
  loadSwarm,
  resolveMemberId,
  type SwarmConfig,
} from '../../../firmware/config/index.ts';
import { allRobots, isPassive } from '../../../src/protocol/index.ts';
import { EXIT, ExitError } from '../../errors.ts';

export interface Target {
  readonly id: string;
  /** A bare pad has no controller, so the leader of its zone executes its commands. */
  readonly kind: 'robot' | 'pad' | 'bare pad';
  /** `r1`, or `Rosie (r1)`. */
  readonly label: string;
}

export function targetsOf(zone: SwarmConfig): Target[] {
  const names = new Map(zone.names);
  const target = (id: string, kind: Target['kind']): Target => ({
    id,
    kind,
    label: names.has(id) ? `${names.get(id)} (${id})` : id,
  });
  return [
    ...allRobots(zone.roster).map(({ id }) => target(id, 'robot')),
    ...zone.roster.pads.map((pad) => target(pad.id, isPassive(pad) ? 'bare pad' : 'pad')),
  ];
}

/** `typed` is an ID or a name. Throws ConfigError, with the known ids, if no zone has the member. */
export function findTarget(
  zones: readonly SwarmConfig[],
  typed: string,
  { config, set }: { readonly config: string; readonly set: readonly string[] },
): Target {
  const id = resolveMemberId(config, typed, set);
  const target = zones.flatMap(targetsOf).find((one) => one.id === id);
  if (target) return target;
  findMember(loadSwarm(config, { set, member: id }), id);
  throw new ExitError(`${id} is not in the selected zone; omit --set zone`, EXIT.config);
}
