/**
 * Records when the monitor was watching the swarm. The time between two watches is a gap.
 *
 * Gaps themselves are not stored, because their two ends may be on different clocks, and clock.ts
 * corrects a row only as a whole.
 */

import { CATCH_UP_MS } from '../view/records.ts';
import type { HistoryGap } from '../view/wire.ts';
import { RowWriter } from './clock.ts';
import type { Span, Statements } from './rows.ts';

/** A monitor that pauses for longer, such as on a sleeping laptop, loses its broker connection. */
const MAX_PAUSE_MS = 15_000;
/** Rows expire by their start, so a long watch is written as several. */
const MAX_ROW_MS = 3_600_000;
const MAX_GAPS = 1000;

const EXTEND = 'UPDATE watches SET until_ms = at_ms + ? WHERE id = ?';
/** Figures are written every ten seconds, also by releases that record no watches. */
const LAST_TIMES = `SELECT (SELECT until_ms FROM watches ORDER BY id DESC LIMIT 1) AS watchedMs,
  (SELECT at_ms FROM figures ORDER BY id DESC LIMIT 1) AS writtenMs`;
const GAPS = `SELECT min(fromMs, at_ms) AS fromMs, at_ms AS untilMs, gap AS cause FROM (
    SELECT id, at_ms, gap,
      (SELECT until_ms FROM watches WHERE id < next.id ORDER BY id DESC LIMIT 1) AS fromMs
    FROM watches AS next WHERE gap IS NOT NULL AND at_ms >= :fromMs)
  WHERE fromMs <= :toMs ORDER BY id DESC LIMIT ${MAX_GAPS}`;

/** Its times are in running time. */
interface Watch {
  readonly row: number;
  readonly period: number;
  readonly sinceMs: number;
  untilMs: number;
}

export class WatchRecorder extends RowWriter {
  private watch: Watch | null = null;
  /** That of the current gap, or else of the next. */
  private cause: HistoryGap['cause'] = 'monitor';
  /** The last row of a release that records no watches. */
  private unwatchedMs: number | null = null;
  /** When the last gap ended, in running time. Null during a gap. */
  sinceMs: number | null = null;

  /** Whether the view no longer rests on what was known before the last gap. */
  get hasCaughtUp(): boolean {
    return this.watch !== null && this.watch.untilMs - this.sinceMs! >= CATCH_UP_MS;
  }

  begin(statements: Statements): void {
    const last = statements.of(LAST_TIMES).get()!;
    const [watchedMs, writtenMs] = [Number(last.watchedMs), Number(last.writtenMs)];
    this.unwatchedMs = writtenMs > watchedMs + MAX_PAUSE_MS ? writtenMs : null;
    this.watch = null;
    this.sinceMs = null;
  }

  /**
   * Call at least once a second, with what keeps the monitor from recording. If a gap has begun since
   * the last call, returns its start in running time.
   */
  update(obstacle: 'broker' | 'disk' | null): number | null {
    const nowMs = this.clock.read();
    const { watch } = this;
    const hasPaused = watch !== null && nowMs - watch.untilMs > MAX_PAUSE_MS;
    const cause = hasPaused ? 'monitor' : obstacle;
    if (watch && !hasPaused) watch.untilMs = nowMs;
    const isFull =
      watch && (watch.period !== this.clock.period || nowMs - watch.sinceMs > MAX_ROW_MS);
    if (cause || isFull) this.stop();
    if (watch && cause) [this.cause, this.sinceMs] = [cause, null];
    if (this.watch === null && obstacle === null) this.start(nowMs);
    return watch && cause ? watch.untilMs : null;
  }

  /** Queues the end of the watch. */
  stop(): void {
    const { watch } = this;
    if (watch) this.rows.add(EXTEND, watch.untilMs - watch.sinceMs, watch.row);
    this.watch = null;
  }

  /** Call in the transaction that writes rows, so that after a crash the gap begins behind them. */
  save(statements: Statements): void {
    const { watch } = this;
    if (watch) statements.of(EXTEND).run(watch.untilMs - watch.sinceMs, watch.row);
  }

  /** The gaps that overlap the range, oldest first. */
  gaps(statements: Statements, span: Span): HistoryGap[] {
    const { fromMs, toMs } = span;
    const gaps = (statements.of(GAPS).all({ fromMs, toMs }) as unknown as HistoryGap[]).reverse();
    if (this.watch) return gaps;
    const lastMs =
      this.unwatchedMs ?? (statements.of(LAST_TIMES).get()!.watchedMs as number | null);
    if (lastMs === null || lastMs > toMs) return gaps;
    return [...gaps, { fromMs: lastMs, untilMs: null, cause: this.cause }];
  }

  private start(nowMs: number): void {
    const { rows, clock, unwatchedMs } = this;
    if (unwatchedMs !== null) rows.insertRow('watches', unwatchedMs, { until_ms: unwatchedMs });
    this.unwatchedMs = null;
    const atMs = clock.wallAt(nowMs);
    const gap = this.sinceMs === null ? this.cause : null;
    const row = rows.insertRow('watches', atMs, { until_ms: atMs, gap });
    this.watch = { row, period: clock.period, sinceMs: nowMs, untilMs: nowMs };
    this.sinceMs ??= nowMs;
  }
}
