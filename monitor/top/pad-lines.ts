/** Formats one line per pad, with its occupant and its queue. */

import { blockers } from '../view/blockers.ts';
import { formatWholeSeconds, phaseLabel } from '../view/format.ts';
import { isPassive } from '../view/guards.ts';
import type { PadView } from '../view/view.ts';
import { lineOf, nameCell, type Paint, type Part, padEnd, type RowFrame } from './fit.ts';
import { softwareParts } from './software-parts.ts';

const STATUS_CELLS = 18;

export function padLine(pad: PadView, frame: RowFrame, paint: Paint): string {
  const { id, fault, online } = pad;
  const [tone, status] = statusOf(pad, frame);
  const problem = online === false ? null : (fault ?? pad.alarms?.[0]?.text ?? null);
  return lineOf(
    [
      nameCell(id, frame),
      [tone, `${padEnd(status, STATUS_CELLS)} `],
      problem ? ['bad', problem] : ['waits', nextText(pad, frame)],
      ...softwareParts(pad, frame),
    ],
    frame.width,
    paint,
  );
}

function statusOf(pad: PadView, { view, nowMs, nameOf }: RowFrame): Part {
  const { occupant, lost, online, unknown, looked, guard, service, waking, fault, contact } = pad;
  if (pad.retired && !occupant) return ['faint', 'Retired'];
  if (unknown === 'gateway') return ['faint', 'Unknown'];
  if (unknown || online === false)
    return [looked ? 'faint' : 'bad', unknown ? 'No data' : 'Offline'];
  if (waking) return ['busy', 'Waking a robot'];
  if (lost.length > 0) return ['bad', `${lost.map(nameOf).join(', ')} (offline)`];
  if (occupant?.isSinceUnknown) return ['good', nameOf(occupant.robot)];
  if (occupant)
    return [
      'good',
      `${nameOf(occupant.robot)} for ${formatWholeSeconds(nowMs - occupant.sinceMs)}`,
    ];
  const blocker = blockers(view).get(pad.id);
  if (blocker?.isCertain) return ['bad', `Blocked by ${nameOf(blocker.robot)}`];
  if (blocker || pad.leftBehind !== undefined) return ['bad', 'May be occupied'];
  if (fault !== null) return ['bad', 'Fault'];
  if (pad.isStarting) return ['faint', 'Starting'];
  if (online === null && !isPassive({ guard })) return ['faint', 'Unknown'];
  if (service !== 'open') return ['faint', phaseLabel(service)];
  return contact ? ['waits', 'Occupied'] : ['faint', 'Free'];
}

function nextText({ queue }: PadView, { nameOf }: RowFrame): string {
  if (queue.length === 0) return '';
  const waiting = queue.map(
    ({ robot, expectedMs }) =>
      `${nameOf(robot)}${expectedMs === null ? '' : ` in ${formatWholeSeconds(expectedMs)}`}`,
  );
  return `Next: ${waiting.join(', ')}`;
}
