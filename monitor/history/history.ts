/**
 * The hub's history in an SQLite file, bounded by age and size and written in batches. If the disk
 * is full or the file breaks, the hub continues without a history, warns, and retries.
 */

import type { DatabaseSync } from 'node:sqlite';
import { errorMessage } from '../../src/runtime/format.ts';
import type { AlarmView, FiguresView } from '../view/view.ts';
import type { HistoryCommand, HistoryEvent, HistoryFrame, HistoryMark } from '../view/wire.ts';
import {
  damageOf,
  isDiskFull,
  LOG_BYTES,
  type OpenedFile,
  openFallback,
  openFile,
} from './open.ts';
import { Queries } from './queries.ts';
import { RowQueue, Statements } from './rows.ts';
import { StayRecorder } from './stays.ts';
import { oldestMs, trimStep, usedBytes } from './trim.ts';

export interface HistoryOptions {
  /** `:memory:` keeps the history in memory only. */
  readonly path: string;
  readonly keepMs: number;
  readonly maxBytes: number;
  readonly wallMs: () => number;
  /** Receives warnings for the operator. */
  onWarning(text: string): void;
}

export interface HistoryStatus {
  readonly bytes: number;
  readonly sinceMs: number | null;
  /** Rows that were not written. */
  readonly lost: number;
  /** Why writing currently fails, or null. */
  readonly trouble: string | null;
}

/** Several flush intervals' worth of rows from 2,000 busy robots. */
const MAX_WAITING_ROWS = 20_000;
const TRY_AGAIN_MS = 30_000;
/** Trimming keeps the file below `maxBytes`. At this multiple of it, SQLite refuses to write. */
const HARD_LIMIT_FACTOR = 1.25;

export class History {
  private readonly options: HistoryOptions;
  private readonly rows = new RowQueue(MAX_WAITING_ROWS);
  private readonly stays = new StayRecorder(this.rows);
  private readonly samples = new SampleThrottle();
  private readonly alarms = new AlarmRecorder(this.rows);
  private file!: OpenedFile['database'];
  private statements!: Statements;
  private writeError: string | null = null;
  private failedAtMs = 0;
  /** True while an empty in-memory database replaces a file that cannot be opened. */
  private isFallback = false;
  private lastEvent = 0;
  private lastCommand = 0;
  queries!: Queries;

  /** Throws the system's error if the file cannot be opened, unless the disk is merely full. */
  constructor(options: HistoryOptions) {
    this.options = options;
    try {
      this.open();
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      this.useFallback();
      this.fail(error, options.wallMs());
    }
  }

  /** Event ids are consecutive, also across restarts of the hub. */
  event(event: Omit<HistoryEvent, 'id'>, zone: string | null): HistoryEvent {
    this.lastEvent += 1;
    const { atMs, from, pad, what } = event;
    const numbered = { id: this.lastEvent, ...event };
    this.rows.add(
      'INSERT INTO events (id, at_ms, zone, member, event, pad, what) VALUES (?, ?, ?, ?, ?, ?, ?)',
      ...[numbered.id, atMs, zone, from, event.event, pad, JSON.stringify(what)],
    );
    this.stays.take(numbered, zone);
    const mark = markOf(numbered);
    if (mark) this.mark(mark, zone);
    return numbered;
  }

  frame({ atMs, zone, from, kind, to, pad, bytes }: HistoryFrame): void {
    this.rows.add(
      'INSERT INTO frames (at_ms, zone, member, kind, receiver, pad, bytes) VALUES (?, ?, ?, ?, ?, ?, ?)',
      ...[atMs, zone, from, kind, to, pad, bytes],
    );
  }

  mark({ atMs, what, from, pad, epoch, text }: HistoryMark, zone: string | null): void {
    this.rows.add(
      'INSERT INTO marks (at_ms, zone, what, member, pad, epoch, text) VALUES (?, ?, ?, ?, ?, ?, ?)',
      ...[atMs, zone, what, from, pad, epoch, text],
    );
  }

  battery(robot: string, percent: number, atMs: number): void {
    const whole = Math.round(percent);
    if (!this.samples.shouldRecord(robot, whole, atMs)) return;
    this.rows.add(
      'INSERT INTO samples (at_ms, member, battery) VALUES (?, ?, ?)',
      ...[atMs, robot, whole],
    );
  }

