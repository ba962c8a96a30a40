/**
 * Time series as columns of equal length. The span is divided into at most 2,000 buckets, and a
 * series has null in a bucket for which it has no row. Otherwise it has the last value, because an
 * average was never measured.
 */

import type { HistoryGap, SeriesAnswer, SeriesName } from '../view/wire.ts';
import type { Span, Statements } from './rows.ts';

const MAX_POINTS = 2000;
/** The limit for all series of one response together. */
const MAX_CELLS = 100_000;
export const MAX_SERIES_MEMBERS = 100;
/** Rows are written at most this often. */
const SHORTEST_BUCKET_MS = 10_000;

/** Buckets are counted from `fromMs`. Rows before `keptFromMs` are beyond the age limit. */
type Range = Readonly<Record<'fromMs' | 'keptFromMs' | 'toMs' | 'bucketMs', number>>;

/** One value in one bucket. */
interface Cell {
  readonly bucket: number;
  readonly of: string;
  readonly value: number | null;
  readonly lowest?: number | null;
  readonly highest?: number | null;
}

export function series(
  statements: Statements,
  { fromMs, toMs }: Span,
  name: SeriesName,
  members: readonly string[],
  { keptFromMs, gaps }: { readonly keptFromMs: number; readonly gaps: readonly HistoryGap[] },
): SeriesAnswer {
  const asked = name === 'battery' && members.length === 0 ? anyMembers(statements) : members;
  const points = Math.min(MAX_POINTS, Math.floor(MAX_CELLS / Math.max(1, asked.length)));
  const bucketMs = Math.max(SHORTEST_BUCKET_MS, Math.ceil((toMs - fromMs + 1) / points));
  const range = { fromMs, keptFromMs, toMs, bucketMs };
  const cells =
    name === 'battery' ? batteries(statements, range, asked) : figures(statements, range, name);
  const buckets = [...new Set(cells.map(({ bucket }) => bucket))].sort((a, b) => a - b);
  const columnOf = new Map(buckets.map((bucket, column) => [bucket, column]));
  const columns = (field: 'value' | 'lowest' | 'highest') => {
    const bySeries = new Map<string, (number | null)[]>();
    for (const cell of cells) {
      const column = bySeries.get(cell.of) ?? new Array<number | null>(buckets.length).fill(null);
      column[columnOf.get(cell.bucket)!] = cell[field] ?? cell.value;
      bySeries.set(cell.of, column);
    }
    return Object.fromEntries(bySeries);
  };
  const hasExtremes = cells.some(
    ({ value, lowest = value, highest = value }) => lowest !== value || highest !== value,
  );
  return {
    schemaVersion: 1,
    name,
    atMs: buckets.map((bucket) => startOf(fromMs + bucket * bucketMs, bucketMs, gaps)),
    series: columns('value'),
    ...(hasExtremes && { lowest: columns('lowest'), highest: columns('highest') }),
    ...(gaps.length > 0 && { gaps }),
  };
}

/** A bucket that begins in a gap has its rows after that gap. */
function startOf(atMs: number, bucketMs: number, gaps: readonly HistoryGap[]): number {
  const gap = gaps.find(({ fromMs, untilMs }) => fromMs < atMs && atMs < (untilMs ?? 0));
  return gap && gap.untilMs! < atMs + bucketMs ? gap.untilMs! : atMs;
}

/** The default selection: the first hundred members by name. */
function anyMembers(statements: Statements): string[] {
  const rows = statements
    .of(
      // Skip from one member to the next in the index; DISTINCT would scan all of it.
      `WITH RECURSIVE found (member) AS (
         SELECT min(member) FROM samples
         UNION ALL
         SELECT (SELECT min(member) FROM samples WHERE member > found.member) FROM found
         WHERE found.member IS NOT NULL)
       SELECT member FROM found WHERE member IS NOT NULL LIMIT ${MAX_SERIES_MEMBERS}`,
    )
    .all();
  return rows.map((row) => (row as { member: string }).member);
}

/** More than there are levels. The last level is found as the low digits of the largest time. */
const LEVELS = 1000;

const LEVEL_COLUMNS = `min(battery) AS lowest, max(battery) AS highest,
  max(CAST(at_ms - :fromMs AS INTEGER) * ${LEVELS} + battery) % ${LEVELS} AS value`;

type LevelCell = Cell & Readonly<Record<'lowest' | 'highest', number>>;

