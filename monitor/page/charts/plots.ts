/** Chart definitions: the lines, colours and units of each chart, built from the monitor's series. */

import { compareIds } from '../../view/format.ts';
import type { NameOf } from '../../view/members.ts';
import type { HistoryGap } from '../../view/wire.ts';
import { GROUPS, groupOf } from '../../viewer/kinds.ts';
import { duration } from '../../viewer/times.ts';
import {
  type Columns,
  type Figures,
  figuresOf,
  groupedBy,
  held,
  mapped,
  spreadOf,
  stacked,
  type Values,
} from './columns.ts';

export interface Line {
  readonly id: string;
  readonly name: string;
  /** A CSS variable without the leading dashes, such as `series-1`. */
  readonly colour: string;
  readonly dash: readonly number[];
  /** The values for the table. */
  readonly values: Values;
  readonly figures: Figures;
  /** The values for the chart: the measured ones, or their stacked sums. */
  readonly drawn: Values;
}

export interface Plot {
  /** A sentence that explains the chart. */
  readonly note: string;
  readonly atMs: readonly number[];
  readonly gaps: readonly HistoryGap[];
  readonly lines: readonly Line[];
  /** Filled areas between two lines, as indices into `lines`. -1 is the x axis. */
  readonly areas: readonly (readonly [upper: number, lower: number])[];
  /** The top of the y axis; null to fit the values. */
  readonly yMax: number | null;
  /** The allowed tick steps; null for uPlot's defaults. */
  readonly steps: readonly number[] | null;
  /** Formats a value with its unit. */
  format(value: number): string;
}

const DASHES: readonly (readonly number[])[] = [[], [7, 3]];
const COLOURS = 8;
/** Round tick steps for an axis of durations. */
const TIME_STEPS_MS: readonly number[] = [
  ...[1, 2, 5, 10, 20, 30].map((seconds) => seconds * 1000),
  ...[1, 2, 5, 10, 20, 30, 60, 120, 360, 720, 1440].map((minutes) => minutes * 60_000),
];

export function batteryPlot(columns: Columns, spread: boolean, note: string, nameOf: NameOf): Plot {
  const shown = spread ? spreadOf(columns) : columns;
  const ids = spread ? ['highest', 'median', 'lowest'] : Object.keys(shown.series).sort(compareIds);
  const colours = spread ? [3, 1, 2] : ids.map((_, index) => 1 + (index % COLOURS));
  return {
    ...basis(note, columns),
    lines: ids.map((id, index) =>
      lineOf(id, spread ? id : nameOf(id), `series-${colours[index]}`, shown, index),
    ),
    areas: spread ? [[0, 2]] : [],
    yMax: 100,
    format: (percent) => `${Math.round(percent)} %`,
  };
}

export function waitPlot(columns: Columns): Plot {
  return {
    ...basis(
      'Time from request to admission, even if the robot kept working, over the preceding 10 minutes.',
      columns,
    ),
    lines: [
      lineOf('p99', '99th percentile', 'series-2', columns, 1),
      lineOf('p50', 'median', 'series-1', columns, 0),
    ],
    steps: TIME_STEPS_MS,
    format: duration,
  };
}

export function framesPlot(columns: Columns): Plot {
  return {
    ...basis(
      'All protocol frames, including heartbeats and renewals, over the preceding 10 minutes.',
      columns,
    ),
    lines: [lineOf('framesPerEntry', 'frames', 'series-1', columns, 0)],
    format: (frames) => (frames >= 100 ? String(Math.round(frames)) : String(tenths(frames))),
  };
}

export function radioPlot(columns: Columns): Plot {
  const percents = {
    atMs: columns.atMs,
    series: mapped(columns.series, (values) =>
      values.map((share) => (share == null ? null : share * 100)),
    ),
  };
  const grouped = groupedBy(percents, groupOf);
  const { series } = grouped;
  // A fixed order keeps each colour in the same position as groups appear and disappear.
  const groups = GROUPS.filter(({ id }) => series[id] !== undefined);
  const drawn = stacked(groups.map(({ id }) => series[id]!));
  return {
    ...basis('Share of the radio traffic, by purpose.', columns),
    lines: groups.map(({ id, name }, index) => ({
      ...lineOf(id, name, id, grouped, 0),
      drawn: drawn[index]!,
    })),
    areas: groups.map((_, index) => [index, index - 1]),
    yMax: 100,
    format: (percent) => `${tenths(percent)} %`,
  };
}

function basis(note: string, { atMs, gaps = [] }: Columns): Plot {
  const format = (value: number) => String(value);
  return { note, atMs, gaps, lines: [], areas: [], yMax: null, steps: null, format };
}

function lineOf(id: string, name: string, colour: string, columns: Columns, index: number): Line {
  // Every second line is dashed, so that lines differ by more than colour.
  const dash = DASHES[index % DASHES.length]!;
  const drawn = columns.series[id] ?? [];
  return { id, name, colour, dash, values: held(drawn), figures: figuresOf(columns, id), drawn };
}

function tenths(value: number): number {
  return Math.round(value * 10) / 10;
}
