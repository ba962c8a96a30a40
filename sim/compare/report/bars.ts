/** A bar chart for a single group size. It is an HTML table, so it needs no separate data table. */
import { escaped } from '../../report/html.ts';
import type { Compared, Metric } from './metrics.ts';

/** @param rows One for each algorithm. */
export function barsHtml<Row extends Compared>(
  { title, series, text }: Metric<Row>,
  rows: readonly Row[],
): string {
  const [own, ...others] = series;
  const most = Math.max(...rows.map((row) => own.of(row) ?? 0));
  const words = (value: number | null): string => (value === null ? '–' : escaped(text(value)));
  const body = rows.map((row) => {
    const value = own.of(row);
    const percent = value === null || most === 0 ? 0 : Math.round((1000 * value) / most) / 10;
    return `<tr><th scope="row">${escaped(row.algorithm)}</th>
<td class="number">${words(value)}</td>
<td class="bar"><svg height="12" aria-hidden="true"><rect width="${percent}%" height="12" rx="2"/></svg></td>${others.map(({ of }) => `<td class="number">${words(of(row))}</td>`).join('')}</tr>`;
  });
  const heads = others.map(({ label }) => `<th scope="col">${escaped(label)}</th>`);
  return `<div class="scroll" tabindex="0" role="group" aria-label="${escaped(title)}"><table class="bars">
<thead><tr><th scope="col">Algorithm</th><th scope="col" colspan="2">${escaped(own.label)}</th>${heads.join('')}</tr></thead>
<tbody>${body.join('\n')}</tbody></table></div>`;
}
