/** A chart's data as a table, for screen readers and for exact values. */
import { escaped } from '../../report/html.ts';
import type { Compared, Metric } from './metrics.ts';

/** @param rows Of one profile, by ascending group size. */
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
        return `<td>${value === null ? '–' : escaped(text(value))}</td>`;
      });
      return `<tr><th scope="row">${escaped(algorithm)}</th><td>${escaped(label)}</td>${cells.join('')}</tr>`;
    }),
  );
  const heads = robots.map((count) => `<th scope="col">${count} robots</th>`);
  return `<details class="table"><summary>${escaped(title)} as a table</summary>
<div class="scroll" tabindex="0" role="group" aria-label="${escaped(title)} as a table"><table>
<thead><tr><th scope="col">Algorithm</th><th scope="col">What</th>${heads.join('')}</tr></thead>
<tbody>${lines.join('\n')}</tbody></table></div></details>`;
}
