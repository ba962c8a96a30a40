/** Formats the robot table: a header and one line per robot. */

import { rowOf, type WordTable } from '../../src/runtime/received.ts';
import { explainWait } from '../view/blockers.ts';
import { formatWholeSeconds, phaseLabel } from '../view/format.ts';
import { isOnCable, isStranded, type NameOf, withNames } from '../view/members.ts';
import { outdatedMembers } from '../view/outdated.ts';
import type { ReportedPhase } from '../view/telemetry.ts';
import type { MemberView, RobotView } from '../view/view.ts';
import {
  lineOf,
  nameCell,
  type Paint,
  type Part,
  padEnd,
  type RowFrame,
  type Tone,
} from './fit.ts';

const BAR_CELLS = 10;

const PHASE_TONES: WordTable<ReportedPhase, Tone> = {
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

interface RobotFrame extends RowFrame {
  /** The width of the PAD column. */
  readonly padCells: number;
}

export function headLine({ nameCells, padCells, width }: RobotFrame, paint: Paint): string {
  const heads = HEADS.map((head, index) => head.padEnd(head === 'PAD' ? padCells : CELLS[index]!));
  const text = ` ${'ROBOT'.padEnd(nameCells)} ${heads.join(' ')}`;
  return lineOf([['title', text.padEnd(width)]], width, paint);
}

export function robotLine(robot: RobotView, frame: RobotFrame, paint: Paint): string {
  const { width } = frame;
  const absence = absenceOf(robot, frame);
  const name = nameCell(robot.id, frame);
  const tone = absence?.tone ?? toneOf(robot);
  const status: Part = [tone ?? 'plain', `${statusLabel(robot).padEnd(CELLS[0]!)} `];
  const rest: Part[] = absence ? [['plain', absence.detail]] : restOf(robot, frame);
  const parts = [name, status, ...rest, ...softwareParts(robot, frame)];
  if (!robot.stale || absence) return lineOf(parts, width, paint);
  return paint(
    'faint',
    lineOf(parts, width, (_tone, text) => text),
  );
}

function toneOf(robot: RobotView): Tone | undefined {
  const { working, phase, parkedBy } = robot;
  if (working || (phase === 'parked' && parkedBy) || isOnCable(robot) || robot.isStarting)
    return 'plain';
  return rowOf(PHASE_TONES, phase ?? '');
}

export function statusLabel(robot: RobotView): string {
  const { online, unknown, standby, working, phase } = robot;
  if (unknown === 'no-data') return 'No data';
  if (unknown || online === null) return 'Unknown';
  if (!online) return 'Offline';
  if (robot.disabled) return 'Disabled';
  if (robot.isStarting) return 'Starting';
  if (isOnCable(robot)) return 'On cable';
  if (phase === 'parked' && isStranded(robot)) return 'Stranded';
  return standby ? 'Standby' : phaseLabel(working ? 'working' : phase);
}

function restOf(robot: RobotView, { view, nowMs, nameOf, padCells }: RobotFrame): Part[] {
  const { battery, wait, waiting } = robot;
  const percent = battery === null ? '  ?' : String(Math.round(battery)).padStart(3);
  const gauge: Part = ['plain', `${bar(battery)} ${percent} % `];
  const problem = robot.fault ?? robot.alarms?.[0]?.text ?? null;
  // The problem replaces the queue columns, since the robot is unlikely to get a turn.
  if (problem !== null && waiting === null) return [gauge, ['bad', problem]];
  const cells = [
    robot.pad && !waiting ? `on ${nameOf(robot.pad)}` : turn(robot, nameOf),
    wait?.sinceMs == null ? '' : formatWholeSeconds(nowMs - wait.sinceMs),
    wait?.expectedMs == null ? '' : formatWholeSeconds(wait.expectedMs),
    String(robot.entries).padStart(4),
  ].map((text, index) => padEnd(text, index === 0 ? padCells : CELLS[index + 2]!));
  const reported = waiting && explainWait(view, waiting);
  if (reported && (waiting.reason !== 'queue' || problem !== null))
    // The reason takes the room of the estimate and the count, so that it fits 80 columns.
    return [
      gauge,
      ['plain', `${cells[0]} ${cells[1]} `],
      [reported.needsAction ? 'bad' : 'waits', withNames(reported.label, nameOf)],
      [
        problem === null ? 'faint' : 'bad',
        `  ${problem ?? withNames(reported.hint ?? '', nameOf)}`,
      ],
    ];
  const stops = robot.disabled ? [] : [robot.held && 'Held', robot.parkedBy && 'Parked'];
  const marks = stops.filter(Boolean).join(', ');
  // The marks use the padding of the last column, so that one of them fits 80 columns.
  return [gauge, ['plain', `${cells.join(' ').trimEnd()} ${marks}`.trimEnd()]];
}

/** What replaces the columns of a robot whose data is not current; null while it is online. */
function absenceOf(
  robot: RobotView,
  { nowMs, nameOf }: RowFrame,
): { tone: Tone; detail: string } | null {
  const { online, unknown, via, looked, onlineSinceMs, heardAtMs } = robot;
  if (unknown === 'gateway')
    return { tone: 'faint', detail: `no report from gateway ${nameOf(via ?? '')}` };
  if (online) return null;
  if (!robot.member) return { tone: 'faint', detail: 'not a member' };
  if (online === null && !unknown) return { tone: 'faint', detail: 'not seen yet' };
  const sinceMs = unknown ? heardAtMs : (onlineSinceMs ?? heardAtMs);
  const detail = sinceMs === null ? '' : `for ${formatWholeSeconds(nowMs - sinceMs)}`;
  return { tone: looked ? 'faint' : 'bad', detail };
}

function turn({ wait }: RobotView, nameOf: NameOf): string {
  if (wait === null) return '';
  return `${wait.place === null ? '' : `#${wait.place} `}for ${nameOf(wait.pad)}`;
}

function bar(percent: number | null): string {
  const full = Math.round(((percent ?? 0) / 100) * BAR_CELLS);
  return '█'.repeat(Math.max(0, Math.min(BAR_CELLS, full))).padEnd(BAR_CELLS, '·');
}

/** A narrower screen has room for only one word. */
const DETAIL_WIDTH = 100;

/** The end of a member's line: an update that it has missed, and its program's last error. */
export function softwareParts(
  { id, fault, alarm, programError }: MemberView,
  { view, nowMs, width }: RowFrame,
): Part[] {
  const parts: Part[] = [];
  const outdated = outdatedMembers(view).get(id);
  if (outdated)
    parts.push(['waits', width < DETAIL_WIDTH ? ' Outdated' : ` Outdated: runs ${outdated.runs}.`]);
  if (programError && programError.text !== (fault ?? alarm))
    parts.push([
      'faint',
      ` Error ${formatWholeSeconds(nowMs - programError.atMs)} ago: ${programError.text}`,
    ]);
  return parts;
}
