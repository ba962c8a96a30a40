/** Renders one metric of a comparison: as panels over the group size, as bars, or as a table. */
import { escapeHtml } from '../../report/html.ts';
import { axisOf, robotsAxis } from './axis.ts';
import type { Compared, Metric } from './metrics.ts';

const HEIGHT = 150;
const TOP = 24;
const BOTTOM = 122;
const LEFT = 22;
const RIGHT = 92;
/** The width of an axis label, in percent. */
const LABEL_ROOM = 8;

/** In percent of the width, and in pixels from the top. */
type Point = readonly [x: number, y: number];

/**
 * Small multiples: one chart per algorithm over the group size, with the other algorithms as faint
 * lines behind it. This avoids eight colours and a legend for them.
 *
 * X coordinates are percentages, so that a panel can stretch while its text keeps its size.
 *
 * @param rows Of one profile, with several group sizes in ascending order.
 */
export function panelsHtml<Row extends Compared>(
  { series, scale, text, formula }: Metric<Row>,
  rows: readonly Row[],
): string {
  const values = rows.flatMap((row) => series.flatMap(({ of }) => of(row) ?? []));
  const y = axisOf(scale, values, [BOTTOM, TOP]);
  const robots = [...new Set(rows.map((row) => row.robots))];
  const x = robotsAxis(robots, [LEFT, RIGHT]);

  const frame = [
    ...y.ticks.map((tick) => {
      const at = tidy(y.position(tick));
      return `<line x1="${LEFT - 2}%" x2="100%" y1="${at}" y2="${at}"/><text x="${LEFT - 4}%" y="${at + 4}" class="end">${text(tick)}</text>`;
    }),
    ...withRoom(robots, x).map(
      (count) => `<text x="${tidy(x(count))}%" y="${HEIGHT - 8}">${count}</text>`,
    ),
  ].join('');

  const pointsOf = (own: readonly Row[], of: (row: Row) => number | null): (Point | null)[] =>
    own.map((row) => {
      const value = of(row);
      return value === null ? null : [tidy(x(row.robots)), tidy(y.position(value))];
    });
  const byAlgorithm = [...Map.groupBy(rows, ({ algorithm }) => algorithm)];
  const measured = byAlgorithm.map(([, own]) => pointsOf(own, series[0].of));

  const panels = byAlgorithm.map(([algorithm, own], index) => {
    const last = own.at(-1)!;
    const value = series[0].of(last);
    const end = measured[index]!.at(-1);
    return `<div class="panel"><h4>${escapeHtml(algorithm)}</h4>${formula ? `<p>${escapeHtml(formula(last))}</p>` : ''}
<svg height="${HEIGHT}"><g class="frame">${frame}</g>
<g class="others">${measured
      .filter((_, other) => other !== index)
      .map(lineOf)
      .join('')}</g>
${series.map(({ look, of }) => `<g class="${look}">${lineOf(pointsOf(own, of))}</g>`).join('')}
<g class="own">${measured[index]!.map(dotOf).join('')}</g>
${end && value !== null ? `<text class="value end" x="${end[0] + 4}%" y="${end[1] - 8}">${text(value)}</text>` : '<text x="57%" y="70">No result</text>'}</svg></div>`;
  });
  return `<div class="panels">${panels.join('\n')}</div>`;
}

const tidy = (value: number): number => Math.round(value * 10) / 10;

/** The group sizes that can be labelled on the axis without overlap. */
function withRoom(robots: readonly number[], x: (robots: number) => number): number[] {
  const shown: number[] = [];
  for (const count of robots) {
    const last = shown.at(-1);
    if (last === undefined || x(count) - x(last) >= LABEL_ROOM) shown.push(count);
  }
  return shown;
}

/** Line segments between consecutive points, with a gap at each missing value. */
function lineOf(points: readonly (Point | null)[]): string {
  return points
    .slice(1)
    .map((to, index) => {
      const from = points[index];
      if (!from || !to) return '';
      return `<line x1="${from[0]}%" y1="${from[1]}" x2="${to[0]}%" y2="${to[1]}"/>`;
    })
    .join('');
}

function dotOf(point: Point | null): string {
  return point ? `<circle cx="${point[0]}%" cy="${point[1]}" r="3.2"/>` : '';
}

/**
 * A bar chart for a single group size. It is an HTML table, so it needs no separate data table.
 *
 * @param rows One for each algorithm.
 */
export function barsHtml<Row extends Compared>(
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
    return `<tr><th scope="row">${escapeHtml(row.algorithm)}</th>
<td class="number">${formatValue(value)}</td>
<td class="bar"><svg height="12" aria-hidden="true"><rect width="${percent}%" height="12" rx="2"/></svg></td>${others.map(({ of }) => `<td class="number">${formatValue(of(row))}</td>`).join('')}</tr>`;
  });
  const heads = others.map(({ label }) => `<th scope="col">${escapeHtml(label)}</th>`);
  return `<div class="scroll" tabindex="0" role="group" aria-label="${escapeHtml(title)}"><table class="bars">
<thead><tr><th scope="col">Algorithm</th><th scope="col" colspan="2">${escapeHtml(own.label)}</th>${heads.join('')}</tr></thead>
<tbody>${body.join('\n')}</tbody></table></div>`;
}

/**
 * A chart's data as a table, for screen readers and for exact values.
 *
 * @param rows Of one profile, by ascending group size.
 */
export function dataTableHtml<Row extends Compared>(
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
      return `<tr><th scope="row">${escapeHtml(algorithm)}</th><td>${escapeHtml(label)}</td>${cells.join('')}</tr>`;
    }),
  );
  const heads = robots.map((count) => `<th scope="col">${count} robots</th>`);
  return `<details class="table"><summary>${escapeHtml(title)} as a table</summary>
<div class="scroll" tabindex="0" role="group" aria-label="${escapeHtml(title)} as a table"><table>
<thead><tr><th scope="col">Algorithm</th><th scope="col">Series</th>${heads.join('')}</tr></thead>
<tbody>${lines.join('\n')}</tbody></table></div></details>`;
}
