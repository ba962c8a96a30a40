/**
 * Protects the history from a wrong wall clock. It records the clock's steps as periods,
 * corrects the times of rows that were written while the clock was wrong, and determines which rows
 * are really old.
 */

import type { DatabaseSync } from 'node:sqlite';
import type { RowQueue, Statements } from './rows.ts';
import { NO_IDS, type RowIds, TABLES, type Table, timeColumnsOf } from './schema.ts';

/** Rows dated before `beforeMs` are expired. So are rows up to `ids` that are dated after `nowMs`. */
export interface Expiry {
  readonly nowMs: number;
  readonly beforeMs: number;
  readonly ids: RowIds;
}

const MAX_PERIODS = 100;
/** A smaller error is not worth rewriting rows for. */
const MIN_CORRECTION_MS = 60_000;
/** Rows corrected per table and step, which takes a few milliseconds. */
const ROWS_A_STEP = 300;

export class HistoryClock {
  private readonly rows: RowQueue;
  private readonly wallMs: () => number;
  private readonly monoMs: () => number;
  private periods: Period[] = [];
  /** The lowest id of a period that has changed since it was written. */
  private unsavedId = 0;
  /** The wall clock minus the monotonic clock, at the last reading. */
  private leadMs = 0;

  constructor(rows: RowQueue, wallMs: () => number, monoMs: () => number) {
    this.rows = rows;
    this.wallMs = wallMs;
    this.monoMs = monoMs;
  }

  private get current(): Period {
    return this.periods.at(-1)!;
  }

  /** Changes with each step of the wall clock. */
  get period(): number {
    return this.current.id;
  }

  /** How far the clock was behind when this run began, as on a board without a real-time clock. */
  get startErrorMs(): number {
    const first = this.periods.find(({ run }) => run === this.current.run)!;
    return (first.move?.offsetMs ?? first.offsetMs) - first.clockOffsetMs;
  }

  get hasUnsavedPeriods(): boolean {
    return this.unsavedId < this.current.id;
  }

  /** Continues the file's running time. Returns the highest ids that the file has ever used. */
  begin(database: DatabaseSync): RowIds {
    this.periods = loadPeriods(database);
    const known = this.periods.at(-1)?.lastIds ?? NO_IDS;
    const ids = { ...known };
    let lastMs: number | null = null;
    // Figures come first, because they are written every ten seconds.
    for (const table of ['figures', ...TABLES] as const) {
      const row = database.prepare(`SELECT id, at_ms FROM ${table} ORDER BY id DESC LIMIT 1`).get();
      if (row === undefined || (row.id as number) <= ids[table]) continue;
      ids[table] = row.id as number;
      lastMs ??= row.at_ms as number;
    }
    const runningMs = this.periods.at(-1)?.untilMs ?? 0;
    this.unsavedId = (this.periods.at(-1)?.id ?? 0) + 1;
    if (lastMs !== null)
      this.add({ isImported: true, afterIds: known, lastIds: ids }, runningMs, lastMs);
    const wallMs = this.wallMs();
    this.leadMs = wallMs - this.monoMs();
    this.add({ afterIds: ids, lastIds: ids }, runningMs, wallMs);
    return ids;
  }

  /** Checks the clock for a step, and returns the running time. Call before queueing a row. */
  read(): number {
    const { current } = this;
    const wallMs = this.wallMs();
    const leadMs = wallMs - this.monoMs();
    const stepMs = Math.abs(leadMs - this.leadMs) > STEP_MS ? Math.round(leadMs - this.leadMs) : 0;
    this.leadMs = leadMs;
    current.untilMs = wallMs - stepMs - current.clockOffsetMs;
    if (stepMs !== 0) {
      const ids = { ...this.rows.lastIds };
      current.lastIds = ids;
      this.add({ run: current.run, afterIds: ids, lastIds: ids }, current.untilMs, wallMs);
    }
    return current.untilMs;
  }

  /** Converts a recent reading of the wall clock to running time. */
  runningAt(wallMs: number): number {
    this.read();
    return wallMs - this.current.clockOffsetMs;
  }

  wallAt(runningMs: number): number {
    return runningMs + this.current.clockOffsetMs;
  }

  /** When the previous monitor process last wrote, on the clock by which the given row is dated. */
  previousEndMs(table: Table, id: number): number {
    const { periods, current } = this;
    const period = periods.find(({ lastIds }) => id <= lastIds[table]) ?? current;
    return current.fromMs + period.offsetMs;
  }

  /**
   * The rows that are certainly older than `keepMs`. Downtime and forward steps look exactly like a
   * wrong clock, so they count only after the clock has been running on from there for a day.
   */
  expiry(keepMs: number): Expiry {
    const nowMs = this.read();
    const sinceMs = nowMs - Math.min(keepMs, TRUSTED_AFTER_MS);
    const offsets = this.periods
      .filter(({ untilMs }) => untilMs >= sinceMs)
      .flatMap(({ offsetMs, move }) => [offsetMs, move?.offsetMs ?? offsetMs]);
    const trustedMs = nowMs + Math.min(...offsets);
    return {
      nowMs: trustedMs,
      beforeMs: trustedMs - keepMs,
      ids: this.periods.findLast(({ untilMs }) => untilMs < nowMs - keepMs)?.lastIds ?? NO_IDS,
    };
  }