  /** Takes all active alarms. Starts and ends are found by comparing with the previous call. */
  updateAlarms(alarms: readonly AlarmView[], atMs: number): void {
    this.alarms.take(alarms, atMs);
  }

  figures({ waitP50Ms, waitP99Ms, framesPerEntry, radioShare }: FiguresView, atMs: number): void {
    this.rows.add(
      'INSERT INTO figures (at_ms, wait_p50_ms, wait_p99_ms, frames_per_entry, radio_share) VALUES (?, ?, ?, ?, ?)',
      ...[atMs, waitP50Ms, waitP99Ms, framesPerEntry, JSON.stringify(radioShare)],
    );
  }

  /** Returns the command's number, with which its outcome is recorded later. */
  command({ atMs, by, verb, member, reason, outcome, error }: HistoryCommand): number {
    this.lastCommand += 1;
    this.rows.add(
      'INSERT INTO commands (id, at_ms, asked_by, verb, member, reason, outcome, error) VALUES (?, ?, ?, ?, ?, ?, ?, ?)',
      ...[this.lastCommand, atMs, by, verb, member, reason, outcome, error],
    );
    return this.lastCommand;
  }

  commandEnded(number: number, outcome: HistoryCommand['outcome'], error: string | null): void {
    this.rows.add(
      'UPDATE commands SET outcome = ?, error = ? WHERE id = ?',
      ...[outcome, error, number],
    );
  }

  /** Writes the queued rows. Call about every half second. Never throws. */
  flush(): void {
    const nowMs = this.options.wallMs();
    // The absolute difference keeps a clock that was set back from delaying the retry.
    if (this.writeError !== null && Math.abs(nowMs - this.failedAtMs) < TRY_AGAIN_MS) {
      this.rows.drop();
      return;
    }
    this.stays.settle(nowMs);
    try {
      if (this.isFallback) this.open();
      this.rows.writeTo(this.file, this.statements);
      if (this.writeError !== null) this.options.onWarning('the history is written again');
      this.writeError = null;
    } catch (error) {
      this.fail(error, nowMs);
    }
  }

  /** Does one small trimming step, and returns whether more remain. Never throws. */
  trim(): boolean {
    const nowMs = this.options.wallMs();
    const { keepMs, maxBytes } = this.options;
    try {
      const bounds = { beforeMs: nowMs - keepMs, maxBytes: Math.max(0, maxBytes - LOG_BYTES) };
      return trimStep(this.file, bounds);
    } catch (error) {
      this.fail(error, nowMs);
      return false;
    }
  }

  status(): HistoryStatus {
    const { writeError } = this;
    const { lost } = this.rows;
    try {
      return {
        bytes: usedBytes(this.file),
        sinceMs: oldestMs(this.file),
        lost,
        trouble: writeError,
      };
    } catch {
      return { bytes: 0, sinceMs: null, lost, trouble: writeError };
    }
  }

  close(): void {
    this.flush();
    this.file.close();
  }

  /** `damage` describes a known defect of the file. */
  private open(damage: string | null = null): void {
    const { path, maxBytes, wallMs, onWarning } = this.options;
    const { database, warning } = openFile(path, maxBytes * HARD_LIMIT_FACTOR, wallMs(), damage);
    if (warning !== null) onWarning(warning);
    this.isFallback = false;
    this.use(database);
  }

  private useFallback(): void {
    this.isFallback = true;
    this.use(openFallback());
  }

  private use(database: OpenedFile['database']): void {
    this.file = database;
    this.statements = new Statements(database);
    this.queries = new Queries(this.statements, this.options.wallMs);
    this.lastEvent = Math.max(this.lastEvent, highest(database, 'events'));
    this.lastCommand = Math.max(this.lastCommand, highest(database, 'commands'));
    this.alarms.begin(database);
  }

