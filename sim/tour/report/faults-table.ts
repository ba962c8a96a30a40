/**
 * The table of each algorithm's behaviour under faults. Symbols and labels make colour optional.
 */

import { threeDigits } from '../../report/columns.ts';
import { escapeHtml } from '../../report/html.ts';
import type { Churn, Verdict } from '../rows.ts';
import { timeText } from '../tables.ts';
import type { Compared } from './metrics.ts';

/** The labels and explanations of a fault's possible outcomes. */
export interface OutcomeLabels {
  /** Explains the time that is shown for a successful outcome. */
  readonly fine: string;
  readonly stuck: readonly [short: string, explained: string];
  readonly unsafe: readonly [short: string, explained: string];
}

export interface FaultRow extends Compared {
  readonly outcomes: readonly (Verdict & { readonly strike: string })[];
  readonly churn?: Churn | null;
}

const SIGNS = { fine: '<b>✓</b>', stuck: '<b>‖</b>', unsafe: '<b>✕</b>' } as const;

/**
 * @param rows Of one profile. Rows without outcomes had no faults injected.
 * @param faults The description of each fault, by name.
 */
export function faultsTableHtml(
  rows: readonly FaultRow[],
  faults: Readonly<Record<string, string>>,
  labels: OutcomeLabels,
): string {
  const tested = rows.filter(({ outcomes }) => outcomes.length > 0);
  if (tested.length === 0) return '';
  const all = [...Map.groupBy(tested, ({ algorithm }) => algorithm)];
  const lineHtml = (what: string, cell: (own: readonly FaultRow[]) => string): string =>
    `<tr><th scope="row">${escapeHtml(what)}</th>${all.map(([, own]) => cell(own)).join('')}</tr>`;
  const lines = Object.entries(faults)
    .filter(([fault]) => tested.some((row) => outcomeOf(row, fault)))
    .map(([fault, what]) => lineHtml(what, (own) => cellHtml(worstOf(own, fault), labels)));
  if (tested.some(({ churn }) => churn))
    lines.push(
      lineHtml('members keep crashing and restarting (churn)', ([row]) => churnHtml(row!, labels)),
    );
  return `<dl class="signs">
<div><dt class="fine">${SIGNS.fine} 1 s</dt><dd>${labels.fine}</dd></div>
<div><dt class="stuck">${SIGNS.stuck} ${labels.stuck[0]}</dt><dd>${labels.stuck[1]}</dd></div>
<div><dt class="unsafe">${SIGNS.unsafe} ${labels.unsafe[0]}</dt><dd>${labels.unsafe[1]}</dd></div>
</dl>
<div class="scroll" tabindex="0" role="group" aria-label="Fault tolerance"><table class="faults">
<thead><tr><th scope="col">Fault</th>${all.map(([name]) => `<th scope="col">${escapeHtml(name)}</th>`).join('')}</tr></thead>
<tbody>${lines.join('\n')}</tbody></table></div>`;
}

function outcomeOf({ outcomes }: FaultRow, fault: string): Verdict | undefined {
  return outcomes.find((one) => one.strike === fault);
}

/** The worst verdict over all group sizes; null if the fault was not tried. */
function worstOf(rows: readonly FaultRow[], fault: string): Verdict | null {
  const outcomes = rows.flatMap((row) => outcomeOf(row, fault) ?? []);
  if (outcomes.length === 0) return null;
  const recoveries = outcomes.flatMap(({ recoveryMs }) => recoveryMs ?? []);
  return {
    safe: outcomes.every(({ safe }) => safe),
    live: outcomes.every(({ live }) => live),
    recoveryMs: recoveries.length === 0 ? null : Math.max(...recoveries),
  };
}

function cellHtml(outcome: Verdict | null, { unsafe, stuck }: OutcomeLabels): string {
  if (!outcome) return '<td>–</td>';
  const { safe, live, recoveryMs } = outcome;
  if (!safe)
    return `<td class="unsafe">${SIGNS.unsafe} ${unsafe[0]}${live ? '' : `, ${stuck[0]}`}</td>`;
  if (!live) return `<td class="stuck">${SIGNS.stuck} ${stuck[0]}</td>`;
  return `<td class="fine">${SIGNS.fine} ${recoveryMs === null ? 'recovered' : timeText(recoveryMs)}</td>`;
}

function churnHtml({ churn }: FaultRow, { unsafe, stuck }: OutcomeLabels): string {
  if (!churn) return '<td>–</td>';
  const { safe, lastedMs, entriesPerMinute } = churn;
  if (!safe) return `<td class="unsafe">${SIGNS.unsafe} ${unsafe[0]}</td>`;
  if (lastedMs !== null)
    return `<td class="stuck">${SIGNS.stuck} ${stuck[0]} after ${timeText(lastedMs)}</td>`;
  return `<td class="fine">${SIGNS.fine} ${threeDigits(entriesPerMinute)} entries per minute</td>`;
}
