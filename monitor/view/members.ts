/** Looks up members and their display names in the view. */

import { STRANDED_CODES } from './alarm-traits.ts';
import { isPassive } from './guards.ts';
import type { Reported, ReportedPhase } from './telemetry.ts';
import type { PadView, RobotView, SwarmView } from './view.ts';

/** Returns a member's display name, or its ID if it has none. */
export type NameOf = (id: string) => string;

type Members = Pick<SwarmView, 'robots' | 'pads'>;

export function memberOf(
  { robots, pads }: Members,
  id: string | null,
): RobotView | PadView | undefined {
  if (id === null) return undefined;
  return Object.hasOwn(robots, id) ? robots[id] : Object.hasOwn(pads, id) ? pads[id] : undefined;
}

/** Whether this is a retired pad, or a robot that was removed or has not been added yet. */
export function isRemoved(member: RobotView | PadView): boolean {
  return 'queue' in member ? member.retired === true : member.member === false;
}

export function namesOf(view: Members | null): NameOf {
  return (id) => (view && memberOf(view, id)?.name) ?? id;
}

/** A quotation, a roost command, or a word together with the path or address that it is part of. */
const TOKEN = /"[^"]*"|\broost (?:member )?[a-z]+ [\w-]+|\/?[\w-]+(?:[./:@=]+[\w-]+)*/g;

/**
 * Replaces the IDs in a sentence with names. Commands keep the ID, so they are safe to paste into a
 * shell. An ID such as `dock` or `2` may be an ordinary word of the sentence, so it is never
 * replaced: if it is one of `subjects`, the name is added once.
 */
export function withNames(
  text: string,
  nameOf: NameOf,
  subjects: readonly (string | null | undefined)[] = [],
): string {
  const pending = new Set(subjects);
  return text.replace(TOKEN, (token) => {
    const name = nameOf(token);
    if (name === token || !/^(?:[a-z]+|\d+)$/i.test(token)) return name;
    return pending.delete(token) ? `${token} (${name})` : token;
  });
}

interface ChargingReport extends Pick<RobotView, 'charging' | 'phase'> {
  readonly alarms?: readonly { readonly code: string }[];
}

export function isAtPadPhase(phase: ReportedPhase | null | undefined): boolean {
  return phase === 'approaching' || phase === 'charging' || phase === 'leaving';
}

export function isOffPadPhase(phase: ReportedPhase | null | undefined): boolean {
  return phase === 'working' || phase === 'parked' || phase === 'requesting' || phase === 'waiting';
}

/** Whether the robot stands still because it is being charged away from the pads. */
export function isOnCable({ phase, charging, alarms }: ChargingReport): boolean {
  return (
    phase === 'parked' &&
    charging !== false &&
    !!alarms?.some(({ code }) => code === 'charging-off-dock')
  );
}

/** Whether the robot asks if its charge comes from a pad or from a cable. */
export function mayBeOnPad({ alarms }: ChargingReport): boolean {
  return !!alarms?.some(({ code }) => code === 'may-be-on-pad');
}

export function isStranded({ alarms }: Pick<ChargingReport, 'alarms'>): boolean {
  return !!alarms?.some(({ code }) => STRANDED_CODES.includes(code as never));
}

/** Such a robot keeps its pad, although its phase is `parked`. */
export function isStrandedAtPad(
  robot: Pick<ChargingReport, 'alarms'> & { readonly place?: Reported<'place'> | null },
): boolean {
  return (robot.place ?? 'away') !== 'away' && isStranded(robot);
}

/** The command that a person means who resumes this one member by name. */
export function resumeVerbOf(member: RobotView | PadView | undefined): 'enable' | 'resume' {
  return member && 'disabled' in member ? 'enable' : 'resume';
}

/** Whether the member's last state can be shown as its present one. */
export function isCurrent({ online, stale, heardAtMs }: RobotView | PadView): boolean {
  // Some brokers withhold the retained availability, so a live state is enough.
  return online !== false && !stale && (online === true || heardAtMs !== null);
}

/** Whether nothing has arrived from a member that should report. A pad without a controller never does. */
export function isUnheard(member: RobotView | PadView): boolean {
  const { online, heardAtMs, stale } = member;
  return (
    online === null && heardAtMs === null && !stale && !('queue' in member && isPassive(member))
  );
}

/** A member behind a failed gateway is unreachable, but may well be running. */
export function isOffline({ online, unknown }: RobotView | PadView): boolean {
  return online === false && unknown === undefined;
}

export type RobotStatus =
  ReportedPhase | 'offline' | 'starting' | 'cable' | 'stranded' | 'standby' | 'docked';

/** The robot's phase, refined where the reported one would mislead. Null if it is unknown. */
export function statusOf(robot: RobotView): RobotStatus | null {
  if (isOffline(robot)) return 'offline';
  return isCurrent(robot) ? reportedStatusOf(robot) : null;
}

/** The status according to the robot's last state, however old. `docked` is without a current. */
export function reportedStatusOf(robot: RobotView): RobotStatus | null {
  const { phase, standby, working, charging } = robot;
  if (robot.isStarting) return 'starting';
  if (isOnCable(robot)) return 'cable';
  if (phase === 'parked' && isStranded(robot)) return 'stranded';
  if (working) return 'working';
  if (standby) return 'standby';
  return phase === 'charging' && charging === false ? 'docked' : phase;
}

/** For a result that depends on all members, and that many rows need. */
export function cachedPerView<Result>(
  compute: (view: SwarmView) => Result,
): (view: SwarmView) => Result {
  const results = new WeakMap<SwarmView, Result>();
  return (view) => {
    if (!results.has(view)) results.set(view, compute(view));
    return results.get(view)!;
  };
}

/** The leader that executes the commands for a pad without a controller. */
export function leaderOf(pad: PadView, { zones }: SwarmView): string | null {
  return (pad.zone === null ? null : zones[pad.zone]?.leader) ?? pad.leader;
}
