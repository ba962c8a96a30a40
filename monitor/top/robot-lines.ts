/** Formats the robot table: a header and one line per robot. */

import { formatDuration, phaseLabel, waitText } from '../view/format.ts';
import { queuePositionOf } from '../view/order.ts';
import type { RobotView } from '../view/view.ts';
import { lineOf, type Paint, type Part, type Tone, truncate } from './fit.ts';

const BAR_CELLS = 10;

const PHASE_TONES: Readonly<Record<string, Tone>> = {
  charging: 'good',
  approaching: 'busy',
  leaving: 'busy',
  requesting: 'waits',
  waiting: 'waits',
  parked: 'bad',
  fault: 'bad',
};

const HEADS = ['STATUS', 'BATTERY', 'PAD', 'WAITED', 'ETA', 'CHARGES'];
const CELLS = [10, 16, 9, 10, 10, 7];

export function headLine(nameCells: number, width: number, paint: Paint): string {
  const heads = HEADS.map((head, index) => head.padEnd(CELLS[index]!));
  const text = ` ${'ROBOT'.padEnd(nameCells)} ${heads.join(' ')}`;
  return lineOf([['title', text.padEnd(width)]], width, paint);
}

/** `nameCells` is the width of the name column. Longer names are truncated. */
export function robotLine(
  robot: RobotView,
  nowMs: number,
  nameCells: number,
  width: number,
  paint: Paint,
): string {
  const absence = absenceOf(robot, nowMs);
  const name: Part = ['plain', ` ${truncate(robot.id, nameCells).padEnd(nameCells)} `];
  const tone = absence?.tone ?? (robot.working ? 'plain' : PHASE_TONES[robot.phase ?? '']);
  const status: Part = [tone ?? 'plain', `${statusLabel(robot).padEnd(CELLS[0]!)} `];
  const rest: Part[] = absence ? [['plain', absence.detail]] : restOf(robot, nowMs);
  const parts = [name, status, ...rest];
  if (!robot.stale || absence) return lineOf(parts, width, paint);
  return paint(
    'faint',
    lineOf(parts, width, (_tone, text) => text),
  );
}

export function statusLabel({ online, unknown, standby, working, phase }: RobotView): string {
  if (unknown === 'no-data') return 'No data';
  if (unknown || online === null) return 'Unknown';
  if (!online) return 'Offline';
  return standby ? 'Standby' : phaseLabel(working ? 'working' : phase);
}

function restOf(robot: RobotView, nowMs: number): Part[] {
  const { battery, wait, waiting } = robot;
  const percent = battery === null ? '  ?' : String(Math.round(battery)).padStart(3);
  const gauge: Part = ['plain', `${bar(battery)} ${percent} % `];
  const problem = robot.fault ?? robot.alarms?.[0]?.text ?? null;
  // The problem replaces the queue columns, since the robot is unlikely to get a turn.
  if (problem !== null && waiting === null) return [gauge, ['bad', problem]];
  const cells = [
    robot.pad && !waiting ? `on ${robot.pad}` : turn(robot),
    wait?.sinceMs == null ? '' : formatDuration(nowMs - wait.sinceMs),
    wait?.expectedMs == null ? '' : formatDuration(wait.expectedMs),
    String(robot.entries).padStart(4),
  ].map((text, index) => text.padEnd(CELLS[index + 2]!));
  const reported = waiting && waitText(waiting);
  if (reported && (waiting.reason !== 'queue' || problem !== null))
    // The reason takes the room of the estimate and the count, so that it fits 80 columns.
    return [
      gauge,
      ['plain', `${cells[0]} ${cells[1]} `],
      [reported.needsAction ? 'bad' : 'waits', reported.label],
      [problem === null ? 'faint' : 'bad', `  ${problem ?? reported.hint ?? ''}`],
    ];
  return [gauge, ['plain', `${cells.join(' ')} ${robot.held ? 'Held' : ''}`.trimEnd()]];
}

/** What replaces the columns of a robot whose data is not current; null while it is online. */
function absenceOf(robot: RobotView, nowMs: number): { tone: Tone; detail: string } | null {
  const { online, unknown, via, looked, onlineSinceMs, heardAtMs } = robot;
  if (unknown === 'gateway')
    return { tone: 'faint', detail: `no report from gateway ${via ?? ''}` };
  if (online) return null;
  if (online === null && !unknown) return { tone: 'faint', detail: 'not seen yet' };
  const sinceMs = unknown ? heardAtMs : (onlineSinceMs ?? heardAtMs);
  const detail = sinceMs === null ? '' : `for ${formatDuration(nowMs - sinceMs)}`;
  return { tone: looked ? 'faint' : 'bad', detail };
}

function turn(robot: RobotView): string {
  const queued = queuePositionOf(robot);
  if (queued === null) return '';
  return queued.place === null ? `for ${queued.pad}` : `#${queued.place} for ${queued.pad}`;
}

function bar(percent: number | null): string {
  const full = Math.round(((percent ?? 0) / 100) * BAR_CELLS);
  return '█'.repeat(Math.max(0, Math.min(BAR_CELLS, full))).padEnd(BAR_CELLS, '·');
}