  /** Writes the changed periods. Call in the transaction that writes their rows. */
  save(statements: Statements): void {
    this.current.lastIds = { ...this.rows.lastIds };
    for (const period of this.periods) if (period.id >= this.unsavedId) write(statements, period);
    if (this.periods.length < MAX_PERIODS) return;
    statements
      .of('DELETE FROM periods WHERE id NOT IN (SELECT value FROM json_each(?))')
      .run(JSON.stringify(this.periods.map(({ id }) => id)));
  }

  /** Call after the transaction of `save` has been committed. */
  saved(): void {
    this.unsavedId = this.current.id;
  }

  /** Corrects the times of some rows. Returns false if there were none to correct. */
  correctStep(statements: Statements): boolean {
    // The rows of an unsaved period may still be queued.
    if (this.hasUnsavedPeriods) return false;
    for (const [period, offsetMs] of this.corrections()) {
      const move = period.move ?? { offsetMs, doneIds: period.afterIds };
      const byMs = move.offsetMs - period.offsetMs;
      const progress = statements.transaction(() => {
        const doneIds = { ...NO_IDS, ...move.doneIds };
        for (const table of TABLES)
          doneIds[table] = moveRows(statements, table, byMs, doneIds[table], period.lastIds[table]);
        const isDone = TABLES.every((table) => doneIds[table] >= period.lastIds[table]);
        const changed = isDone
          ? { offsetMs: move.offsetMs, move: undefined }
          : { move: { ...move, doneIds } };
        write(statements, { ...period, ...changed });
        return changed;
      });
      Object.assign(period, progress);
      return true;
    }
    return false;
  }

  /** A correction that has begun is finished first, even if it is then undone. */
  private corrections(): (readonly [Period, number])[] {
    const begun = this.periods.find(({ move }) => move);
    if (begun) return [[begun, begun.move!.offsetMs]];
    return [...correctOffsets(this.periods)].filter(
      ([period, offsetMs]) => Math.abs(offsetMs - period.offsetMs) >= MIN_CORRECTION_MS,
    );
  }

  private add(
    given: Pick<Period, 'afterIds' | 'lastIds' | 'isImported'> & { readonly run?: number },
    runningMs: number,
    wallMs: number,
  ): void {
    const { periods } = this;
    const id = (periods.at(-1)?.id ?? 0) + 1;
    const offsetMs = wallMs - runningMs;
    const times = { fromMs: runningMs, untilMs: runningMs, clockOffsetMs: offsetMs, offsetMs };
    periods.push({ id, run: id, ...times, ...given });
    if (periods.length <= MAX_PERIODS) return;
    // In a crash loop with the clock ahead, the last period with the right time must survive.
    const isNeeded =
      periods[0]!.untilMs >= runningMs - TRUSTED_AFTER_MS &&
      periods[0]!.offsetMs < periods[1]!.offsetMs - TRUSTED_AFTER_MS;
    periods.splice(isNeeded ? 1 : 0, 1);
  }
}

/** The base of the classes that queue rows, and date them by the history's clock. */
export abstract class RowWriter {
  readonly rows: RowQueue;
  readonly clock: HistoryClock;

  constructor(rows: RowQueue, clock: HistoryClock) {
    this.rows = rows;
    this.clock = clock;
  }
}

function loadPeriods(database: DatabaseSync): Period[] {
  const rows = database.prepare('SELECT period FROM periods ORDER BY id').all();
  try {
    return rows.map((row) => {
      const period = JSON.parse(row.period as string) as Period;
      // A later version may have more tables, and an earlier one fewer.
      const [afterIds, lastIds] = [period.afterIds, period.lastIds];
      return {
        ...period,
        afterIds: { ...NO_IDS, ...afterIds },
        lastIds: { ...NO_IDS, ...lastIds },
      };
    });
  } catch {
    database.exec('DELETE FROM periods');
    return [];
  }
}

function write(statements: Statements, period: Period): void {
  statements
    .of('INSERT OR REPLACE INTO periods (id, period) VALUES (?, ?)')
    .run(period.id, JSON.stringify(period));
}

/** Shifts the times of the next rows after `doneId`, and returns the id up to which it got. */
function moveRows(
  statements: Statements,
  table: Table,
  byMs: number,
  doneId: number,
  lastId: number,
): number {
  const next = statements.of(`SELECT min(id) AS id FROM ${table} WHERE id > ?`).get(doneId)!;
  const untilId = Math.min(lastId, ((next.id as number | null) ?? lastId) + ROWS_A_STEP);
  const shifts = timeColumnsOf(table).map((column) => `${column} = ${column} + :byMs`);
  statements
    .of(`UPDATE ${table} SET ${shifts.join()} WHERE id > :doneId AND id <= :untilId`)
    .run({ byMs, doneId, untilId });
  return untilId;
}

