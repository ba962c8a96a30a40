/** Formats one line per alarm, and one per pad with its occupant and queue. */

import { formatDuration, phaseLabel } from '../view/format.ts';
import type { AlarmView, PadView } from '../view/view.ts';
import { lineOf, type Paint, type Tone } from './fit.ts';

const WHO_CELLS = 16;

export function alarmLine(alarm: AlarmView, nowMs: number, width: number, paint: Paint): string {
  const mark = alarm.severity === 'critical' ? '!!' : ' !';
  const text = `${mark} ${alarm.text} (for ${formatDuration(nowMs - alarm.sinceMs)})`;
  return lineOf(
    [
      ['bad', text],
      ['faint', `  ${alarm.mend}`],
    ],
    width,
    paint,
  );
}

export function padLine(pad: PadView, nowMs: number, width: number, paint: Paint): string {
  const problem = pad.fault ?? pad.alarm;
  return lineOf(
    [
      ['plain', ` ${pad.id.padEnd(6)} `],
      [toneOf(pad), `${whoOn(pad, nowMs).padEnd(WHO_CELLS)} `],
      problem ? ['bad', problem] : ['waits', nextText(pad)],
    ],
    width,
    paint,
  );
}

function whoOn(pad: PadView, nowMs: number): string {
  const { occupant, lost, online, looked, service, waking } = pad;
  if (waking) return 'waking a robot';
  if (lost.length > 0) return `${lost.join(', ')}?  SILENT`;
  if (occupant) return `${occupant.robot} for ${formatDuration(nowMs - occupant.sinceMs)}`;
  if (online === false) return looked ? 'off' : 'SILENT';
  return service === 'open' ? 'free' : phaseLabel(service);
}

function toneOf({ occupant, lost, online, looked, waking }: PadView): Tone {
  if (waking) return 'busy';
  if (lost.length > 0) return 'bad';
  if (occupant) return 'good';
  return online === false && !looked ? 'bad' : 'faint';
}

function nextText({ queue }: PadView): string {
  if (queue.length === 0) return '';
  const waiting = queue.map(
    ({ robot, expectedMs }) =>
      `${robot}${expectedMs === null ? '' : ` in ${formatDuration(expectedMs)}`}`,
  );
  return `next: ${waiting.join(', ')}`;
}
