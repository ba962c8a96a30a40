/**
 * A person's statement that they have moved a robot clear of the pads: who receives it, and when an
 * alarm must not offer it.
 */

import { ON_PAD_CODES, UNREACHED_CODES } from './alarm-traits.ts';
import { isAtPadPhase, isCurrent, isStranded, memberOf } from './members.ts';
import type { PadView, SwarmView } from './view.ts';

/** A program reports a failed move as an alarm of its own, while its turn goes on. */
const STUCK_CODES = [...ON_PAD_CODES, ...UNREACHED_CODES, 'program-alarm'];

/** The leader that executes the commands for a pad without a controller. */
export function leaderOf(pad: PadView, { zones }: SwarmView): string | null {
  return (pad.zone === null ? null : zones[pad.zone]?.leader) ?? pad.leader;
}

/**
 * A statement would stop such a robot wherever it is, and send the next one there. An old
 * alarm's button is then more likely to be late or repeated than true.
 */
export function isTakingTurn(view: SwarmView, id: string | undefined): boolean {
  const robot = memberOf(view, id ?? null);
  if (!robot || 'queue' in robot || !isCurrent(robot) || !isAtPadPhase(robot.phase)) return false;
  const isBlocking = robot.alarms?.some(({ code }) => STUCK_CODES.includes(code));
  return robot.fault === null && !robot.held && !isBlocking && !isStranded(robot);
}
