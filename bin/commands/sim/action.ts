/** `roost sim`: runs the real protocol code over simulated radios and checks its invariants. */
import { availableParallelism } from 'node:os';
import type { MixedPart, Summary } from '../../../sim/campaign/index.ts';
import { type Shard, seedsOf } from '../../../sim/campaign/index.ts';
import { ALL_FAULTS } from '../../../sim/faults/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { runCampaign } from './campaign.ts';
import { commitOf } from './commit.ts';
import { mergeFiles } from './merge.ts';
import type { Outputs } from './one-run.ts';
import { planOf, repeatCommand } from './plan.ts';
import { progressOn } from './progress.ts';
import { type SeedTask, scenarioOf } from './run-seed.ts';
import type { ScenarioFlags } from './scenario-options.ts';
import { failureText, type SummaryOptions, summaryText } from './summary-text.ts';

interface SimCommand extends ScenarioFlags, Outputs {
  /** Path of a scenario file. */
  readonly scenario?: string;
  readonly shard?: Shard;
  readonly threads?: number;
  /** Wall-clock milliseconds. */
  readonly within?: number;
  readonly merge?: readonly string[];
  readonly json?: boolean;
}

/** Sets exit code 6 if an invariant was violated. */
export async function run(command: SimCommand): Promise<void> {
  if (command.merge) {
    printSummary(mergeFiles(command.merge), { allFaults: true }, command.json ?? false);
    return;
  }
  const path = command.scenario ?? null;
  const { scenario, seeds: range } = planOf(path, command);
  const task: SeedTask = {
    scenario,
    given: command.seeds === undefined || path !== null ? null : givenParts(command),
    commit: commitOf(import.meta.dirname),
    command: commandOf(path, command),
  };
  const seeds = seedsOf(range.from, range.to, command.shard ?? { index: 1, count: 1 });
  if (seeds.length === 0)
    throw new ExitError(
      `there are fewer seeds than shards: ${range.from}..${range.to}`,
      EXIT.usage,
    );
  const progress = progressOn(process.stderr);
  let failures = 0;
  const summary = await runCampaign({
    task,
    seeds,
    threads: command.threads ?? availableParallelism(),
    withinMs: command.within ?? null,
    onSeed: (one, done) => {
      failures += one.failures.length;
      progress.end();
      if (!command.json)
        for (const failure of one.failures) process.stdout.write(failureText(failure, task.commit));
      progress.show(done, seeds.length, failures);
    },
  });
  progress.end();
  const wanted = command.trace ?? command.report ?? command.shrink;
  if (wanted !== undefined) await show(command, task, summary, seeds);
  const allFaults = ALL_FAULTS.every((fault) => scenario.faults.includes(fault));
  const speed = task.given === null ? scenario.speed : command.speed;
  printSummary(summary, { allFaults, speed }, command.json ?? false);
}

/** Writes the trace, report or shrunk scenario of the first failed run, or of the only run. */
async function show(
  command: SimCommand,
  task: SeedTask,
  summary: Summary,
  seeds: readonly number[],
): Promise<void> {
  const seed = summary.failures[0]?.seed ?? (seeds.length === 1 ? seeds[0] : undefined);
  if (seed === undefined) {
    process.stderr.write('roost: no run failed, so there is none to show; name one with --seed\n');
    return;
  }
  const about = {
    commit: task.commit,
    command: task.command.replaceAll('{seed}', String(seed)),
  };
  const { showRun } = await import('./one-run.ts');
  for (const line of showRun(scenarioOf(task, seed), command, about))
    process.stderr.write(`roost: ${line}\n`);
}

function printSummary(summary: Summary, about: SummaryOptions, json: boolean): void {
  process.stdout.write(json ? `${JSON.stringify(summary)}\n` : summaryText(summary, about));
  process.exitCode = summary.failures.length > 0 ? EXIT.promise : EXIT.done;
}

/**
 * The command that repeats a run. A campaign's run is repeated with `--seeds`, because there the
 * seed also chooses the settings that were not given.
 */
function commandOf(path: string | null, command: SimCommand): string {
  const template = repeatCommand(path, command, 0);
  const seed =
    command.seeds === undefined || path !== null ? '--seed {seed}' : '--seeds {seed}..{seed}';
  return template.replace('--seed 0', seed);
}

function givenParts(command: SimCommand): MixedPart[] {
  const parts: MixedPart[] = [];
  if (command.robots !== undefined) parts.push('robots');
  if (command.pads !== undefined) parts.push('pads');
  if (command.guard !== undefined) parts.push('guard');
  if (command.speed !== undefined) parts.push('speed');
  return parts;
}
