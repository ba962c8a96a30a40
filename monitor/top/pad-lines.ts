/** Formats one line per pad, with its occupant and its queue. */

import { formatDuration, phaseLabel } from '../view/format.ts';
import type { PadView } from '../view/view.ts';
import { lineOf, type Paint, type Part } from './fit.ts';

const STATUS_CELLS = 18;

export function padLine(pad: PadView, nowMs: number, width: number, paint: Paint): string {
  const { id, fault, online } = pad;
  const [tone, status] = statusOf(pad, nowMs);
  const problem = online === false ? null : (fault ?? pad.alarms?.[0]?.text ?? null);
  return lineOf(
    [
      ['plain', ` ${id.padEnd(6)} `],
      [tone, `${status.padEnd(STATUS_CELLS)} `],
      problem ? ['bad', problem] : ['waits', nextText(pad)],
    ],
    width,
    paint,
  );
}

function statusOf(pad: PadView, nowMs: number): Part {
  const { occupant, lost, online, unknown, looked, guard, service, waking, fault, contact } = pad;
  if (unknown === 'gateway') return ['faint', 'Unknown'];
  if (unknown || online === false)
    return [looked ? 'faint' : 'bad', unknown ? 'No data' : 'Offline'];
  if (waking) return ['busy', 'Waking a robot'];
  if (lost.length > 0) return ['bad', `${lost.join(', ')} (offline)`];
  if (occupant)
    return ['good', `${occupant.robot} for ${formatDuration(nowMs - occupant.sinceMs)}`];
  if (fault !== null) return ['bad', 'Fault'];
  if (online === null && guard !== 'robots') return ['faint', 'Unknown'];
  if (service !== 'open') return ['faint', phaseLabel(service)];
  return contact ? ['waits', 'Occupied'] : ['faint', 'Free'];
}

function nextText({ queue }: PadView): string {
  if (queue.length === 0) return '';
  const waiting = queue.map(
    ({ robot, expectedMs }) =>
      `${robot}${expectedMs === null ? '' : ` in ${formatDuration(expectedMs)}`}`,
  );
  return `Next: ${waiting.join(', ')}`;
}
