/** Formats the failures and the summary of simulated runs as text. */

import {
  describeCauses,
  describeExceptions,
  formatShare,
  missedStates,
  missedTransitions,
  outcomeWarning,
  type SeedFailure,
  type Summary,
  type UncheckedGuarantee,
  verdictText,
} from '../../sim/campaign/index.ts';
import { SOMETIMES, verdictOf } from '../../sim/checks/index.ts';
import {
  formatBytes,
  formatCount,
  formatDuration,
  formatValue,
  plural,
} from '../../src/common/format.ts';
import { fleetLines, type Overview, overviewLines } from './overview.ts';

/** From this many runs on, a campaign is expected to have visited the rare states. */
const CAMPAIGN_RUNS = 100;

/** An ordinary handover leaves a pad empty for less than this, which is not worth a line. */
const HANDOVER_MS = 10_000;

const FALSE_READY = 'a robot was reported ready with too little charge for its job';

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
    `seed ${seed}: ${promise} at ${formatDuration(at)}: ${VERDICT_LABELS[verdictOf(promise)]}`,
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
  const { seeds, simulatedSeconds, worstResumptionMs } = summary;
  const length = formatDuration((1000 * simulatedSeconds) / seeds);
  const lines = [
    ...outcomeLines(summary, overview),
    ...(overview ? overviewLines(overview) : []),
    '',
    `${plural(seeds, 'run')} of ${length}${seeds === 1 ? '' : ' on average'}: ${verdicts(summary)}`,
    ...summary.notChecked.map(notCheckedLine(seeds)),
  ];
  if (worstResumptionMs > 0)
    lines.push(
      `after faults ended, the next robot was admitted within ${formatDuration(worstResumptionMs, Math.ceil)}`,
    );
  if (seeds < CAMPAIGN_RUNS) lines.push(...fleetLines(summary, speed, overview?.zones));
  lines.push('', ...detailLines(summary));
  if (allFaults && seeds >= CAMPAIGN_RUNS)
    lines.push(...rareStates(summary), transitionsLine(summary));
  if (overview && seeds > 1)
    lines.push('to see waiting times and advice, run a single seed with --seed');
  if (overview)
    lines.push('', 'the simulation assumes:', ...overview.assumptions.map((text) => `- ${text}`));
  return `${lines.join('\n')}\n`;
}

function outcomeLines(summary: Summary, overview: Overview | undefined): string[] {
  const { outcomes, seeds, runsWithOutcomes, workShare } = summary;
  const atWork = workShare === null ? [] : [row('time at work', formatShare(workShare))];
  if (runsWithOutcomes === 0)
    return ['no outcomes are available, because these runs are from an older release', ...atWork];
  return [
    row('dockings', outcomes.dockings),
    row('charges completed', outcomes.chargesCompleted),
    row('charges interrupted', outcomes.chargesInterrupted),
    ...describeCauses(summary).map(([cause, count]) => row('', count, cause)),
    row('empty batteries', outcomes.ranEmpty),
    ...unlessZero('', outcomes.avoidablyEmpty, 'avoidable with an ideal central dispatcher'),
    ...unlessZero('false ready', outcomes.falseReady, FALSE_READY),
    ...unlessZero('false alarms', outcomes.falseAlarms),
    ...unlessZero('sent onto a robot', outcomes.sentToOccupiedPad),
    ...describeExceptions(summary).map(([text, count], at) =>
      row(at === 0 ? 'exceptions' : '', count, text),
    ),
    ...unlessZero('a person was needed', outcomes.personNeeded, 'to free a pad'),
    ...closedPadLines(summary),
    ...atWork,
    ...(overview?.figures.map(([label, value]) => row(label, value)) ?? []),
    ...(runsWithOutcomes < seeds
      ? [
          `the counts cover ${formatCount(runsWithOutcomes)} of ${formatCount(seeds)} runs, because the others are from an older release`,
        ]
      : []),
  ];
}

function closedPadLines({ outcomes }: Summary): string[] {
  const { closedPadMs = 0, longestClosedPadMs = 0 } = outcomes;
  if (longestClosedPadMs < HANDOVER_MS) return [];
  const longest = formatDuration(longestClosedPadMs);
  const note = `while a robot was waiting, at most ${longest} at a time`;
  return [row('empty pad closed', formatDuration(closedPadMs), note)];
}

function detailLines(summary: Summary): string[] {
  const { entries, framesPerEntry, deliveries, cpuSeconds, traceHash } = summary;
  const each =
    framesPerEntry === null ? '' : ` (about ${plural(Math.round(framesPerEntry), 'frame')} each)`;
  return [
    `radio: ${plural(entries, 'turn')} granted${each}, ${plural(deliveries, 'frame')} received`,
    ...wearLines(summary),
    `simulator: ${formatDuration(1000 * cpuSeconds)} of CPU time${traceHash === null ? '' : `, trace hash ${traceHash}`}`,
  ];
}

/** In a run of less than an hour, the writes of the start would dominate the daily figure. */
function wearLines({ disk, simulatedSeconds, seeds }: Summary): string[] {
  if (disk.flushesPerDay === 0 || simulatedSeconds / seeds < 3600) return [];
  const flushes = plural(disk.flushesPerDay, 'flush', 'flushes');
  return [`disk: ${flushes} (${formatBytes(disk.bytesPerDay)}) per day on the busiest member`];
}

function row(label: string, value: number | string, note?: string): string {
  const cells = `${label.padEnd(LABEL_WIDTH)}${formatValue(value).padStart(VALUE_WIDTH)}`;
  return note === undefined ? cells : `${cells}  ${note}`;
}

function unlessZero(label: string, count = 0, note?: string): string[] {
  return count > 0 ? [row(label, count, note)] : [];
}

function notCheckedLine(seeds: number): (unchecked: UncheckedGuarantee) => string {
  return ({ promise, why, runs }) =>
    `not checked${seeds === 1 ? '' : ` in ${formatCount(runs)} of ${formatCount(seeds)} runs`}: ${promise}, because ${why}`;
}

function verdicts(summary: Summary): string {
  const { failures } = summary;
  if (failures.length === 0) return verdictText(summary);
  const byVerdict = Object.groupBy(failures, ({ promise }) => verdictOf(promise));
  const counts = (['crash', 'safety', 'liveness'] as const).flatMap((verdict) => {
    const name = verdict === 'crash' ? 'internal error' : `${verdict} violation`;
    return byVerdict[verdict] ? plural(byVerdict[verdict].length, name) : [];
  });
  const failed = `${formatCount(failures.length)} failed (${counts.join(', ')})`;
  const warning = outcomeWarning(summary);
  return warning === null ? failed : `${failed}; ${warning}`;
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