  private fail(error: unknown, nowMs: number): void {
    const { path, onWarning } = this.options;
    const damage = damageOf(error);
    if (damage !== null) {
      try {
        this.file.close();
        this.open(damage);
        return;
      } catch (again) {
        // The old database is closed, so queries need a replacement.
        this.useFallback();
        error = again;
      }
    }
    const why = errorMessage(error);
    const text = `the history cannot be written: ${why}; make room at ${path} (it is tried again every 30 s)`;
    if (this.writeError === null) onWarning(text);
    this.writeError = text;
    this.failedAtMs = nowMs;
    this.rows.drop();
  }
}

function highest(database: OpenedFile['database'], table: 'events' | 'commands'): number {
  const { top } = database.prepare(`SELECT max(id) AS top FROM ${table}`).get() as {
    top: number | null;
  };
  return top ?? 0;
}

/**
 * The timeline mark for an election, a new leader or a minted token; null for other events. A
 * `leader` event counts only if it comes from the leader itself.
 */
function markOf({ event, from, atMs, pad, what }: HistoryEvent): HistoryMark | null {
  const epoch = Number.isSafeInteger(what.epoch) ? (what.epoch as number) : null;
  const mark = (kind: HistoryMark['what'], text: string): HistoryMark => ({
    atMs,
    what: kind,
    from,
    pad,
    epoch,
    text,
  });
  switch (event) {
    case 'election':
      return mark('election', `${from} calls an election`);
    case 'leader':
      return what.leader === from ? mark('leader', `${from} leads epoch ${epoch ?? '?'}`) : null;
    case 'mint': {
      const why = typeof what.reason === 'string' ? `: ${what.reason}` : '';
      return mark('mint', `${from} mints a token for ${pad ?? 'a pad'}${why}`);
    }
    default:
      return null;
  }
}

const INSERT_ALARM =
  'INSERT INTO alarms (at_ms, alarm, kind, severity, zone, member, pad, text, mend) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)';
const END_ALARM = 'UPDATE alarms SET until_ms = ? WHERE alarm = ? AND until_ms IS NULL';

/** Records one row per alarm, by comparing successive lists of active alarms. */
class AlarmRecorder {
  private readonly rows: RowQueue;
  private active: ReadonlySet<string> = new Set();

  constructor(rows: RowQueue) {
    this.rows = rows;
  }

  /** Closes alarms that a previous hub process left open, at the last time that process wrote. */
  begin(database: DatabaseSync): void {
    database.exec(
      `UPDATE alarms SET until_ms = max(at_ms, coalesce((SELECT max(at_ms) FROM figures), at_ms))
       WHERE until_ms IS NULL`,
    );
    this.active = new Set();
  }

  take(alarms: readonly AlarmView[], atMs: number): void {
    const now = new Set<string>();
    for (const alarm of alarms) {
      now.add(alarm.id);
      if (this.active.has(alarm.id)) continue;
      const { id, kind, severity, sinceMs, zone, member, pad, text, mend } = alarm;
      this.rows.add(INSERT_ALARM, sinceMs, id, kind, severity, zone, member, pad, text, mend);
    }
    for (const id of this.active) if (!now.has(id)) this.rows.add(END_ALARM, atMs, id);
    this.active = now;
  }
}

const SAMPLE_UNCHANGED_MS = 30_000;
const SAMPLE_CHANGED_MS = 10_000;
const MAX_SAMPLED_ROBOTS = 20_000;

/**
 * Throttles battery samples per robot: one every 30 s, or every 10 s if the percentage has changed.
 * Charts stay complete, and a robot that reports ten times a second costs no more than others.
 */
class SampleThrottle {
  private readonly last = new Map<string, { readonly atMs: number; readonly percent: number }>();

  /** Whether to write this sample. `percent` is an integer. */
  shouldRecord(robot: string, percent: number, atMs: number): boolean {
    const last = this.last.get(robot);
    if (!last && this.last.size >= MAX_SAMPLED_ROBOTS) return false;
    if (last) {
      const sinceMs = atMs - last.atMs;
      // A negative interval means that the clock was set back: start over.
      const soon = last.percent === percent ? SAMPLE_UNCHANGED_MS : SAMPLE_CHANGED_MS;
      if (sinceMs >= 0 && sinceMs < soon) return false;
    }
    this.last.set(robot, { atMs, percent });
    return true;
  }
}
