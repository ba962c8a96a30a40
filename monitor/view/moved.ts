/**
 * A person's statement that they have moved a robot clear of the pads: who receives it, and when it
 * must not be sent. The page, the monitor and the terminal share these rules.
 */

import { ON_PAD_CODES, UNREACHED_CODES } from './alarm-traits.ts';
import { isPassive } from './guards.ts';
import { isAtPadPhase, isCurrent, isStranded, memberOf } from './members.ts';
import type { MemberView, PadView, SwarmView } from './view.ts';

/** A program reports a failed move as an alarm of its own, while its turn goes on. */
const STUCK_CODES = [...ON_PAD_CODES, ...UNREACHED_CODES, 'program-alarm'];

type Versioned = { readonly software?: { readonly version: string | null } | null } | undefined;

/** Releases up to 0.5.0 refuse the key `moved`. A member without a version may be one of them. */
export function acceptsMoved(member: Versioned): boolean {
  return !/^0\.[0-5]\./.test(member?.software?.version ?? '0.0.0');
}

/** Up to 0.6.0, a pad clears every silent robot instead, and the robot is never told. */
export function honorsMoved(member: Versioned): boolean {
  return !/^0\.[0-6]\./.test(member?.software?.version ?? '0.0.0');
}

/** The leader that executes the commands for a pad without a controller. */
export function leaderOf(pad: PadView, { zones }: SwarmView): string | null {
  return (pad.zone === null ? null : zones[pad.zone]?.leader) ?? pad.leader;
}

/** The member that receives the statement for this pad. */
export function guardOf(pad: PadView, view: SwarmView): MemberView | undefined {
  return isPassive(pad) ? memberOf(view, pad.deputy ?? leaderOf(pad, view)) : pad;
}

/**
 * A statement would stop such a robot wherever it is, and send the next one there. It is more
 * likely to be late or repeated than true.
 */
export function isTakingTurn(view: SwarmView, id: string | undefined): boolean {
  const robot = memberOf(view, id ?? null);
  if (!robot || 'queue' in robot || !isCurrent(robot) || !isAtPadPhase(robot.phase)) return false;
  const isBlocking = robot.alarms?.some(({ code }) => STUCK_CODES.includes(code));
  return robot.fault === null && !robot.held && !isBlocking && !isStranded(robot);
}

/** Null if the pad's guard would clear only the `moved` robot. Otherwise the refusal. */
export function whyPadInUse(
  pad: PadView,
  moved: string | undefined,
  view: SwarmView,
): string | null {
  const { id, occupant, leftBehind, waking } = pad;
  if (waking) return `${id} is waking a robot, so it was not released`;
  if (moved !== undefined && honorsMoved(guardOf(pad, view))) return null;
  const robot = occupant && memberOf(view, occupant.robot);
  const present = occupant?.robot ?? leftBehind ?? moved;
  if (present !== moved) return `${id} is in use again, so it was not released`;
  return robot && isCurrent(robot)
    ? `${robot.id} is running, and the release of Roost that guards ${id} clears only robots that are off; switch it off, and try again`
    : null;
}

/** The offline robots that a plain release would declare removed from the pad. */
export function offlineOccupants(pad: PadView, view: SwarmView): string[] {
  const isOffline = (id: string): boolean => {
    const robot = memberOf(view, id);
    return !robot || !isCurrent(robot);
  };
  const { occupant, leftBehind, lost } = pad;
  const isInUse = occupant !== null && !isOffline(occupant.robot);
  const listed = [occupant?.robot ?? [], leftBehind ?? [], isInUse ? [] : lost].flat();
  return [...new Set(listed)].filter(isOffline);
}
