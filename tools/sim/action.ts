/** `roost sim`: runs the real protocol code over simulated radios and checks its invariants. */

import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname } from 'node:path';
import {
  chargingWarning,
  type Mix,
  type MixedPart,
  type Shard,
  type Summary,
  seedsOf,
} from '../../sim/campaign/index.ts';
import { ALL_FAULTS } from '../../sim/faults/index.ts';
import { type BatteryLog, forecastsText, logsOf, logText } from '../../sim/file/index.ts';
import { EXIT, usageError } from '../cli/errors.ts';
import { printJson, say } from '../cli/say.ts';
import { advise, NO_ADVICE } from './advice/advise.ts';
import { runCampaign } from './campaign.ts';
import { capacityOf } from './capacity.ts';
import { mergeFiles } from './merge.ts';
import type { Outputs } from './one-run.ts';
import { figuresOf, type Overview } from './overview.ts';
import { type Plan, planOf, repeatCommand } from './plan.ts';
import { type Progress, progressOn } from './progress.ts';
import {
  type PartResult,
  runParts,
  type SeedTask,
  scenarioOf,
  summarizeParts,
} from './run-seed.ts';
import type { ScenarioFlags } from './scenario-options.ts';
import { failureText, type SummaryOptions, summaryText } from './summary-text.ts';

interface SimCommand extends ScenarioFlags, Outputs {
  /** Path of a scenario file or swarm file. */
  readonly scenario?: string;
  readonly mix?: Mix;
  readonly shard?: Shard;
  readonly threads?: number;
  /** Wall-clock milliseconds. */
  readonly within?: number;
  readonly merge?: readonly string[];
  readonly json?: boolean;
}

const MIXED_PARTS: readonly MixedPart[] = ['robots', 'pads', 'guard', 'speed', 'timing'];

/** Sets exit code 6 if an invariant was violated. */
export async function run(command: SimCommand): Promise<void> {
  if (command.merge)
    return printSummary(mergeFiles(command.merge), { allFaults: true }, command.json ?? false);
  const path = command.scenario ?? null;
  const plan = planOf(path, command);
  const { scenario, seeds: range, assumptions } = plan;
  checkOutputs(command, plan);
  const seeds = seedsOf(range.from, range.to, command.shard ?? { index: 1, count: 1 });
  if (seeds.length === 0)
    throw usageError(
      `this shard has no seeds to run, because ${range.from}..${range.to} has fewer seeds than there are shards; use more seeds or fewer shards`,
    );
  const hasFile = path !== null || command.config !== undefined;
  if (!hasFile && command.robots === undefined && existsSync('swarm.yaml'))
    say('swarm.yaml is not used in this run; add -c swarm.yaml to simulate its robots');
  const isMixed = command.seeds !== undefined && !hasFile && !assumptions;
  if (command.mix && !isMixed)
    throw usageError(
      '--mix applies only to random swarms; use it with --seeds, and without a file or robot options',
    );
  const keepsHistory =
    seeds.length === 1 && (assumptions !== undefined || command.report !== undefined);
  const task: SeedTask = {
    scenario,
    zones: plan.swarm?.zones,
    historyMs: keepsHistory ? scenario.forMs : undefined,
    given: isMixed ? MIXED_PARTS.filter((part) => command[part] !== undefined) : null,
    mix: command.mix,
    commit: commitOf(import.meta.dirname),
    command: commandOf(path, command, isMixed),
  };
  const logs = logsOf(
    (plan.swarm?.zones ?? [scenario])
      .flatMap((zone) => [zone, ...Object.values(zone.fleet ?? {})])
      .map((one) => one?.battery),
  );
  if (!command.json) for (const log of logs) process.stdout.write(`${logText(log)}\n\n`);
  const progress = progressOn(process.stderr);
  let failures = 0;
  let parts: readonly PartResult[] = [];
  const summary = await runCampaign({
    task,
    seeds,
    threads: command.threads ?? availableParallelism(),
    withinMs: command.within ?? null,
    onProgress: (share) => progress.step('simulating', share),
    onParts: (all) => {
      parts = all;
    },
    onSeed: (one, done) => {
      failures += one.failures.length;
      progress.end();
      if (!command.json)
        for (const failure of one.failures) process.stdout.write(failureText(failure, task.commit));
      progress.show(done, seeds.length, failures);
    },
  });
  const histories = parts.flatMap((part) => part.histories);
  // The default robots overload their pad on purpose, so they get advice only if charging fails.
  const isJudged = assumptions !== undefined || (chargingWarning(summary) !== null && !isMixed);
  const isCutShort = assumptions !== undefined && summary.failures[0]?.promise === 'L4';
  const advice =
    isJudged && histories.length > 0 && (failures === 0 || isCutShort)
      ? advise({
          path,
          flags: command,
          plan,
          histories,
          isCutShort,
          deliveries: summary.deliveries,
          onProgress: progress.step,
        })
      : NO_ADVICE;
  const overview = {
    assumptions: assumptions ?? [],
    zones: histories,
    figures: figuresOf(histories),
    capacity: assumptions ? capacityOf(plan.swarm?.zones ?? [scenario]) : [],
    ...advice,
  };
  if ((command.trace ?? command.report ?? command.shrink) !== undefined) {
    const seed = summary.failures[0]?.seed ?? (seeds.length === 1 ? seeds[0] : undefined);
    const messages =
      seed === undefined
        ? ['no file was written, because no run failed; use --seed to record a specific run']
        : await show(command, { task, seed, summary, parts, overview, logs, progress });
    progress.end();
    for (const line of messages) process.stderr.write(`roost: ${line}\n`);
  }
  progress.end();
  const allFaults = ALL_FAULTS.every((fault) => scenario.faults.includes(fault));
  const speed = isMixed ? command.speed : scenario.speed;
  const about = { allFaults, speed, ...(assumptions && { overview }) };
  printSummary(summary, about, command.json ?? false, logs);
}

