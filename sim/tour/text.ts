/** The text of `roost compare`. docs/algorithms/tour.md contains the same output. */

import { type Cell, columns, threeDigits } from '../report/columns.ts';
import type { Profile } from './profiles.ts';
import {
  type ComparedRow,
  ELECTION_FAULTS,
  type ElectionRow,
  type ExclusionRow,
  INJECTED_FAULTS,
} from './rows.ts';

/** The rows of the first size. */
export function usualOf<Row extends Pick<ExclusionRow, 'robots'>>(rows: readonly Row[]): Row[] {
  return rows.filter(({ robots }) => robots === rows[0]!.robots);
}

export function exclusionText(profile: Profile, rows: readonly ExclusionRow[]): string {
  const usual = usualOf(rows);
  const { struckRobots } = usual[0]!;
  const parts = [
    headline(profile, usual[0]!),
    costTable(usual),
    paceTable(usual),
    `Time from a fault until the next robot enters the pad (${struckRobots} members):\n${faultTable(usual, INJECTED_FAULTS)}`,
  ];
  if (profile.matters === 'churn')
    parts.push(
      `Under churn (${struckRobots} members that keep crashing and restarting):\n${churnTable(usual)}`,
    );
  if (usual.length < rows.length)
    parts.push(sizeTable('frames per entry', rows, ({ framesPerEntry }) => framesPerEntry));
  const advice = adviceFor(profile, usual);
  if (advice !== null) parts.push(advice);
  return `${parts.join('\n\n')}\n`;
}

export function electionText(profile: Profile, rows: readonly ElectionRow[]): string {
  const usual = usualOf(rows);
  const { struckRobots } = usual[0]!;
  const parts = [
    `${headline(profile, usual[0]!)}\nCost of electing a new leader after the leader crashes:`,
    electionTable(usual),
    `Time until all members agree on a leader after a fault (${struckRobots} members):\n${faultTable(usual, ELECTION_FAULTS)}`,
  ];
  if (usual.length < rows.length)
    parts.push(
      sizeTable('median frames', rows, ({ framesPerElection }) => framesPerElection),
      sizeTable('max frames', rows, ({ worstFrames }) => worstFrames),
    );
  return `${parts.join('\n\n')}\n`;
}

function electionTable(rows: readonly ElectionRow[]): string {
  return columns(
    ['algorithm', 'frames', 'max frames', 'theory', 'formula', 'time', 'max time'],
    rows.map((row) => [
      ...[row.algorithm, row.framesPerElection, row.worstFrames],
      ...[row.theory.frames, row.theory.formula, timeText(row.electionMs), timeText(row.worstMs)],
    ]),
  );
}

/** Formats a duration with a suitable unit. */
export function timeText(ms: number | null): Cell {
  if (ms === null) return null;
  if (ms < 1000) return `${threeDigits(ms)} ms`;
  if (ms < 120_000) return `${threeDigits(ms / 1000)} s`;
  return ms < 7_200_000 ? `${threeDigits(ms / 60_000)} min` : `${threeDigits(ms / 3_600_000)} h`;
}

function headline(
  { what, name }: Profile,
  { robots, medium }: Pick<ExclusionRow, 'robots' | 'medium'>,
): string {
  return `${name}: ${what} (${robots} members, ${medium})`;
}

/** The network cost of an entry. */
function costTable(rows: readonly ExclusionRow[]): string {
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
function paceTable(rows: readonly ExclusionRow[]): string {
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
function faultTable(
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

function churnTable(rows: readonly ExclusionRow[]): string {
  return columns(
    ['algorithm', 'entries/min', 'stalls after', 'safe'],
    rows.map(({ algorithm, churn }) => [
      algorithm,
      churn!.entriesPerMinute,
      churn!.lastedMs === null ? 'never' : timeText(churn!.lastedMs),
      churn!.safe ? 'yes' : 'no',
    ]),
  );
}

/** Frames by group size. */
function sizeTable<Row extends Pick<ExclusionRow, 'algorithm' | 'robots'>>(
  head: string,
  rows: readonly Row[],
  framesOf: (row: Row) => number | null,
): string {
  const sizes = [...new Set(rows.map(({ robots }) => robots))].sort((a, b) => a - b);
  const cellOf = (row: Row | undefined): Cell => (row ? framesOf(row) : null);
  return columns(
    [head, ...sizes.map((size) => `N = ${size}`)],
    [...Map.groupBy(rows, ({ algorithm }) => algorithm)].map(([name, own]) => [
      name,
      ...sizes.map((size) => cellOf(own.find(({ robots }) => robots === size))),
    ]),
  );
}

interface Measure {
  /** Lower is better; null if unknown. */
  readonly price: (row: ExclusionRow) => number | null;
  readonly describe: (row: ExclusionRow) => string;
}

const MEASURES: Readonly<Record<Profile['matters'], Measure>> = {
  frames: {
    price: ({ framesPerEntry }) => framesPerEntry,
    describe: ({ framesPerEntry }) => framesText(framesPerEntry!),
  },
  delay: {
    price: ({ clientDelayMs }) => clientDelayMs,
    describe: ({ clientDelayMs }) => `${timeText(clientDelayMs)} from request to entry`,
  },
  churn: {
    price: ({ churn }) => churn && -churn.entriesPerMinute,
    describe: ({ churn }) =>
      `${threeDigits(churn!.entriesPerMinute)} entries per minute under churn`,
  },
};

function framesText(frames: number): string {
  const count = threeDigits(frames);
  return `${count} ${count === '1' ? 'frame' : 'frames'} per entry`;
}

/** The minimum Jain's index. An algorithm that keeps admitting the same robot only looks cheap. */
const FAIR = 0.9;

/** Whether the algorithm was safe and live under every fault. */
function withstandsAll({ outcomes, churn }: ExclusionRow): boolean {
  const standsChurn = churn === null || (churn.safe && churn.lastedMs === null);
  return standsChurn && outcomes.every(({ safe, live }) => safe && live);
}

/** The recommendation for a profile. `rows` must have one group size. Null if no algorithm withstood every fault. */
export function adviceFor(
  { name, matters }: Profile,
  rows: readonly ExclusionRow[],
): string | null {
  const { price, describe } = MEASURES[matters];
  const isFair = (row: ExclusionRow): boolean => (row.fairness ?? 0) >= FAIR;
  // An uneven share is better than a pad that stays blocked.
  const hasFairFit = rows.some((row) => isFair(row) && withstandsAll(row));
  const [cheapest, ...dearer] = rows
    .filter((row) => price(row) !== null && (isFair(row) || (!hasFairFit && withstandsAll(row))))
    .sort((one, other) => price(one)! - price(other)!);
  const fit = [cheapest, ...dearer].filter((row) => row !== undefined && withstandsAll(row));
  const best = fit[0];
  if (!cheapest || !best) return null;
  const only = rows.filter(withstandsAll).length === 1 ? 'It is the only algorithm that' : 'It';
  const advice =
    `Recommended for ${name}: ${best.algorithm} (${describe(best)}). ` +
    `${only} stayed safe and kept making progress under every tested fault.`;
  if (cheapest === best) return `${advice} No fair alternative performs better.`;
  return `${advice} If failures are not a concern, ${cheapest.algorithm} performs better (${describe(cheapest)}).`;
}
