/**
 * `roost explore`: searches every interleaving of a small swarm up to a bound, and prints the
 * shortest path to each violated invariant.
 */

import {
  type Bounds,
  DEFAULT_BOUNDS,
  type Progress,
  ROUNDS,
  type Round,
  type RoundResult,
  searchRound,
} from '../../sim/explore/index.ts';
import { formatCount, plural } from '../../src/common/format.ts';
import { EXIT } from '../cli/errors.ts';
import { printJson } from '../cli/say.ts';

interface ExploreCommand extends Partial<Bounds> {
  readonly depth?: number | undefined;
  readonly maxStates: number;
  readonly json?: boolean | undefined;
}

const GIVEN_DEPTH = 8;

export function run(command: ExploreCommand): void {
  const started = performance.now();
  const searched = roundsOf(command).map((round) => {
    const result = searchRound(round, {
      maxStates: command.maxStates,
      ...(process.stderr.isTTY ? { onProgress: showProgress } : {}),
    });
    if (process.stderr.isTTY) process.stderr.write('\r\x1b[K');
    if (!command.json) process.stdout.write(roundText(result));
    return result;
  });
  const seconds = (performance.now() - started) / 1000;
  const result = document(searched, seconds);
  if (command.json) printJson(result);
  else process.stdout.write(summary(result));
  process.exitCode = result.violations.length > 0 ? EXIT.promise : EXIT.done;
}

/** The standard rounds, or a single custom round if any bound is given. */
function roundsOf({ depth, maxStates: _, json: __, ...given }: ExploreCommand): readonly Round[] {
  const bounds = Object.entries(given).filter(([, value]) => value !== undefined);
  if (bounds.length === 0 && depth === undefined) return ROUNDS;
  return [
    {
      name: 'given',
      bounds: { ...DEFAULT_BOUNDS, ...Object.fromEntries(bounds) },
      depth: depth ?? GIVEN_DEPTH,
    },
  ];
}

function showProgress({ name }: Round, { states, depth }: Progress): void {
  process.stderr.write(`\r${name}: ${formatCount(states)} states, depth ${depth}\x1b[K`);
}

function roundText({
  round,
  states,
  transitions,
  depth,
  complete,
  violations,
}: RoundResult): string {
  const counts = `${formatCount(states)} states, ${formatCount(transitions)} transitions, depth ${depth}`;
  const end = complete ? '' : ' (incomplete: reached the --max-states limit)';
  const lines = violations.flatMap(({ promise, path }) => [
    `  violated: ${promise}`,
    `  shortest counterexample (${plural(path.length, 'step')} from an idle swarm):`,
    ...path.map((line, step) => `  ${`${step + 1}`.padStart(4)}  ${line}`),
  ]);
  return [`${round.name}: ${counts}${end}`, ...lines, ''].join('\n');
}

function summary(result: ReturnType<typeof document>): string {
  const { states, transitions, statesPerSecond, complete, violations } = result;
  const verdict =
    violations.length > 0
      ? 'a guarantee was violated'
      : complete
        ? 'no violations found'
        : 'no violations found, but the search is incomplete';
  return `${verdict}: ${formatCount(states)} states, ${formatCount(transitions)} transitions, ${formatCount(statesPerSecond)} states per second\n`;
}

/** The document that `--json` prints. */
function document(searched: readonly RoundResult[], seconds: number) {
  const total = (of: (result: RoundResult) => number) =>
    searched.reduce((sum, result) => sum + of(result), 0);
  const states = total((result) => result.states);
  return {
    schemaVersion: 1,
    states,
    transitions: total((result) => result.transitions),
    depth: Math.max(...searched.map((result) => result.depth)),
    statesPerSecond: Math.round(states / seconds),
    complete: searched.every((result) => result.complete),
    violations: searched.flatMap(({ round, violations }) =>
      violations.map((violation) => ({ round: round.name, ...violation })),
    ),
    rounds: searched.map(({ round, violations: _, ...counts }) => ({
      name: round.name,
      ...counts,
      maxDepth: round.depth,
      bounds: round.bounds,
    })),
  };
}
