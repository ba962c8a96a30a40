/** What came out of runs, in plain words. */

import { describeCauses, formatShare, outcomeWarning } from '../../../sim/campaign/outcomes.ts';
import { missedStates, type SeedFailure, type Summary } from '../../../sim/campaign/summary.ts';
import type { Unchecked } from '../../../sim/campaign/unchecked.ts';
import { verdictOf } from '../../../sim/checks/checks.ts';
import { SOMETIMES } from '../../../sim/checks/sometimes.ts';
import { timeText } from '../../../sim/scenario/duration.ts';
import { fleetLines } from './fleet-text.ts';

/** So many runs and more are a campaign, which must have seen the rare states. */
const CAMPAIGN_RUNS = 100;

const LABEL_WIDTH = 20;
const VALUE_WIDTH = 7;

const VERDICT_WORDS = {
  crash: 'the code itself failed',
  safety: 'a promise of safety was broken',
  liveness: 'a promise of progress was broken',
} as const;

export function failureText(failure: SeedFailure, commit: string | null): string {
  const { seed, promise, at, what, command } = failure;
  const on = commit === null ? '' : ` (commit ${commit})`;
  return [
    `seed ${seed}: ${promise} at ${timeText(Math.round(at))}: ${VERDICT_WORDS[verdictOf(promise)]}`,
    ...what.split('\n').map((line) => `  ${line}`),
    `  repeat: ${command}${on}`,
    '',
  ].join('\n');
}

export interface About {
  /** The rare states could have been visited. */
  readonly allFaults: boolean;
  /** So many times faster than real ones bodies lived; missing where each run had a pace of its own. */
  readonly speed?: number | undefined;
}

/** Of all runs together. */
export function summaryText(summary: Summary, { allFaults, speed = 1 }: About): string {
  const { seeds, entries, framesPerEntry, deliveries } = summary;
  const { cpuSeconds, simulatedSeconds, traceHash, worstResumptionMs } = summary;
  const lines = [
    ...outcomeLines(summary),
    '',
    `${plural(seeds, 'run')} of ${timeText(Math.round((1000 * simulatedSeconds) / seeds))}` +
      `${seeds === 1 ? '' : ' on average'}: ${verdicts(summary)}`,
    `${plural(entries, 'entry', 'entries')}, ${framesPerEntry?.toFixed(2) ?? 'no'} frames for each; ` +
      `${deliveries.toLocaleString('en')} frames heard; ${cpuSeconds.toFixed(1)} s of CPU time`,
  ];
  if (worstResumptionMs > 0)
    lines.push(
      `after faults stopped, the next robot was admitted within ${seconds(worstResumptionMs)}`,
    );
  if (traceHash !== null) lines.push(`trace hash ${traceHash}`);
  if (seeds < CAMPAIGN_RUNS) lines.push(...fleetLines(summary, speed));
  lines.push(...summary.notChecked.map(notCheckedLine(seeds)));
  if (allFaults && seeds >= CAMPAIGN_RUNS) lines.push(...rareStates(summary));
  return `${lines.join('\n')}\n`;
}

function outcomeLines(summary: Summary): string[] {
  const { outcomes, seeds, runsWithOutcomes, workShare } = summary;
  const atWork = workShare === null ? [] : [row('time at work', formatShare(workShare))];
  if (runsWithOutcomes === 0) return ['no outcomes: an older release made these runs', ...atWork];
  return [
    row('dockings', outcomes.dockings),
    row('charges completed', outcomes.chargesCompleted),
    row('charges interrupted', outcomes.chargesInterrupted),
    ...describeCauses(summary).map(([cause, count]) => `${row('', count)}  ${cause}`),
    row('robots ran empty', outcomes.ranEmpty),
    ...atWork,
    ...(runsWithOutcomes < seeds
      ? [`the counts cover ${runsWithOutcomes} of ${seeds} runs: an older release made the others`]
      : []),
  ];
}

function row(label: string, value: number | string): string {
  return `${label.padEnd(LABEL_WIDTH)}${value.toLocaleString('en').padStart(VALUE_WIDTH)}`;
}

function notCheckedLine(seeds: number): (unchecked: Unchecked) => string {
  return ({ promise, why, runs }) =>
    `not checked${seeds === 1 ? '' : ` in ${runs} of ${seeds} runs`}: ${promise}, ${why}`;
}

function verdicts(summary: Summary): string {
  const { failures } = summary;
  const warning = outcomeWarning(summary);
  if (failures.length === 0)
    return warning === null ? 'every promise was kept' : `${warning}, though no promise was broken`;
  const counts = (['crash', 'safety', 'liveness'] as const)
    .map((verdict) => ({
      verdict,
      count: failures.filter(({ promise }) => verdictOf(promise) === verdict).length,
    }))
    .filter(({ count }) => count > 0)
    .map(({ verdict, count }) => `${count} of ${verdict}`);
  return `${failures.length} failed (${counts.join(', ')})`;
}

function rareStates(summary: Summary): string[] {
  const missed = missedStates(summary);
  const all = Object.keys(SOMETIMES).length;
  if (missed.length === 0) return [`all ${all} rare states were visited`];
  return [
    `${missed.length} of ${all} rare states were never visited, so this proves less than it seems:`,
    ...missed.map((name) => `  ${name}: ${SOMETIMES[name]}`),
  ];
}

/** Of virtual time, to the millisecond. */
export function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(3)} s`;
}

function plural(count: number, one: string, many: string = `${one}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? one : many}`;
}