/** Samples are trimmed long before charges. The levels before and after each charge replace them. */
function batteries(statements: Statements, range: Range, members: readonly string[]): Cell[] {
  const { fromMs, keptFromMs, toMs, bucketMs } = range;
  const ofCharges = statements.of(
    `WITH sampled (since) AS (SELECT coalesce(min(at_ms), :toMs + 1) FROM samples WHERE member = :of),
       earlier AS (SELECT * FROM stays WHERE robot = :of
         AND at_ms BETWEEN :keptFromMs AND min(:toMs, (SELECT since FROM sampled) - 1))
     SELECT :of AS "of", CAST((at_ms - :fromMs) / :bucketMs AS INTEGER) AS bucket, ${LEVEL_COLUMNS}
     FROM (SELECT at_ms, battery_before AS battery FROM earlier
       UNION ALL SELECT seen_ms, battery_after FROM earlier
         WHERE seen_ms <= min(:toMs, (SELECT since FROM sampled) - 1))
     WHERE battery IS NOT NULL GROUP BY bucket`,
  );
  const cells = new Map(
    members.map((of) => [of, ofCharges.all({ ...range, of }) as unknown as LevelCell[]]),
  );
  // The samples of all members share the file's pages, so going by time reads each page only once.
  const ofSamples = statements.of(
    `SELECT member AS "of", :bucket AS bucket, ${LEVEL_COLUMNS} FROM samples
     WHERE member IN (SELECT value FROM json_each(:ids))
       AND at_ms >= :startMs AND at_ms < :endMs AND +at_ms <= :toMs GROUP BY member`,
  );
  const ids = JSON.stringify(members);
  for (let bucket = 0; fromMs + bucket * bucketMs <= toMs; bucket += 1) {
    const endMs = fromMs + (bucket + 1) * bucketMs;
    const startMs = Math.max(keptFromMs, endMs - bucketMs);
    const rows = ofSamples.all({ ids, bucket, fromMs, toMs, startMs, endMs });
    for (const cell of rows as unknown as LevelCell[]) append(cells.get(cell.of)!, cell);
  }
  return [...cells.values()].flat();
}

/** The last charge and the first sample may share a bucket. */
function append(cells: LevelCell[], cell: LevelCell): void {
  if (cells.at(-1)?.bucket !== cell.bucket) return void cells.push(cell);
  const { lowest, highest } = cells.pop()!;
  cells.push({
    ...cell,
    lowest: Math.min(lowest, cell.lowest),
    highest: Math.max(highest, cell.highest),
  });
}

const COLUMNS = ['wait_p50_ms', 'wait_p99_ms', 'frames_per_entry'] as const;
type Column = (typeof COLUMNS)[number];

function figures(
  statements: Statements,
  { fromMs, keptFromMs, toMs, bucketMs }: Range,
  name: Exclude<SeriesName, 'battery'>,
): Cell[] {
  const rows = statements
    .of(
      `SELECT * FROM (
         SELECT max(id) AS id, CAST((at_ms - ?) / ? AS INTEGER) AS bucket,
           ${COLUMNS.map((one) => `min(${one}) AS lowest_${one}, max(${one}) AS highest_${one}`).join()}
         FROM figures WHERE at_ms BETWEEN ? AND ? GROUP BY bucket) JOIN figures USING (id)`,
    )
    .all(fromMs, bucketMs, keptFromMs, toMs);
  return rows.flatMap((row) => cellsOf(row as unknown as Row, name));
}

function cellsOf(row: Row, name: Exclude<SeriesName, 'battery'>): Cell[] {
  const { bucket, radio_share } = row;
  const cell = (of: string, column: Column): Cell => ({
    ...{ bucket, of, value: row[column] },
    ...{ lowest: row[`lowest_${column}`], highest: row[`highest_${column}`] },
  });
  switch (name) {
    case 'wait':
      return [cell('p50', 'wait_p50_ms'), cell('p99', 'wait_p99_ms')];
    case 'frames-per-entry':
      return [cell('framesPerEntry', 'frames_per_entry')];
    case 'radio-share': {
      const shares = JSON.parse(radio_share) as Record<string, number>;
      return Object.entries(shares).map(([of, value]) => ({ bucket, of, value }));
    }
  }
}

interface Row extends Readonly<Record<`${'' | 'lowest_' | 'highest_'}${Column}`, number | null>> {
  readonly bucket: number;
  readonly radio_share: string;
}
