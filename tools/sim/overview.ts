/** What a run reports about its fleet: figures, advice, assumptions, and a table of the robots. */

import { compareIds } from '../../monitor/view/format.ts';
import {
  type FleetFigures,
  formatShare,
  type PadFigures,
  type RobotFigures,
} from '../../sim/campaign/index.ts';
import type { ZoneHistory } from '../../sim/history/index.ts';
import { columns, quantile, type ZoneCapacity } from '../../sim/report/index.ts';
import { formatCount, formatDuration } from '../../src/common/format.ts';
import { MINUTES_PER_DAY, WEEKDAYS } from '../../src/roles/charging/index.ts';
import { withInvokedCommand } from '../cli/say.ts';
import type { Advice } from './advice/advise.ts';

type Figure = readonly [label: string, value: string];

export interface Overview extends Advice {
  /** Empty unless there is a single run. */
  readonly zones: readonly ZoneHistory[];
  readonly figures: readonly Figure[];
  readonly capacity: readonly ZoneCapacity[];
  readonly assumptions: readonly string[];
}

/** Empty without histories, which only a single run has. */
export function figuresOf(zones: readonly ZoneHistory[]): Figure[] {
  const sum = (of: (zone: ZoneHistory) => number[]): number =>
    zones.flatMap(of).reduce((total, value) => total + value, 0);
  const totalMs = sum(({ robots, endMs }) => [robots.length * endMs]);
  if (totalMs === 0) return [];
  const stoppedMs = sum(({ robots }) => robots.map((robot) => robot.stoppedMs));
  const figures: Figure[] = [['time waiting', formatShare(stoppedMs / totalMs)]];
  if (zones.some(({ jobs }) => jobs))
    figures.push(
      ['jobs done', formatCount(sum(({ jobs }) => [jobs?.done ?? 0]))],
      ['jobs interrupted', formatCount(sum(({ jobs }) => [jobs?.interrupted ?? 0]))],
    );
  const levels = zones.flatMap(({ shiftStartLevels }) => shiftStartLevels);
  if (levels.length > 0)
    figures.push([
      'level at shift start',
      `${Math.round(sum((zone) => [...zone.shiftStartLevels]) / levels.length)} %`,
    ]);
  const results = zones.flatMap(({ deadlines }) => deadlines);
  const reached = results.filter(({ status }) => status === 'reached');
  if (results.length > 0) figures.push(['deadlines met', `${reached.length} of ${results.length}`]);
  return figures;
}

export function overviewLines(overview: Overview): string[] {
  const verdicts = overview.capacity.flatMap(({ verdict, reasons }) => [
    verdict,
    `  ${reasons.join('; ')}`,
  ]);
  return [...deadlineLines(overview.zones), '', ...verdicts, ...adviceLines(overview)];
}

/** One line for each deadline, with the true levels. */
function deadlineLines(zones: readonly ZoneHistory[]): string[] {
  const results = zones.flatMap(({ deadlines }) => deadlines);
  return [...Map.groupBy(results, ({ minute }) => minute)].map(([minute, all], index) => {
    const levels = all
      .toSorted((a, b) => compareIds(a.robot, b.robot))
      .map(
        ({ robot, percent, cause }) => `${robot} ${percent} %${cause ? ` (missed: ${cause})` : ''}`,
      );
    const day = WEEKDAYS[Math.floor(minute / MINUTES_PER_DAY) % WEEKDAYS.length];
    const time = new Date(minute * 60_000).toISOString().slice(11, 16);
    return `${index === 0 ? '\n' : ''}${all[0]!.to} % by ${day} ${time}: ${levels.join(', ')}`;
  });
}

function adviceLines({ problems, advice, adviceNote }: Advice): string[] {
  if (problems.length === 0) return [];
  return [
    '',
    ...problems.map((problem) => `problem: ${problem}`),
    ...advice.flatMap(({ change, effect, command }) => [
      `advice: ${change}`,
      `  result: ${effect}`,
      `  repeat: ${withInvokedCommand(command)}`,
    ]),
    adviceNote,
  ];
}

/** With more robots or pads than this, only the worst are listed. */
const SHOWN = 12;
const WORST = 5;

/**
 * The results per robot and pad: all of a small swarm, and the worst of a large one.
 *
 * `speed` is the speed-up of the simulated bodies. With `histories`, the table shows how long a
 * robot stood still instead of how long it was queued, because a queued robot may keep working.
 */
export function fleetLines(
  figures: FleetFigures,
  speed: number,
  histories: readonly ZoneHistory[] = [],
): string[] {
  const { pads } = figures;
  const robots = figures.robots.map((robot) => {
    const history = histories.find(({ zone }) => zone === robot.zone);
    const stopMs = history?.robots.find(({ id }) => id === robot.id)?.longestStopMs;
    return { ...robot, longestWaitMs: stopMs ?? robot.longestWaitMs };
  });
  const head = [
    'robot',
    histories.length > 0 ? 'longest stop' : 'longest wait',
    'lowest battery',
    'at work',
  ];
  if (robots.length === 0) return [];
  const isZoned = new Set(robots.map(({ zone }) => zone)).size > 1;
  const nameOf = ({ zone, id }: RobotFigures | PadFigures): string =>
    isZoned ? `${id} in ${zone}` : id;
  const rows = shownRobots(robots).map((robot) => rowOf(nameOf(robot), robot));
  if (rows.length < robots.length) rows.push(medianOf(robots));
  return ['', ...columns(head, rows).split('\n'), padsLine(pads, nameOf), ...speedNotes(speed)];
}

export function speedNotes(speed: number): string[] {
  const note = `the robots ran at ${speed} times real speed; multiply the waiting times by ${speed} for real robots`;
  return speed === 1 ? [] : [note];
}

function shownRobots(robots: readonly RobotFigures[]): readonly RobotFigures[] {
  if (robots.length <= SHOWN) return robots;
  return [...robots].sort((a, b) => b.longestWaitMs - a.longestWaitMs).slice(0, WORST);
}

type Shown = Pick<RobotFigures, 'longestWaitMs' | 'lowestBattery' | 'workShare'>;

function rowOf(name: string, { longestWaitMs, lowestBattery, workShare }: Shown): string[] {
  const battery = lowestBattery === null ? 'unknown' : `${Math.round(lowestBattery)} %`;
  return [name, formatDuration(longestWaitMs), battery, percent(workShare)];
}

function medianOf(robots: readonly RobotFigures[]): string[] {
  const batteries = robots.flatMap(({ lowestBattery }) => lowestBattery ?? []);
  const median = (values: readonly number[]): number => quantile(values, 0.5);
  return rowOf(`median of ${robots.length}`, {
    longestWaitMs: median(robots.map(({ longestWaitMs }) => longestWaitMs)),
    lowestBattery: batteries.length === 0 ? null : median(batteries),
    workShare: median(robots.map(({ workShare }) => workShare)),
  });
}

function padsLine(pads: readonly PadFigures[], nameOf: (pad: PadFigures) => string): string {
  const busiest = [...pads].sort((a, b) => b.busyShare - a.busyShare).slice(0, WORST);
  const shown = pads.length <= SHOWN ? pads : busiest;
  const list = shown.map((pad) => `${nameOf(pad)} ${percent(pad.busyShare)}`).join(', ');
  if (shown.length === pads.length) return `pad utilization: ${list}`;
  const median = quantile(
    pads.map(({ busyShare }) => busyShare),
    0.5,
  );
  return `utilization of the busiest of ${pads.length} pads: ${list}; median ${percent(median)}`;
}

function percent(share: number): string {
  return `${Math.round(100 * share)} %`;
}