// Decides which readings of the wall clock were wrong, and what the time really was.
//
// A period lasts from one start of the monitor or step of the clock to the next. Its offset is the wall
// clock minus the monitor's running time, which is monotonic and continues across restarts. Downtime
// only increases the offset, so the offsets of correct periods never decrease.

interface Period {
  readonly id: number;
  /** The id of the first period of the same monitor process. */
  readonly run: number;
  /** In running time. */
  readonly fromMs: number;
  untilMs: number;
  /** The offset that the clock had. */
  readonly clockOffsetMs: number;
  /** The offset with which the period's rows are stored. */
  offsetMs: number;
  /** The period's rows have ids above `afterIds`, up to and including `lastIds`. */
  readonly afterIds: RowIds;
  lastIds: RowIds;
  /** Stands for rows that a release without periods wrote. Their times are never changed. */
  readonly isImported?: true;
  /** A correction in progress: rows up to `doneIds` already have this offset. */
  move?: { readonly offsetMs: number; readonly doneIds: RowIds } | undefined;
}

/** A smaller difference between the two clocks is slewing, or a delay between reading them. */
const STEP_MS = 2000;
/** A clock that has not been corrected within this much running time is taken to be right. */
const TRUSTED_AFTER_MS = 86_400_000;
/** A clock that shows an earlier date has not been set. */
const EARLIEST_MS = Date.UTC(2020, 0);
/** A board without a real-time clock starts at its last saved time, and is set within this time. */
const SET_WITHIN_MS = 3_600_000;

/**
 * The right offset for each recent period. The last period is the current one. The result depends
 * only on the clock's readings, so a correction is undone if later readings contradict it.
 */
function correctOffsets(periods: readonly Period[]): Map<Period, number> {
  const current = periods.at(-1)!;
  const anchorAt = periods.findLastIndex(
    (one) => one.isImported || (!isUnset(one) && one.fromMs <= current.untilMs - TRUSTED_AFTER_MS),
  );
  const anchor = periods[anchorAt];
  const recent = periods.slice(anchorAt + 1);
  const isBehind = (one: Period) =>
    isUnset(one) || (anchor !== undefined && one.clockOffsetMs < anchor.offsetMs - STEP_MS);
  if (recent.length === 0 || isBehind(current)) return new Map();
  const right = longestChain(
    recent.filter((one) => !isBehind(one) && !isExcursion(one, periods)),
  ).filter((one, index, chain) => !isBeforeClockWasSet(one, chain[index + 1]));
  return new Map(
    recent.map((one) => {
      const next = right.find(({ id }) => id >= one.id)!;
      const previous = right.findLast(({ id }) => id < one.id);
      // Within one process the running time is exact. Otherwise the downtime is unknown.
      const before = previous?.clockOffsetMs ?? anchor?.offsetMs;
      const isLikeNext = next.run === one.run || before === undefined;
      return [one, isLikeNext ? next.clockOffsetMs : before];
    }),
  );
}

function isUnset({ fromMs, clockOffsetMs }: Period): boolean {
  return fromMs + clockOffsetMs < EARLIEST_MS;
}

function lengthOf({ fromMs, untilMs }: Period): number {
  return untilMs - fromMs;
}

function agree(one: Period, other: Period): boolean {
  return Math.abs(one.clockOffsetMs - other.clockOffsetMs) <= STEP_MS;
}

/** The clock stepped away and returned, and the latest reading of that process is not this one. */
function isExcursion(period: Period, periods: readonly Period[]): boolean {
  const run = periods.filter((one) => one.run === period.run);
  const last = run.at(-1)!;
  return !agree(period, last) && run.some((one) => one.id < period.id && agree(one, last));
}

/** A process's short first period, after which the clock stepped forward and stayed there. */
function isBeforeClockWasSet(period: Period, next: Period | undefined): boolean {
  if (period.id !== period.run || next?.run !== period.run) return false;
  return lengthOf(period) < Math.min(SET_WITHIN_MS, lengthOf(next));
}

/** The longest-lasting selection that ends with the last period and never goes back in time. */
function longestChain(periods: readonly Period[]): readonly Period[] {
  const chains: { readonly periods: readonly Period[]; readonly lengthMs: number }[] = [];
  for (const period of periods) {
    let best: (typeof chains)[number] = { periods: [], lengthMs: 0 };
    for (const chain of chains) {
      const fits = chain.periods.at(-1)!.clockOffsetMs <= period.clockOffsetMs + STEP_MS;
      if (fits && chain.lengthMs >= best.lengthMs) best = chain;
    }
    chains.push({ periods: [...best.periods, period], lengthMs: best.lengthMs + lengthOf(period) });
  }
  return chains.at(-1)!.periods;
}
