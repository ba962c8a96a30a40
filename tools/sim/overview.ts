/** What a run of real robots reports in addition to its summary: figures, advice and assumptions. */

import { compareIds } from '../../monitor/view/format.ts';
import { formatShare } from '../../sim/campaign/index.ts';
import type { ZoneHistory } from '../../sim/history/index.ts';
import type { ZoneCapacity } from '../../sim/report/index.ts';
import { formatCount } from '../../src/common/format.ts';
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

/** One line for each deadline, with the true levels. */
export function deadlineLines({ zones }: Overview): string[] {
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

export function capacityLines({ capacity }: Overview): string[] {
  return ['', ...capacity.flatMap(({ verdict, reasons }) => [verdict, `  ${reasons.join('; ')}`])];
}

export function adviceLines({ problems, advice, adviceNote }: Advice): string[] {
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

export function assumptionLines({ assumptions }: Overview): string[] {
  return ['', 'the simulation assumes:', ...assumptions.map((text) => `- ${text}`)];
}
