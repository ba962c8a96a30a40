/**
 * The monitor's history in an SQLite file, bounded by age and size and written in batches. If the disk
 * is full or the file breaks, the monitor continues without a history, warns, and retries.
 */

import type { DatabaseSync } from 'node:sqlite';
import { errorMessage } from '../../src/common/format.ts';
import { WINDOW_MS } from '../view/fold/figures.ts';
import type { Changes, Recollection, RecordedFold, StayRecord } from '../view/records.ts';
import type { AlarmView, FiguresView } from '../view/view.ts';
import type { HistoryCommand, HistoryEvent, HistoryFrame, HistoryMark } from '../view/wire.ts';
import { AlarmRecorder } from './alarms.ts';
import { HistoryClock } from './clock.ts';
import { MaintenanceRecorder } from './maintenance.ts';
import { MemberRecorder } from './members.ts';
import { damageOf, isDiskFull, openFallback, openFile, RESERVED_BYTES } from './open.ts';
import { Queries } from './queries.ts';
import { insertInto, RowQueue, Statements } from './rows.ts';
import { SampleRecorder } from './samples.ts';
import { TABLES, type Table } from './schema.ts';
import { StayRecorder } from './stays.ts';
import { expireStep, firstId, oldestMs, shrinkStep, usedBytes, vacuumStep } from './trim.ts';
import { WatchRecorder } from './watches.ts';

export interface HistoryOptions {
  /** `:memory:` keeps the history in memory only. */
  readonly path: string;
  /** The age limit for all rows. With null, only events and frames have one. */
  readonly keepMs: number | null;
  readonly maxBytes: number;
  readonly wallMs: () => number;
  /** Reveals steps of the wall clock. The default mistakes a suspended machine for such a step. */
  readonly monoMs?: () => number;
  /** The ids of the corridors. A stay in a corridor is not a charge. */
  readonly corridors?: ReadonlySet<string>;
  /** Receives warnings for the operator. */
  onWarning(text: string): void;
}

export interface HistoryStatus {
  readonly bytes: number;
  /** Where the history begins. Events and frames may begin later, but charges do not. */
  readonly sinceMs: number | null;
  /** Rows that were not written. */
  readonly lost: number;
  /** Why writing currently fails, or null. */
  readonly trouble: string | null;
}

/** Several flush intervals' worth of rows from 2,000 busy robots. */
const MAX_WAITING_ROWS = 20_000;
const TRY_AGAIN_MS = 30_000;
const SHORT_LIVED: readonly Table[] = ['events', 'frames'];
const SHORT_LIVED_MS = 7 * 86_400_000;
/** Trimming keeps the file below `maxBytes`. At this multiple of it, SQLite refuses to write. */
const HARD_LIMIT_FACTOR = 1.25;
const FULL_SHARE = 0.9;

const INSERTS = {
  events: insertInto('events', 'zone, member, event, pad, what'),
  frames: insertInto('frames', 'zone, member, kind, receiver, pad, bytes'),
  marks: insertInto('marks', 'zone, what, member, pad, epoch, text'),
  figures: insertInto('figures', 'wait_p50_ms, wait_p99_ms, frames_per_entry, radio_share'),
  commands: insertInto('commands', 'asked_by, verb, member, reason, outcome, error, argument'),
};

export class History {
  private readonly options: HistoryOptions;
  private readonly rows = new RowQueue(MAX_WAITING_ROWS);
  private readonly clock: HistoryClock;
  private readonly stays: StayRecorder;
  private readonly samples: SampleRecorder;
  private readonly watches: WatchRecorder;
  private readonly alarms: AlarmRecorder;
  private readonly members: MemberRecorder;
  private file!: DatabaseSync;
  private statements!: Statements;
  private writeError: string | null = null;
  private failedAtMs = 0;
  /** True while an empty in-memory database replaces a file that cannot be opened. */
  private isFallback = false;
  queries!: Queries;
  readonly maintenance: MaintenanceRecorder;

