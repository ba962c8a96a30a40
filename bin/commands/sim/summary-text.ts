/** Formats the failures and the summary of simulated runs as text. */

import type { UncheckedGuarantee } from '../../../sim/campaign/index.ts';
import {
  describeCauses,
  EXCEPTION_NAMES,
  EXCEPTIONS,
  formatShare,
  missedStates,
  missedTransitions,
  outcomeWarning,
  type SeedFailure,
  type Summary,
} from '../../../sim/campaign/index.ts';
import { SOMETIMES, verdictOf } from '../../../sim/checks/index.ts';
import { formatExactDuration } from '../../../sim/scenario/index.ts';
import { formatCount, formatSeconds, plural } from '../../../src/runtime/format.ts';
import { fleetLines } from './fleet-text.ts';
import { adviceLines, assumptionLines, type Overview } from './overview.ts';

/** From this many runs on, a campaign is expected to have visited the rare states. */
const CAMPAIGN_RUNS = 100;

const LABEL_WIDTH = 20;
const VALUE_WIDTH = 7;

const VERDICT_LABELS = {
  crash: 'an internal error occurred',
  safety: 'a safety guarantee was violated',
  liveness: 'a liveness guarantee was violated',
} as const;

export function failureText(failure: SeedFailure, commit: string | null): string {
  const { seed, promise, at, what, command } = failure;
  const on = commit === null ? '' : ` (commit ${commit})`;
  return [
    `seed ${seed}: ${promise} at ${formatExactDuration(Math.round(at))}: ${VERDICT_LABELS[verdictOf(promise)]}`,
    ...what.split('\n').map((line) => `  ${line}`),
    `  repeat: ${command}${on}`,
    '',
  ].join('\n');
}

export interface SummaryOptions {
  /** All faults were enabled, so every rare state was reachable. */
  readonly allFaults: boolean;
  /** Speed-up of the simulated bodies. Missing if each run chose its own. */
  readonly speed?: number | undefined;
  /** Only for real robots. */
  readonly overview?: Overview;
}

export function summaryText(
  summary: Summary,
  { allFaults, speed = 1, overview }: SummaryOptions,
): string {
  const { seeds, entries, framesPerEntry, deliveries } = summary;
  const { cpuSeconds, simulatedSeconds, traceHash, worstResumptionMs } = summary;
  const lines = [
    ...outcomeLines(summary),
    ...(overview?.figures.map(([label, value]) => row(label, value)) ?? []),
    ...(overview ? adviceLines(overview) : []),
    '',
    `${countOf(seeds, 'run')} of ${formatExactDuration(Math.round((1000 * simulatedSeconds) / seeds))}` +
      `${seeds === 1 ? '' : ' on average'}: ${verdicts(summary)}`,
    `${countOf(entries, 'admission')}${framesPerEntry === null ? '' : ` (${framesPerEntry.toFixed(2)} frames each)`}, ` +
      `${formatCount(deliveries)} frames received, ${cpuSeconds.toFixed(1)} s of CPU time`,
  ];
  if (worstResumptionMs > 0)
    lines.push(
      `after faults ended, the next robot was admitted within ${formatSeconds(worstResumptionMs, 3)}`,
    );
  if (traceHash !== null) lines.push(`trace hash ${traceHash}`);
  if (seeds < CAMPAIGN_RUNS) lines.push(...fleetLines(summary, speed, overview?.zones));
  lines.push(...summary.notChecked.map(notCheckedLine(seeds)));
  if (allFaults && seeds >= CAMPAIGN_RUNS)
    lines.push(...rareStates(summary), transitionsLine(summary));
  if (overview && seeds > 1)
    lines.push('to see waiting times and advice, run a single seed with --seed');
  if (overview) lines.push(...assumptionLines(overview));
  return `${lines.join('\n')}\n`;
}

