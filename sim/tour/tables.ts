/** The text tables of `roost compare`. docs/algorithms/tour.md contains the same output. */
import { type Cell, columns, threeDigits } from '../report/columns.ts';
import type { Profile } from './profiles.ts';
import type { ComparedRow, ExclusionRow } from './rows.ts';

/** Formats a duration with a suitable unit. */
export function timeText(ms: number | null): Cell {
  if (ms === null) return null;
  if (ms < 1000) return `${threeDigits(ms)} ms`;
  if (ms < 120_000) return `${threeDigits(ms / 1000)} s`;
  return ms < 7_200_000 ? `${threeDigits(ms / 60_000)} min` : `${threeDigits(ms / 3_600_000)} h`;
}

export function headline(
  { what, name }: Profile,
  { robots, medium }: Pick<ExclusionRow, 'robots' | 'medium'>,
): string {
  return `${name}: ${what} (${robots} members, ${medium})`;
}

/** The network cost of an entry. */
export function costTable(rows: readonly ExclusionRow[]): string {
  const hasChannel = rows.some(({ channelShare }) => channelShare !== null);
  return columns(
    [
      ...['algorithm', 'frames', 'bytes', 'uncontended', 'theory', 'formula', 'idle/min'],
      ...(hasChannel ? ['channel'] : []),
    ],
    rows.map((row) => [
      ...[row.algorithm, row.framesPerEntry, row.bytesPerEntry, row.aloneFramesPerEntry],
      ...[row.theory.frames, row.theory.formula, row.idleFramesPerMinute],
      ...(hasChannel ? [`${Math.round(100 * (row.channelShare ?? 0))} %`] : []),
    ]),
  );
}

/** Delays, waits, fairness and throughput. */
export function paceTable(rows: readonly ExclusionRow[]): string {
  return columns(
    [
      ...['algorithm', 'client delay', 'sync delay', 'wait p50', 'p99', 'max'],
      ...['fairness', 'entries/min'],
    ],
    rows.map((row) => [
      row.algorithm,
      ...[row.clientDelayMs, row.syncDelayMs, row.waitP50Ms, row.waitP99Ms, row.waitMaxMs].map(
        timeText,
      ),
      ...[row.fairness, row.entriesPerMinute],
    ]),
  );
}

/**
 * Each algorithm's recovery time under each fault, or how it failed. `meanings` describes the
 * faults.
 */
export function faultTable(
  rows: readonly ComparedRow[],
  meanings: Readonly<Record<string, string>>,
): string {
  const faults = rows[0]!.outcomes.map(({ strike }) => strike);
  const heads = faults.map((fault) => fault.replace('coordinator', 'coord.'));
  const table = columns(
    ['algorithm', ...heads],
    rows.map(({ algorithm, outcomes }) => [
      algorithm,
      ...faults.map((fault) => {
        const outcome = outcomes.find((one) => one.strike === fault)!;
        if (!outcome.safe) return 'UNSAFE';
        return outcome.live ? timeText(outcome.recoveryMs) : 'stuck';
      }),
    ]),
  );
  const legend = faults.map((fault, index) => `${heads[index]}: ${meanings[fault]}`);
  return [table, '', ...legend].join('\n');
}

export function churnTable(rows: readonly ExclusionRow[]): string {
  return columns(
    ['algorithm', 'entries/min', 'stalls after', 'safe'],
    rows.map(({ algorithm, churn }) => [
      ...[algorithm, churn!.entriesPerMinute],
      ...[
        churn!.lastedMs === null ? 'never' : timeText(churn!.lastedMs),
        churn!.safe ? 'yes' : 'no',
      ],
    ]),
  );
}

/** Frames by group size. */
export function sizeTable<Row extends Pick<ExclusionRow, 'algorithm' | 'robots'>>(
  head: string,
  rows: readonly Row[],
  framesOf: (row: Row) => number | null,
): string {
  const sizes = [...new Set(rows.map(({ robots }) => robots))].sort((a, b) => a - b);
  const names = [...new Set(rows.map(({ algorithm }) => algorithm))];
  return columns(
    [head, ...sizes.map((size) => `N = ${size}`)],
    names.map((name) => [
      name,
      ...sizes.map((size) => {
        const found = rows.find((row) => row.algorithm === name && row.robots === size);
        return found ? framesOf(found) : null;
      }),
    ]),
  );
}
