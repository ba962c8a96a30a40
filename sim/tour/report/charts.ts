/** Renders one metric of a comparison: as panels over the group size, as bars, or as a table. */

import { scaleLinear, scaleLog } from 'd3-scale';
import { escapeHtml } from '../../report/document.ts';
import {
  axisSvg,
  chartSvg,
  curve,
  dot,
  levelLine,
  type Spot,
  scaleLabel,
  type Tick,
} from '../../report/plot.ts';
import type { ComparedRow } from '../rows.ts';
import type { Metric, Scale } from './metrics.ts';

/** The room that an axis label needs, as a share of the width. */
const LABEL_ROOM = 0.1;
/** Leaves room for the last value above its dot. */
const TOP_LEVEL = 84;

/**
 * Small multiples: one chart per algorithm over the group size, with the other algorithms as faint
 * lines behind it. This avoids eight colours and a legend for them.
 *
 * @param rows Of one profile, with several group sizes in ascending order.
 */
export function panelsHtml<Row extends ComparedRow>(
  { title, series, scale, text, formula }: Metric<Row>,
  rows: readonly Row[],
): string {
  const values = rows.flatMap((row) => series.flatMap(({ of }) => of(row) ?? []));
  const y = axisOf(scale, values, [0, TOP_LEVEL]);
  const levelOf = (value: number): number => Math.round(y.position(value));
  const robots = [...new Set(rows.map((row) => row.robots))];
  const x = scaleLog([robots[0]!, robots.at(-1)!], [0.04, 0.94]);
  const ticks: Tick[] = [];
  for (const count of robots)
    if (x(count) - (ticks.at(-1)?.[0] ?? -1) >= LABEL_ROOM) ticks.push([x(count), `${count}`]);
  const grid = y.ticks.map((tick) => levelLine('grid', levelOf(tick)));
  const labels = y.ticks.map((tick) => scaleLabel(levelOf(tick), text(tick)));

  const spotsOf = (own: readonly Row[], { of } = series[0]): (Spot | null)[] =>
    own.map((row) => (of(row) === null ? null : [x(row.robots), levelOf(of(row)!)]));
  const byAlgorithm = Map.groupBy(rows, ({ algorithm }) => algorithm);
  const panels = [...byAlgorithm].map(([algorithm, own]) => {
    const [last, end] = [own.at(-1)!, spotsOf(own).at(-1)];
    const others = [...byAlgorithm.values()].filter((some) => some !== own);
    const shapes = [
      ...grid,
      ...others.map((some) => curve('others', spotsOf(some))),
      ...series.map((one) => curve(one.look, spotsOf(own, one))),
    ];
    const overlay = [
      ...labels,
      ...spotsOf(own).map((spot) => (spot ? dot('own', spot) : '')),
      end
        ? `<text class="value" x="99%" y="${100 - end[1]}%" dy="-8">${text(series[0].of(last)!)}</text>`
        : '<text x="50%" y="50%" text-anchor="middle">No result</text>',
    ];
    return `<div class="panel"><h4>${escapeHtml(algorithm)}</h4>${formula ? `<p>${escapeHtml(formula(last))}</p>` : ''}
<div>${chartSvg('', `${title}: ${algorithm}`, ticks, shapes, overlay.join(''))}${axisSvg(ticks)}</div></div>`;
  });
  return `<div class="panels">${panels.join('\n')}</div>`;
}

/** A table that scrolls on a phone. Each row is its heading as text, and its cells as HTML. */
export function tableHtml(
  name: string,
  label: string,
  heads: readonly string[],
  rows: readonly (readonly [string, string])[],
): string {
  const columns = heads.map((head) => `<th scope="col">${escapeHtml(head)}</th>`);
  const lines = rows.map(
    ([head, cells]) => `<tr><th scope="row">${escapeHtml(head)}</th>${cells}</tr>`,
  );
  return `<div class="scroll" tabindex="0" role="group" aria-label="${escapeHtml(label)}"><table class="${name}">
<thead><tr>${columns.join('')}</tr></thead>
<tbody>${lines.join('\n')}</tbody></table></div>`;
}

/**
 * A bar chart for a single group size. It is an HTML table, so it needs no separate data table.
 *
 * @param rows One for each algorithm.
 */