  /** Throws the system's error if the file cannot be opened, unless the disk is merely full. */
  constructor(options: HistoryOptions) {
    this.options = options;
    const { wallMs, monoMs = () => performance.now() } = options;
    this.clock = new HistoryClock(this.rows, wallMs, monoMs);
    this.maintenance = new MaintenanceRecorder(this.rows, this.clock);
    this.stays = new StayRecorder(this.rows, this.clock);
    this.samples = new SampleRecorder(this.rows, this.clock);
    this.watches = new WatchRecorder(this.rows, this.clock);
    this.alarms = new AlarmRecorder(this.rows, this.clock);
    this.members = new MemberRecorder(this.rows, this.clock);
    try {
      this.open();
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      this.useFallback();
      this.fail(error);
    }
  }

  /** Event ids are consecutive, also across restarts of the monitor. */
  event(event: Omit<HistoryEvent, 'id'>, zone: string | null): HistoryEvent {
    const { atMs, from, pad, what } = event;
    const id = this.insert('events', atMs, zone, from, event.event, pad, JSON.stringify(what));
    const numbered = { id, ...event };
    this.alarms.event(numbered, zone);
    const mark = markOf(numbered);
    if (mark) this.mark(mark, zone);
    return numbered;
  }

  frame({ atMs, zone, from, kind, to, pad, bytes }: HistoryFrame): void {
    this.insert('frames', atMs, zone, from, kind, to, pad, bytes);
  }

  mark({ atMs, what, from, pad, epoch, text }: HistoryMark, zone: string | null): void {
    this.insert('marks', atMs, zone, what, from, pad, epoch, text);
  }

  /** Takes a robot's live battery level. */
  battery(robot: string, percent: number, atMs: number): void {
    this.samples.take(robot, Math.round(percent), atMs);
  }

  /** What the fold needs to continue where the previous run ended. */
  recollection(): Recollection {
    const toMs = this.options.wallMs();
    const waits = this.queries.waits({ fromMs: toMs - WINDOW_MS, toMs });
    return { alarms: this.alarms.interrupted(), waits };
  }

  /**
   * Records the fold's `changes`, its stays and alarms, and whether the monitor is watching. Call at
   * least once a second, and whenever the broker connection changes.
   */
  record(fold: RecordedFold, changes: Changes | null, isConnected: boolean): void {
    const { watches } = this;
    const atMs = this.options.wallMs();
    const gapMs = watches.update(this.writeError ? 'disk' : isConnected ? null : 'broker');
    if (gapMs !== null) {
      this.members.interrupt(gapMs);
      this.alarms.spans.interrupt(gapMs);
    }
    const { stays, awaitedAlarms } = fold.records(atMs);
    this.updateStays(stays);
    if (gapMs !== null || watches.sinceMs === null) this.stays.interrupt();
    if (watches.sinceMs !== null) this.members.take(fold, changes, watches, atMs);
    // A row that begins or ends now would be dropped, and not be written later.
    if (this.writeError) return;
    // `robot-unheard` would appear after every start. In a gap, other alarms may have ended.
    const known = fold
      .allAlarms()
      .filter(({ code }) => (isConnected ? code !== 'robot-unheard' : code === 'broker-down'));
    this.updateAlarms(known, atMs, awaitedAlarms);
  }

  updateStays(stays: readonly StayRecord[]): void {
    try {
      for (const stay of stays) this.stays.take(stay, this.statements);
    } catch (error) {
      this.fail(error);
    }
  }

  /** Takes all active alarms. Starts and ends are found by comparing with the previous call. */
  updateAlarms(
    alarms: readonly AlarmView[],
    atMs: number,
    awaited: ReadonlySet<string> = new Set(),
  ): void {
    this.alarms.take(alarms, atMs, awaited, this.watches.hasCaughtUp);
  }

  figures({ waitP50Ms, waitP99Ms, framesPerEntry, radioShare }: FiguresView, atMs: number): void {
    this.insert('figures', atMs, waitP50Ms, waitP99Ms, framesPerEntry, JSON.stringify(radioShare));
  }

  /** Returns the command's number, with which its outcome is recorded later. */
  command({ atMs, by, verb, member, reason, outcome, error, argument }: HistoryCommand): number {
    if (verb === 'release') this.stays.revoke(member);
    const values = [by, verb, member, reason, outcome, error, argument ?? null];
    return this.insert('commands', atMs, ...values);
  }

  commandEnded(number: number, outcome: HistoryCommand['outcome'], error: string | null): void {
    this.rows.add(
      'UPDATE commands SET outcome = ?, error = ? WHERE id = ?',
      ...[outcome, error, number],
    );
  }