function outcomeLines(summary: Summary): string[] {
  const { outcomes, seeds, runsWithOutcomes, workShare } = summary;
  const atWork = workShare === null ? [] : [row('time at work', formatShare(workShare))];
  if (runsWithOutcomes === 0)
    return ['no outcomes are available, because these runs are from an older release', ...atWork];
  return [
    row('dockings', outcomes.dockings),
    row('charges completed', outcomes.chargesCompleted),
    row('charges interrupted', outcomes.chargesInterrupted),
    ...describeCauses(summary).map(([cause, count]) => `${row('', count)}  ${cause}`),
    row('empty batteries', outcomes.ranEmpty),
    ...(outcomes.avoidablyEmpty
      ? [`${row('', outcomes.avoidablyEmpty)}  avoidable with an ideal central dispatcher`]
      : []),
    ...(outcomes.falseReady > 0 ? [row('false ready', outcomes.falseReady)] : []),
    ...(outcomes.falseAlarms > 0 ? [row('false alarms', outcomes.falseAlarms)] : []),
    ...(outcomes.sentToOccupiedPad ? [row('sent onto a robot', outcomes.sentToOccupiedPad)] : []),
    ...exceptionLines(summary),
    ...atWork,
    ...wearLines(summary),
    ...(runsWithOutcomes < seeds
      ? [
          `the counts cover ${runsWithOutcomes} of ${seeds} runs, because the others are from an older release`,
        ]
      : []),
  ];
}

function exceptionLines({ exceptions }: Summary): string[] {
  return EXCEPTION_NAMES.filter((name) => exceptions[name] > 0).map(
    (name, index) =>
      `${row(index === 0 ? 'exceptions' : '', exceptions[name])}  ${EXCEPTIONS[name]} (${name})`,
  );
}

/** In a run of less than an hour, the writes of the start would dominate the daily figure. */
function wearLines({ disk, simulatedSeconds, seeds }: Summary): string[] {
  if (disk.flushesPerDay === 0 || simulatedSeconds / seeds < 3600) return [];
  const kilobytes = Math.ceil(disk.bytesPerDay / 1000).toLocaleString('en');
  return [
    `${row('disk flushes', disk.flushesPerDay)}  per day on the busiest member (${kilobytes} kB)`,
  ];
}

function row(label: string, value: number | string): string {
  return `${label.padEnd(LABEL_WIDTH)}${value.toLocaleString('en').padStart(VALUE_WIDTH)}`;
}

function notCheckedLine(seeds: number): (unchecked: UncheckedGuarantee) => string {
  return ({ promise, why, runs }) =>
    `not checked${seeds === 1 ? '' : ` in ${runs} of ${seeds} runs`}: ${promise}, because ${why}`;
}

function verdicts(summary: Summary): string {
  const { failures } = summary;
  const warning = outcomeWarning(summary);
  if (failures.length === 0)
    return warning === null ? 'all guarantees held' : `${warning}, but no guarantee was violated`;
  const counts = (['crash', 'safety', 'liveness'] as const)
    .map((verdict) => ({
      verdict,
      count: failures.filter(({ promise }) => verdictOf(promise) === verdict).length,
    }))
    .filter(({ count }) => count > 0)
    .map(({ verdict, count }) =>
      plural(count, verdict === 'crash' ? 'internal error' : `${verdict} violation`),
    );
  return `${failures.length} failed (${counts.join(', ')})`;
}

function rareStates(summary: Summary): string[] {
  const missed = missedStates(summary);
  const all = Object.keys(SOMETIMES).length;
  if (missed.length === 0) return [`all ${all} rare states were reached`];
  return [
    `${missed.length} of ${all} rare states were never reached, so these runs did not test them:`,
    ...missed.map((name) => `  ${name}: ${SOMETIMES[name]}`),
  ];
}

function transitionsLine(summary: Summary): string {
  const missed = missedTransitions(summary);
  if (missed.length === 0) return "every transition between a robot's states was taken";
  return `no robot took these transitions between its states: ${missed.join(', ')}`;
}

/** Like `plural`, with thousands separators. */
function countOf(count: number, one: string, many: string = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}