export function barsHtml<Row extends ComparedRow>(
  { title, series, text }: Metric<Row>,
  rows: readonly Row[],
): string {
  const [own, ...others] = series;
  const max = Math.max(...rows.map((row) => own.of(row) ?? 0));
  const formatValue = (value: number | null): string =>
    value === null ? '–' : escapeHtml(text(value));
  const body = rows.map((row) => {
    const value = own.of(row);
    const percent = value === null || max === 0 ? 0 : Math.round((1000 * value) / max) / 10;
    const bar = `<svg height="12" aria-hidden="true"><rect width="${percent}%" height="12" rx="2"/></svg>`;
    const more = others.map(({ of }) => `<td class="number">${formatValue(of(row))}</td>`);
    const cell = `<td><div class="bar"><span>${formatValue(value)}</span>${bar}</div></td>`;
    return [row.algorithm, cell + more.join('')] as const;
  });
  return tableHtml('bars', title, ['Algorithm', ...series.map(({ label }) => label)], body);
}

/**
 * A chart's data as a table, for screen readers and for exact values.
 *
 * @param rows Of one profile, by ascending group size.
 */
export function dataTableHtml<Row extends ComparedRow>(
  { title, series, text }: Metric<Row>,
  rows: readonly Row[],
): string {
  const robots = [...new Set(rows.map((row) => row.robots))];
  const lines = [...Map.groupBy(rows, ({ algorithm }) => algorithm)].flatMap(([algorithm, own]) =>
    series.map(({ label, of }) => {
      const cells = robots.map((count) => {
        const row = own.find((one) => one.robots === count);
        const value = row ? of(row) : null;
        return `<td>${value === null ? '–' : escapeHtml(text(value))}</td>`;
      });
      return [algorithm, `<td>${escapeHtml(label)}</td>${cells.join('')}`] as const;
    }),
  );
  const heads = ['Algorithm', 'Series', ...robots.map((count) => `${count} robots`)];
  const label = `${title} as a table`;
  return `<details class="table"><summary>${escapeHtml(label)}</summary>${tableHtml('', label, heads, lines)}</details>`;
}

interface Axis {
  /** Maps a value to its position in the range. */
  readonly position: (value: number) => number;
  readonly ticks: readonly number[];
}

type Range = readonly [from: number, to: number];

/** Leading digits of log ticks. The sparsest set that gives two ticks is used. */
const LEADING = ['1', '13', '125'];
const FEWEST_TICKS = 2;
const [SECOND_MS, MINUTE_MS, HOUR_MS] = [1000, 60_000, 3_600_000];
/** Likewise for durations: 1 and 10 of each unit, or also some values in between. */
const KNOWN_TIMES = [
  [1, 10],
  [1, 2, 5, 10, 20, 30],
].map((counts) => [
  ...[1, 10, 100].flatMap((ms) => (counts.includes(2) ? [ms, 2 * ms, 5 * ms] : [ms])),
  ...[SECOND_MS, MINUTE_MS, HOUR_MS].flatMap((unitMs) => counts.map((count) => count * unitMs)),
]);
/** The margin beyond the extreme values, as a factor. */
const ROOM = 1.25;
/** The minimum ratio that an axis spans, so that nearly equal values look flat. */
const DECADE = 10;

/** All panels of a chart share the axis, so that they are comparable. */
function axisOf(scale: Scale, values: readonly number[], range: Range): Axis {
  if (scale === 'linear') {
    const linear = scaleLinear([0, Math.max(...values)], range).nice(2);
    return { position: linear, ticks: linear.ticks(2) };
  }
  const positive = values.filter((value) => value > 0);
  if (positive.length === 0) return { position: () => range[0], ticks: [] };
  const spread = Math.max(...positive) / Math.min(...positive);
  const room = Math.max(ROOM, Math.sqrt(DECADE / spread));
  const [min, max] = [Math.min(...positive) / room, Math.max(...positive) * room];
  const log = scaleLog([min, max], range);
  const decades = LEADING.map((digits) =>
    log.ticks().filter((tick) => digits.includes(tick.toExponential()[0]!)),
  );
  const times = KNOWN_TIMES.map((known) => known.filter((ms) => ms >= min && ms <= max));
  const ticks = scale === 'time' ? [...times, ...decades] : decades;
  return {
    // Zero is drawn at the bottom of the axis.
    position: (value) => log(Math.max(value, min)),
    ticks: ticks.find(({ length }) => length >= FEWEST_TICKS) ?? ticks.at(-1)!,
  };
}
