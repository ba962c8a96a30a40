/** The members that operator commands can address. */

import {
  findMember,
  loadSwarm,
  resolveMemberId,
  type SwarmConfig,
} from '../../firmware/config/index.ts';
import { commandFor } from '../../firmware/index.ts';
import { allRobots, isPassive } from '../../src/protocol/index.ts';
import { EXIT, ExitError, usageError } from '../cli/errors.ts';
import type { SwarmOptions } from '../cli/shared-options.ts';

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
  { config, set }: SwarmOptions,
): Target {
  const id = resolveMemberId(config, typed, set);
  const target = zones.flatMap(targetsOf).find((one) => one.id === id);
  if (target) return target;
  findMember(loadSwarm(config, { set, member: id }), id);
  throw new ExitError(`${id} is not in the selected zone; omit --set zone`, EXIT.config);
}

/** The ID of the robot that `--moved` names. Throws if it is not a robot of the pad's zone. */
export function findMovedRobot(
  zones: readonly SwarmConfig[],
  target: Target,
  command: SwarmOptions & { readonly moved?: string | undefined },
): string | undefined {
  if (command.moved === undefined) return undefined;
  const membersWith = ({ id }: Target): Target[] =>
    zones
      .map(targetsOf)
      .filter((all) => all.some((one) => one.id === id))
      .flat();
  if (target.kind === 'robot') {
    const pad = membersWith(target).find(({ kind }) => kind !== 'robot')?.id ?? 'PAD';
    const example = commandFor('release', pad, `--moved ${target.id}`);
    throw usageError(
      `${target.id} is a robot, and --moved applies only to pads; specify the pad that it has blocked, as in: ${example}`,
    );
  }
  if (command.moved.trim() === '')
    throw usageError('--moved is empty; specify the robot that you have moved');
  const { id, kind } = findTarget(zones, command.moved, command);
  if (kind !== 'robot')
    throw usageError(`${id} is a pad; after --moved, specify the robot that you have moved`);
  if (!membersWith(target).some((one) => one.id === id))
    throw usageError(`${id} is not in the zone of ${target.id}; specify a pad of its zone`);
  return id;
}
