/** Tries new seeds for a fixed time, which it divides among the kinds of storm. */
import type { SeedFailure, Summary } from '../../../sim/campaign/summary.ts';
import { verdictOf } from '../../../sim/checks/checks.ts';
import { commandOf, nameOf, type Storm } from './storm.ts';

/** Owners' swarms get half of the time. */
const SHARES: readonly (readonly [Storm, share: number])[] = [
  [{ mix: 'owners', faults: ['everything'] }, 0.4],
  [{ mix: 'large', faults: ['everything'] }, 0.3],
  [{ mix: 'large', faults: ['all'] }, 0.2],
  [{ mix: 'owners', faults: ['all'] }, 0.1],
];

export type RunSeed = (storm: Storm, seed: number) => Promise<Pick<Summary, 'failures'>>;

export interface SearchOptions {
  readonly firstSeed: number;
  /** No seed starts after this time. */
  readonly withinMs: number;
  /** Each runs one seed at a time. */
  readonly runners: readonly RunSeed[];
  readonly nowMs: () => number;
  readonly onFailure: (failure: SeedFailure) => void;
}

export interface Tally {
  readonly storm: Storm;
  readonly share: number;
  readonly failures: SeedFailure[];
  seeds: number;
  spentMs: number;
}

export async function search(options: SearchOptions): Promise<Tally[]> {
  const { firstSeed, withinMs, runners, nowMs, onFailure } = options;
  const endsAtMs = nowMs() + withinMs;
  const tallies = SHARES.map(
    ([storm, share]): Tally => ({ storm, share, failures: [], seeds: 0, spentMs: 0 }),
  );
  const keepBusy = async (run: RunSeed): Promise<void> => {
    while (nowMs() < endsAtMs) {
      const tally = tallies.reduce((a, b) => (b.spentMs / b.share < a.spentMs / a.share ? b : a));
      const startedAtMs = nowMs();
      const failures = await failuresOf(run, tally.storm, firstSeed + tally.seeds++);
      tally.spentMs += nowMs() - startedAtMs;
      tally.failures.push(...failures);
      for (const failure of failures) onFailure(failure);
    }
  };
  await Promise.all(runners.map(keepBusy));
  return tallies;
}

async function failuresOf(
  run: RunSeed,
  storm: Storm,
  seed: number,
): Promise<readonly SeedFailure[]> {
  try {
    return (await run(storm, seed)).failures;
  } catch (error) {
    return [
      { seed, promise: 'crash', at: 0, what: String(error), command: commandOf(storm, seed) },
    ];
  }
}

/** A line for each kind of storm, and one for all. */
export function formatTallies(tallies: readonly Tally[]): string {
  const lines = tallies.map(
    (tally) =>
      `${nameOf(tally.storm)} (${(tally.spentMs / 60_000).toFixed(1)} thread minutes): ${formatCounts([tally])}`,
  );
  return [...lines, formatCounts(tallies)].join('\n');
}

function formatCounts(tallies: readonly Tally[]): string {
  const seeds = tallies.reduce((sum, tally) => sum + tally.seeds, 0);
  const failures = tallies.flatMap((tally) => tally.failures);
  const unsafe = failures.filter(({ promise }) => verdictOf(promise) === 'safety').length;
  return `seeds run: ${seeds}, safety violations: ${unsafe}, other failures: ${failures.length - unsafe}`;
}
