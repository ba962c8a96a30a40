/** What the page may state about a member, given how current its data is. */

import { phaseLabel } from '../../view/format.ts';
import { isPassive } from '../../view/guards.ts';
import { isCurrent, type RobotStatus } from '../../view/members.ts';
import type { PadView, RobotView } from '../../view/view.ts';

const LABELS: ReadonlyMap<string, string> = new Map<RobotStatus, string>([
  ['offline', 'Offline'],
  ['starting', 'Starting'],
  ['standby', 'Standby'],
  ['cable', 'On cable'],
  ['stranded', 'Stranded'],
  ['docked', 'Docked'],
]);

export function statusLabel(status: string | null): string {
  return LABELS.get(status ?? '') ?? phaseLabel(status);
}

/** Describes a pad that has no known occupant. `Free` promises that it can admit a robot. */
export function vacancyLabel(pad: PadView, robots: readonly RobotView[]): string {
  if (pad.retired) return 'Retired';
  if (!isPassive(pad) && !isCurrent(pad)) return 'Status unknown';
  if (pad.isStarting) return 'Starting';
  if (pad.waking) return 'Powered on to wake a robot';
  if (pad.contact === true) return 'Blocked: something is on the pad';
  if (pad.leftBehind !== undefined) return 'A robot may still be on the pad';
  // Only its robots can report on a pad without a controller.
  const reporters = robots.filter((robot) => robot.zone === pad.zone && isCurrent(robot));
  if (isPassive(pad) && reporters.length === 0) return 'Status unknown';
  const isObstructed = reporters.some(
    ({ waiting }) => waiting?.pad === pad.id && waiting.reason !== 'queue',
  );
  const isFree = pad.service === 'open' && pad.fault === null && !isObstructed;
  return isFree ? 'Free' : 'No robot admitted';
}