/** Refuses early, because a run may take a while. */
function checkOutputs({ trace, report, shrink }: Outputs, { swarm }: Plan): void {
  if (shrink !== undefined && swarm)
    throw usageError('--shrink cannot be used with a swarm file; use --report or --trace instead');
  if (swarm)
    for (const path of [trace, report])
      if (path !== undefined && !existsSync(dirname(path)))
        throw usageError(
          `cannot write ${path}: directory ${dirname(path)} does not exist; create it first`,
        );
}

interface ShownRun {
  readonly task: SeedTask;
  readonly seed: number;
  /** Of all seeds. */
  readonly summary: Summary;
  /** Empty if the campaign had several seeds. */
  readonly parts: readonly PartResult[];
  readonly overview: Overview;
  readonly logs: readonly BatteryLog[];
  readonly progress: Progress;
}

/** Writes the trace, report or shrunk scenario of one run. Returns messages for the user. */
async function show(command: SimCommand, shown: ShownRun): Promise<string[]> {
  const { task, seed, overview, progress } = shown;
  const onProgress = (share: number) => progress.step('recording', share);
  const failedAtMs = shown.summary.failures[0]?.at;
  // A failed run ends early, so its charts need a finer resolution.
  const historyMs = task.zones && task.zones.length > 1 ? task.scenario.forMs : failedAtMs;
  const parts =
    failedAtMs === undefined ? shown.parts : runParts({ ...task, historyMs }, seed, onProgress);
  const summary = summarizeParts(task, seed, parts);
  const zone = Math.max(
    0,
    parts.findIndex(({ result }) => result.failure?.atMs === (failedAtMs ?? -1)),
  );
  const scenario = scenarioOf(task, seed, zone);
  const zones = parts.flatMap((part) => part.histories);
  const hasClock = scenario.startMinute ?? scenario.schedule ?? scenario.jobs?.shift;
  const fleet = {
    ...overview,
    zones,
    figures: figuresOf(zones),
    // The seed of a campaign also chooses its robots and pads.
    capacity: overview.capacity.length > 0 ? overview.capacity : capacityOf([scenario]),
    pads: summary.pads,
    logs: shown.logs,
    startMinute:
      hasClock !== undefined && scenario.speed === 1 ? (scenario.startMinute ?? 0) : null,
  };
  const about = { commit: task.commit, command: task.command.replaceAll('{seed}', String(seed)) };
  const isExcerpt = overview.assumptions.length > 0 && failedAtMs === undefined;
  const { showRun } = await import('./one-run.ts');
  return showRun(scenario, command, about, { summary, fleet, isExcerpt, onProgress });
}

function printSummary(
  summary: Summary,
  about: SummaryOptions,
  json: boolean,
  logs: readonly BatteryLog[] = [],
): void {
  const batteryLogs = logs.length > 0 ? logs.map((log) => log.summary) : undefined;
  if (json) printJson({ ...jsonOf(summary, about), batteryLogs });
  else process.stdout.write(summaryText(summary, about));
  if (!json && about.overview && logs.length > 0)
    process.stdout.write(`\n${forecastsText(logs)}\n`);
  process.exitCode = summary.failures.length > 0 ? EXIT.promise : EXIT.done;
}

function jsonOf(summary: Summary, { overview }: SummaryOptions): object {
  if (!overview) return summary;
  const { assumptions, capacity, problems, advice } = overview;
  const deadlines = overview.zones.flatMap((zone) => zone.deadlines);
  return { ...summary, schemaVersion: 1, assumptions, capacity, problems, advice, deadlines };
}

/**
 * The command that repeats a run. A campaign's run is repeated with `--seeds`, because there the
 * seed also chooses the settings that were not given.
 */
function commandOf(path: string | null, command: SimCommand, isMixed: boolean): string {
  const template = repeatCommand(path, command, 0);
  const mix = command.mix ? ` --mix ${command.mix}` : '';
  return template.replace('--seed 0', isMixed ? `--seeds {seed}..{seed}${mix}` : '--seed {seed}');
}

/** A short hash, with `-dirty` for uncommitted changes. Null outside a checkout. */
export function commitOf(folder: string): string | null {
  try {
    // Tags are excluded, because another clone can lack them.
    const describe = ['describe', '--always', '--dirty', '--exclude=*'];
    const text = execFileSync('git', ['-C', folder, ...describe], {
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
    });
    return text.trim();
  } catch {
    return null;
  }
}