  /** Writes the queued rows. Call about every half second. Never throws. */
  flush(): void {
    const { clock, rows } = this;
    const nowMs = clock.read();
    this.samples.settle(nowMs);
    this.alarms.settle(nowMs);
    if (this.writeError !== null && nowMs - this.failedAtMs < TRY_AGAIN_MS) {
      rows.drop();
      return;
    }
    try {
      if (this.isFallback) this.open();
      const { statements } = this;
      if (!rows.isEmpty || clock.hasUnsavedPeriods) {
        rows.writeTo(statements, () => {
          this.watches.save(statements);
          clock.save(statements);
        });
        clock.saved();
      }
      clock.correctStep(statements);
      if (this.writeError !== null) this.options.onWarning('the history can be written again');
      this.writeError = null;
    } catch (error) {
      this.fail(error);
    }
  }

  /** Does one small step of deleting or correcting rows. True while more remain. Never throws. */
  trim(): boolean {
    const { statements, clock } = this;
    const { keepMs, maxBytes } = this.options;
    try {
      const expiry = clock.expiry(keepMs ?? SHORT_LIVED_MS);
      let more = false;
      for (const table of keepMs === null ? SHORT_LIVED : TABLES)
        more = expireStep(statements, table, expiry) || more;
      more = shrinkStep(statements, Math.max(0, maxBytes - RESERVED_BYTES)) || more;
      vacuumStep(this.file);
      return clock.correctStep(statements) || more;
    } catch (error) {
      this.fail(error);
      return false;
    }
  }

  status(): HistoryStatus {
    const { statements, writeError: trouble } = this;
    const { lost } = this.rows;
    try {
      const bytes = usedBytes(statements);
      // Once the size limit deletes charges, a few older commands must not suggest otherwise.
      const isFull = bytes > FULL_SHARE * (this.options.maxBytes - RESERVED_BYTES);
      const tables =
        isFull && (firstId(statements, 'stays') ?? 1) > 1 ? ['stays' as const] : TABLES;
      return { bytes, sinceMs: oldestMs(statements, this.floorMs(), tables), lost, trouble };
    } catch {
      return { bytes: 0, sinceMs: null, lost, trouble };
    }
  }

  close(): void {
    this.samples.settle(Number.POSITIVE_INFINITY);
    this.watches.stop();
    this.flush();
    this.file.close();
  }

  private insert(table: keyof typeof INSERTS, ...values: (string | number | null)[]): number {
    this.clock.read();
    return this.rows.insert(table, INSERTS[table], ...values);
  }

  /** Rows beyond the age limit are hidden immediately, but deleted only once their age is certain. */
  private floorMs(): number {
    const { keepMs, wallMs } = this.options;
    return keepMs === null ? Number.MIN_SAFE_INTEGER : wallMs() - keepMs;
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

  private use(database: DatabaseSync): void {
    this.file = database;
    this.statements = new Statements(database);
    const { statements, clock, stays, members, watches } = this;
    const { corridors = new Set() } = this.options;
    this.queries = new Queries(statements, {
      corridors,
      floorMs: () => this.floorMs(),
      ongoingSpells: (member) => members.spells.ongoing(member),
      ongoingActivity: (robot) => members.activities.spans.ongoing(robot),
      ongoing: (table = 'stays') => stays.ongoing(table),
      gaps: (span) => watches.gaps(statements, span),
    });
    this.rows.continueAfter(clock.begin(database));
    this.maintenance.begin(statements);
    this.alarms.begin(statements);
    members.begin(statements);
    watches.begin(statements);
    stays.begin();
  }

  private fail(error: unknown): void {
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
    const text = `cannot write the history: ${why}. Free up disk space for ${path}; retrying every 30 s`;
    if (this.writeError === null) onWarning(text);
    this.writeError = text;
    this.failedAtMs = this.clock.read();
    this.rows.drop();
  }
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
      return mark('election', `${from} starts an election`);
    case 'leader':
      return what.leader === from ? mark('leader', `${from} becomes the leader`) : null;
    case 'mint': {
      const why = typeof what.reason === 'string' ? `: ${what.reason}` : '';
      return mark('mint', `${from} issues a new token for ${pad ?? 'a pad'}${why}`);
    }
    default:
      return null;
  }
}
