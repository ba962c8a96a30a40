/** `roost test`: runs the owner's program on the floor, once for each seed. */

import { accessSync, constants, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { Worker } from 'node:worker_threads';
import { pathArgument, quoted } from '../../firmware/index.ts';
import { type Faults, MISHAP_KINDS, type Mishap, planMishaps } from '../../sim/index.ts';
import { formatExactDuration } from '../../sim/scenario/index.ts';
import {
  isVirtual,
  renderReplay,
  runSeed,
  type SeedPlan,
  type SeedResult,
  type Setup,
  shrink,
} from '../../sim/testing/index.ts';
import { formatDuration, plural } from '../../src/common/format.ts';
import { plainLines } from '../../src/common/plain-text.ts';
import { sum } from '../../src/common/sum.ts';
import { EXIT, onStopSignal } from '../cli/errors.ts';
import { printJson, say, withInvokedCommand } from '../cli/say.ts';
import { progressOn } from '../sim/progress.ts';
import type { SeedRange } from '../sim/scenario-options.ts';
import { loadSetup, type SetupOptions } from './setup.ts';

interface TestCommand extends SetupOptions {
  readonly program?: string | undefined;
  readonly seeds?: SeedRange | undefined;
  readonly faults?: Faults | undefined;
  readonly forMs?: number | undefined;
  readonly report?: string | undefined;
  readonly json?: boolean | undefined;
}

interface TestRun extends Omit<SeedResult, 'handovers' | 'frames' | 'log'> {
  /** The command that runs this seed again. */
  readonly repeat: string;
}

/** Printed by `roost test --json`. */
interface TestResult {
  readonly schemaVersion: 1;
  readonly passed: boolean;
  readonly time: 'virtual' | 'real';
  readonly runs: readonly TestRun[];
}

/** Either gives each kind of mishap its turn. */
const DEFAULT_MS = { virtual: 12 * 60_000, real: 60_000 } as const;
const DEFAULT_SEEDS = { virtual: 2, real: MISHAP_KINDS.length } as const;
const LOG_LINES = 6;

export async function run(command: TestCommand): Promise<void> {
  const setup = loadSetup(command);
  const time = isVirtual(setup) ? 'virtual' : 'real';
  const { forMs = DEFAULT_MS[time], faults = { kinds: MISHAP_KINDS } } = command;
  const { from, to } = command.seeds ?? { from: 1, to: DEFAULT_SEEDS[time] };
  const report = command.report === undefined ? null : resolve(command.report);
  if (report) accessSync(dirname(report), constants.W_OK);
  const planOf = (seed: number): SeedPlan => {
    const mishaps = 'kinds' in faults ? planMishaps(faults.kinds, seed, forMs) : faults.mishaps;
    return { seed, forMs, mishaps, isRecorded: report !== null };
  };
  const { program, folder } = setup.robots[0]!.command;
  const swarm = `${plural(setup.robots.length, 'robot')} and ${plural(setup.pads.length, 'pad')}`;
  say(
    `testing ${program.join(' ')} with ${swarm}: ${plural(to - from + 1, 'run')} of at least ${formatDuration(forMs)} in ${time} time`,
  );
  const repeat = repeaterOf(command);
  // A thread has no directory of its own. An exit ends the programs, which a signal alone would not.
  process.chdir(folder);
  onStopSignal(() => process.exit(130));
  // At such an exit, a thread cannot remove its own files.
  const scratch = mkdtempSync(join(tmpdir(), 'roost-'));
  process.env.TMPDIR = scratch;
  process.on('exit', () => rmSync(scratch, { recursive: true, force: true, maxRetries: 5 }));

  const { runs, first } = await runAll(setup, { from, to }, planOf);
  const isShrunk = first.failure && first.mishaps.length > 0 && time === 'virtual';
  if (isShrunk) say(`seed ${first.seed}: removing the mishaps that its failure does not need`);
  const shown = isShrunk ? await shrink(setup, planOf(first.seed), first) : first;
  const described = runs.map((one) => {
    const { handovers: _, frames: __, log: ___, ...rest } = one.seed === shown.seed ? shown : one;
    return { ...rest, repeat: repeat(rest.seed, rest.failure ? rest.mishaps : null) };
  });
  const result: TestResult = { schemaVersion: 1, passed: !first.failure, time, runs: described };
  const again = described.find(({ seed }) => seed === shown.seed)!.repeat;
  if (report) writeFileSync(report, renderReplay(setup, shown, again));
  if (command.json) printJson(result);
  else
    process.stdout.write(
      plainLines([...failureLines(shown, again), totalLine(described), ''].join('\n')),
    );
  if (report) say(`wrote ${pathArgument(command.report!)}`);
  process.exitCode = result.passed ? EXIT.done : EXIT.promise;
}

/** `first` is the failed run with the lowest seed, or else the first run. Only it keeps its details. */
async function runAll(setup: Setup, { from, to }: SeedRange, planOf: (seed: number) => SeedPlan) {
  const count = to - from + 1;
  const progress = progressOn(process.stderr);
  const [runs, shares] = [[] as SeedResult[], new Map<number, number>()];
  const rank = ({ seed, failure }: SeedResult): number => seed + (failure ? 0 : count);
  let first: SeedResult | undefined;
  function* plans(): Generator<SeedPlan> {
    for (let seed = from; seed <= to; seed += 1) yield planOf(seed);
  }
  await runSeeds(setup, plans(), count, {
    onProgress(seed, share) {
      // A run goes on after its last mishap.
      shares.set(seed, 0.9 * share);
      progress.step('testing', (runs.length + sum([...shares.values()])) / count);
    },
    onResult(result) {
      const { seed, failure, charges, mishaps } = result;
      shares.delete(seed);
      runs.push({ ...result, frames: [], log: [], handovers: [] });
      if (!first || rank(result) < rank(first)) first = result;
      progress.end();
      const passed = `passed with ${plural(charges, 'charge')} and ${plural(mishaps.length, 'mishap')}`;
      say(`seed ${seed}: ${failure ? `FAILED: ${failure.text}` : passed}`);
    },
  });
  return { runs: runs.sort((one, other) => one.seed - other.seed), first: first! };
}

/** Without `mishaps`, the command has the given faults. */
function repeaterOf(
  command: TestCommand,
): (seed: number, mishaps: readonly Mishap[] | null) => string {
  const { config, set = [], program, floor, forMs, faults } = command;
  const listed = (mishaps: readonly Mishap[]): string[] =>
    mishaps.map(({ kind, atMs }) => `${kind}@${formatExactDuration(atMs)}`);
  const given = faults && ('kinds' in faults ? faults.kinds : listed(faults.mishaps));
  const files = [
    ...(config === 'swarm.yaml' ? [] : [`-c ${pathArgument(config)}`]),
    ...set.map((setting) => `--set ${quoted(setting)}`),
    ...(program ? [`--program ${pathArgument(program)}`] : []),
    ...(floor ? [`--floor ${pathArgument(floor)}`] : []),
    ...(forMs ? [`--for ${formatExactDuration(forMs)}`] : []),
  ];
  return (seed, mishaps) => {
    const names = mishaps ? listed(mishaps) : given;
    const chosen = names ? [`--faults ${names.join(',') || 'none'}`] : [];
    return withInvokedCommand(['roost test', ...files, `--seeds ${seed}`, ...chosen].join(' '));
  };
}

function failureLines({ seed, failure, mishaps, log }: SeedResult, repeat: string): string[] {
  if (!failure) return [];
  const section = (title: string, lines: readonly string[]): string[] =>
    lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line.replaceAll('\n', '\n  ')}`)];
  const output = log
    .filter(({ robot }) => robot !== null && failure.robots.includes(robot))
    .slice(-LOG_LINES);
  return [
    `Seed ${seed} failed at ${formatDuration(1000 * failure.atSeconds)} with ${failure.code}:`,
    ...[failure.text, ...failure.causes].map((line) => `  ${line}`),
    ...section(
      'Mishaps before that:',
      mishaps.map(({ kind, text }) => `${kind}: ${text}`),
    ),
    ...section(
      "The program's last output:",
      output.map(({ robot, text }) => `${robot}: ${text}`),
    ),
    ...section('To watch this run:', [`${repeat} --report run.html`]),
    '',
  ];
}

function totalLine(runs: readonly TestRun[]): string {
  const total = (count: (run: TestRun) => number): number => sum(runs.map(count));
  const failed = total(({ failure }) => Number(failure !== null));
  const charges = total((run) => run.charges);
  const mishaps = total((run) => run.mishaps.length);
  const counts = `${plural(charges, 'charge')} and ${plural(mishaps, 'mishap')}`;
  return `${runs.length - failed} passed, ${failed} failed, with ${counts} in ${formatDuration(1000 * total(({ seconds }) => seconds))}`;
}

interface SeedListener {
  /** The share of a running seed that is done. */
  onProgress(seed: number, share: number): void;
  onResult(result: SeedResult): void;
}

/** In real time, a program mostly waits. */
const PROGRAMS_PER_CORE = 12;

/** Runs several seeds at once: in virtual time on threads, and in real time side by side. */
async function runSeeds(
  setup: Setup,
  plans: IteratorObject<SeedPlan>,
  count: number,
  { onProgress, onResult }: SeedListener,
): Promise<void> {
  const isThreaded = isVirtual(setup);
  const cores = availableParallelism();
  const lanes = isThreaded ? cores : Math.ceil((cores * PROGRAMS_PER_CORE) / setup.robots.length);
  const lane = async (): Promise<void> => {
    await using worker = isThreaded
      ? new Worker(new URL('./worker.ts', import.meta.url), { workerData: setup })
      : null;
    for (const plan of plans) {
      const show = (share: number): void => onProgress(plan.seed, share);
      onResult(await (worker ? runOn(worker, plan, show) : runSeed(setup, plan, show)));
    }
  };
  await Promise.all(Array.from({ length: Math.min(lanes, count) }, lane));
}

function runOn(
  worker: Worker,
  plan: SeedPlan,
  onProgress: (share: number) => void,
): Promise<SeedResult> {
  const { promise, resolve, reject } = Promise.withResolvers<SeedResult>();
  const hear = (message: number | SeedResult): void =>
    typeof message === 'number' ? onProgress(message) : resolve(message);
  worker.on('message', hear).on('error', reject).postMessage(plan);
  return promise.finally(() => worker.off('message', hear).off('error', reject));
}
