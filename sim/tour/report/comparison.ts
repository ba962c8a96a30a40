/**
 * Renders a comparison as one HTML file without scripts: each algorithm's costs, its wait times,
 * and its behaviour under faults.
 */
import { readFileSync } from 'node:fs';
import { threeDigits } from '../../report/columns.ts';
import { documentOf, escapeHtml } from '../../report/document.ts';
import { key, legend } from '../../report/plot.ts';
import {
  type Churn,
  type ComparedRow,
  ELECTION_FAULTS,
  type ElectionRow,
  type ExclusionRow,
  INJECTED_FAULTS,
  type Verdict,
} from '../rows.ts';
import { timeText } from '../text.ts';
import { barsHtml, dataTableHtml, panelsHtml, tableHtml } from './charts.ts';
import { ELECTION_METRICS, EXCLUSION_METRICS, type Metric } from './metrics.ts';

export interface ComparisonInput {
  readonly title: string;
  /** The command that reproduces the comparison. */
  readonly command: string;
  /** A recommendation, or null if there is none. */
  readonly advice: string | null;
  /** Paragraphs separated by blank lines. */
  readonly text: string;
  readonly exclusion: readonly ExclusionRow[];
  readonly elections: readonly ElectionRow[];
}

/** A section of the report: mutual exclusion or elections. */
interface Subject<Row> {
  readonly title: string;
  readonly metrics: readonly Metric<Row>[];
  readonly faults: Readonly<Record<string, string>>;
  readonly outcomes: OutcomeLabels;
}

const EXCLUSION: Subject<ExclusionRow> = {
  title: 'Mutual exclusion',
  metrics: EXCLUSION_METRICS,
  faults: INJECTED_FAULTS,
  outcomes: {
    fine: 'Recovered. The value is the time from the fault until the next robot entered the pad.',
    stuck: ['stuck', 'At least one waiting robot was never admitted.'],
    unsafe: ['unsafe', 'Two robots held the pad at the same time.'],
  },
};

const ELECTIONS: Subject<ElectionRow> = {
  title: 'Leader election',
  metrics: ELECTION_METRICS,
  faults: ELECTION_FAULTS,
  outcomes: {
    fine: 'Recovered. The value is the time until all members agreed on a leader.',
    stuck: ['no agreement', 'The members never agreed on a leader.'],
    unsafe: ['two leaders', 'Two leaders had followers at the same time, or in the same term.'],
  },
};

const MEDIA = {
  broadcast: 'broadcast (one frame reaches all members)',
  unicast: 'unicast (one frame per receiver)',
} as const;

/** @returns The whole document. */
export function renderComparison(input: ComparisonInput): string {
  const { title, command, advice, text, exclusion, elections } = input;
  const paragraphs = text.split(/\n\s*\n/).filter((paragraph) => paragraph.trim() !== '');
  const body = `<header>
<p class="eyebrow">Roost simulator: algorithm comparison</p>
<h1>${escapeHtml(title)}</h1>
${advice === null ? '' : `<p class="advice">${escapeHtml(advice)}</p>`}
${paragraphs.map((paragraph) => `<p class="text">${escapeHtml(paragraph)}</p>`).join('\n')}
<section class="card" aria-labelledby="repeat"><h2 id="repeat">Reproduce this comparison</h2>
<div class="command"><code>${escapeHtml(command)}</code></div></section>
</header>
<main>
${subjectHtml(EXCLUSION, exclusion)}
${subjectHtml(ELECTIONS, elections)}
</main>
<footer><p>All algorithms ran on the same simulated network with the same faults. All times are simulated.</p></footer>`;
  const style = readFileSync(new URL('comparison.css', import.meta.url), 'utf8');
  return documentOf({ title, style, script: null, body });
}

function subjectHtml<Row extends FaultRow>(subject: Subject<Row>, rows: readonly Row[]): string {
  const byProfile = Map.groupBy(rows, ({ profile, medium }) => `${profile}: ${MEDIA[medium]}`);
  return [...byProfile]
    .map(([heading, own]) => {
      const sorted = own.toSorted((one, other) => one.robots - other.robots);
      const charts = subject.metrics.map((metric) => chartHtml(metric, sorted));
      const faults = faultsTableHtml(sorted, subject.faults, subject.outcomes);
      return `<section><h2>${subject.title} <small>${escapeHtml(heading)}</small></h2>
${faults && `<section class="card"><h3>Fault tolerance</h3>\n${faults}</section>`}
<div class="charts${isOverRobots(sorted) ? '' : ' narrow'}">${charts.join('\n')}</div></section>`;
    })
    .join('\n');
}

function chartHtml<Row extends ComparedRow>(metric: Metric<Row>, rows: readonly Row[]): string {
  const { title, meaning, series } = metric;
  if (!rows.some((row) => series[0].of(row) !== null)) return '';
  const chart = isOverRobots(rows)
    ? `${keyHtml(metric, rows)}\n${panelsHtml(metric, rows)}\n${dataTableHtml(metric, rows)}`
    : barsHtml(metric, rows);
  return `<section class="card metric"><h3>${escapeHtml(title)}</h3>
<p>${escapeHtml(meaning)}</p>
${chart}</section>`;
}

function isOverRobots(rows: readonly ComparedRow[]): boolean {
  return rows.some(({ robots }) => robots !== rows[0]!.robots);
}

function keyHtml<Row extends ComparedRow>({ series }: Metric<Row>, rows: readonly Row[]): string {
  const labels = Map.groupBy(series, ({ look }) => look);
  const keys = [...labels].map(([look, all]) =>
    key(`line ${look}`, all.map(({ label }) => label).join('; ')),
  );
  const hasOthers = rows.some(({ algorithm }) => algorithm !== rows[0]!.algorithm);
  return legend(hasOthers ? [...keys, key('line others', 'Other algorithms')] : keys);
}

/** The labels and explanations of a fault's possible outcomes. */
interface OutcomeLabels {
  /** Explains the time that is shown for a successful outcome. */
  readonly fine: string;
  readonly stuck: readonly [short: string, explained: string];
  readonly unsafe: readonly [short: string, explained: string];
}

type FaultRow = ComparedRow & { readonly churn?: Churn | null };

const SIGNS = { fine: '<b>✓</b>', stuck: '<b>‖</b>', unsafe: '<b>✕</b>' } as const;

/**
 * The table of each algorithm's behaviour under faults. Symbols and labels make colour optional.
 * @param rows Of one profile. Rows without outcomes had no faults injected.
 * @param faults The description of each fault, by name.
 */
function faultsTableHtml(
  rows: readonly FaultRow[],
  faults: Readonly<Record<string, string>>,
  labels: OutcomeLabels,
): string {
  const tested = rows.filter(({ outcomes }) => outcomes.length > 0);
  if (tested.length === 0) return '';
  const all = [...Map.groupBy(tested, ({ algorithm }) => algorithm)];
  const lineHtml = (what: string, cell: (own: readonly FaultRow[]) => string) =>
    [what, all.map(([, own]) => cell(own)).join('')] as const;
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
${tableHtml('faults', 'Fault tolerance', ['Fault', ...all.map(([name]) => name)], lines)}`;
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
