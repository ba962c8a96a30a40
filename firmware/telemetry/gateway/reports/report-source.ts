/**
 * Produces a radio-only member's reports for the gateway, one piece per frame. A report is built
 * only when the radio has room, so it always has the latest state.
 *
 * A started report is always finished. Its first pieces are useless without the rest, and a member
 * whose state changes often would otherwise never complete one.
 */

import type { MemberIndex, Roster } from '../../../../src/protocol/index.ts';
import type { Timeline } from '../../../../src/radio/timeline.ts';
import { REPORT_PIECE_BYTES } from '../../../../src/radio/transmit.ts';
import type { MemberStatus } from '../../../../src/roles/index.ts';
import type { FrameCounts } from '../../../../src/runtime/frame-counts.ts';
import { noteOf, REASON_KEYS } from '../../../../src/runtime/logbook-text.ts';
import { readWait } from '../../../../src/runtime/reason-text.ts';
import type { Unchecked } from '../../../../src/runtime/received.ts';
import type { TraceRecord } from '../../../../src/runtime/trace.ts';
import { equalBytes } from '../../../../src/wire/bytes.ts';
import {
  MAX_EVENTS,
  type PlainFields,
  ReportCodec,
  type ReportKind,
} from '../../../../src/wire/report.ts';
import { packCounts, packEvent, packState } from '../../../../src/wire/report-fields.ts';
import { MAX_PARTS, type Report } from '../../../../src/wire/service-frames.ts';
import { UNTRACKED_FIELDS } from '../../state-changes.ts';
import { EventQueue } from './event-queue.ts';
import type { ReportTimes } from './times.ts';

interface ReportSourceOptions {
  readonly roster: Roster;
  readonly self: MemberIndex;
  readonly gateway: MemberIndex;
  /** The version of Roost, if known. */
  readonly version?: string | undefined;
  readonly times: ReportTimes;
  readonly timeline: Timeline;
  /** Returns the current state (`Role.describe`). */
  readonly describe: () => MemberStatus;
  readonly counts: () => FrameCounts;
  /** Encodes a piece as a frame. Returns null while the member may not send. */
  readonly seal: (report: Report) => Uint8Array | null;
  /** Asks the radio to call `next` when it has room. */
  readonly wake: () => void;
}

/** Report numbers wrap around. The gateway has forgotten the first ones by then. */
const NUMBERS = 2 ** 32;
/** The retry delay while the member may not send, such as before its boot number is on disk. */
const RETRY_MS = 100;

export class ReportSource {
  private readonly options: ReportSourceOptions;
  private readonly codec: ReportCodec;
  private readonly events = new EventQueue();
  /** The unsent pieces of the current report. */
  private pieces: Report[] = [];
  private number = 0;
  /** The state that was sent last, without its countdown. */
  private shown: Uint8Array | null = null;
  private shownAtMs = Number.NEGATIVE_INFINITY;
  private versionAtMs = Number.NEGATIVE_INFINITY;
  private countedAtMs: number;
  private changedSince = true;
  private isUp = false;
  /** Scheduled wake-ups of the radio, soonest last. */
  private readonly planned: number[] = [];

  constructor(options: ReportSourceOptions) {
    this.options = options;
    this.codec = new ReportCodec(options.roster);
    this.countedAtMs = options.timeline.nowMs;
  }

  /** Events that were dropped. They are reported among the dropped frames as `event-unsent`. */
  get unsent(): number {
    return this.events.unsent;
  }

  /** Call when the state may have changed. */
  changed(): void {
    this.changedSince = true;
    this.plan();
  }

  /** Queues an event for the event topic. */
  note(record: TraceRecord): void {
    this.events.push({
      record: withoutOrdinaryReasons(record),
      sinceMs: this.options.timeline.nowMs,
    });
    this.plan();
  }

  /** While the radio's link is down no reports are built, because they would be lost. */
  setLink(up: boolean): void {
    this.isUp = up;
    if (!up) {
      // A partial report is useless after an outage, and the last state may have been lost.
      this.pieces = [];
      this.shown = null;
      this.versionAtMs = Number.NEGATIVE_INFINITY;
      this.changedSince = true;
    }
    this.plan();
  }

  /** The next frame for the radio, or null when there is none now (TransmitQueue.setReports). */
  next(): Uint8Array | null {
    if (!this.isUp) return null;
    if (this.pieces.length === 0) this.begin();
    const [piece] = this.pieces;
    if (piece === undefined) {
      this.plan();
      return null;
    }
    const frame = this.options.seal(piece);
    if (frame) this.pieces.shift();
    else this.planAt(this.options.timeline.nowMs + RETRY_MS);
    return frame;
  }

  /** Starts the next report, if one is due. */
  private begin(): void {
    const { nowMs } = this.options.timeline;
    if (this.events.isUrgent) this.beginEvents(nowMs);
    else if (this.stateDueMs() <= nowMs && this.beginState(nowMs)) return;
    else if (this.countsDueMs() <= nowMs) this.beginCounts(nowMs);
    else if (this.events.first) this.beginEvents(nowMs);
  }

  /** Returns false if the state is unchanged and was sent recently. */
  private beginState(nowMs: number): boolean {
    const { describe, times, roster, self } = this.options;
    this.changedSince = false;
    const state = withoutOrdinaryReasons(describe());
    const encode = (fields: Unchecked<MemberStatus>) =>
      this.encode('state', [packState(roster, self, fields)]);
    const bytes = encode({ ...withoutCountdown(state), ...UNTRACKED_FIELDS });
    const isDue = nowMs >= this.shownAtMs + times.stateEveryMs;
    if (bytes && !isDue && this.shown && equalBytes(bytes, this.shown)) return false;
    this.shown = bytes;
    this.shownAtMs = nowMs;
    this.cut(encode({ ...state, ...this.takeVersion(nowMs) }));
    return true;
  }

  /** The gateway remembers the version, so most states save its bytes. */
  private takeVersion(nowMs: number): { readonly ver?: string } {
    const { version, times } = this.options;
    if (version === undefined || nowMs < this.versionAtMs + times.stateEveryMs) return {};
    this.versionAtMs = nowMs;
    return { ver: version };
  }

  private beginCounts(nowMs: number): void {
    this.countedAtMs = nowMs;
    const { sent, heard, dropped } = this.options.counts();
    const { unsent } = this;
    const all = unsent > 0 ? { ...dropped, 'event-unsent': unsent } : dropped;
    this.cut(this.encode('counts', [packCounts({ sent, heard, dropped: all })]));
  }

  /** Packs as many events as fit one piece. A single event may take several pieces. */
  private beginEvents(nowMs: number): void {
    const packed: PlainFields[] = [];
    let bytes: Uint8Array | null = null;
    for (const { record, sinceMs } of this.events.all.slice(0, MAX_EVENTS)) {
      const more = this.encode('events', [...packed, packEvent(record, nowMs - sinceMs)]);
      if (packed.length > 0 && (more === null || more.length > REPORT_PIECE_BYTES)) break;
      packed.push(packEvent(record, nowMs - sinceMs));
      bytes = more;
    }
    this.events.take(packed.length);
    if (!this.cut(bytes)) this.events.unsent += packed.length;
  }

  private encode(what: ReportKind, fields: readonly PlainFields[]): Uint8Array | null {
    return this.codec.encode({ what, gateway: this.options.gateway, fields });
  }

  /** Splits a report into pieces. Returns false if it is too large. */
  private cut(bytes: Uint8Array | null): boolean {
    if (bytes === null) return false;
    const parts = Math.ceil(bytes.length / REPORT_PIECE_BYTES);
    if (parts > MAX_PARTS) return false;
    const { number } = this;
    this.number = (number + 1) % NUMBERS;
    this.pieces = Array.from({ length: parts }, (_, part) => {
      const from = part * REPORT_PIECE_BYTES;
      const piece = bytes.slice(from, from + REPORT_PIECE_BYTES);
      return { kind: 'report', number, part, parts, bytes: piece };
    });
    return true;
  }

  private stateDueMs(): number {
    const { reportEveryMs, stateEveryMs } = this.options.times;
    return this.shownAtMs + (this.changedSince ? reportEveryMs : stateEveryMs);
  }

  private countsDueMs(): number {
    return this.countedAtMs + this.options.times.countsEveryMs;
  }

  /** Schedules a wake-up of the radio for when the next report is due. */
  private plan(): void {
    if (!this.isUp) return;
    const { nowMs } = this.options.timeline;
    const isWaiting = this.pieces.length > 0 || this.events.first !== undefined;
    this.planAt(isWaiting ? nowMs : Math.min(this.stateDueMs(), this.countsDueMs()));
  }

  /**
   * Never wakes the radio synchronously: the caller is in the middle of a change, and simultaneous
   * changes belong in one report. Only a wake-up earlier than all scheduled ones is added, because
   * each wake-up schedules the later ones again.
   */
  private planAt(atMs: number): void {
    const { planned } = this;
    const { timeline, wake } = this.options;
    const soonestMs = Math.max(atMs, timeline.nowMs);
    if (soonestMs >= (planned.at(-1) ?? Number.POSITIVE_INFINITY)) return;
    planned.push(soonestMs);
    timeline.at(soonestMs, () => {
      planned.splice(planned.indexOf(soonestMs), 1);
      if (this.isUp) wake();
    });
  }
}

/** Reasons travel as text, so only those that the logbook shows are worth air time. */
function withoutOrdinaryReasons<Fields extends object>(fields: Fields): Fields {
  return Object.fromEntries(
    Object.entries(fields).filter(([key, value]) =>
      REASON_KEYS.every((known) => known !== key || noteOf(known, value)),
    ),
  ) as Fields;
}

/** A second less to wait is not worth air time: the monitor counts down by itself. */
function withoutCountdown(state: MemberStatus): Unchecked<MemberStatus> {
  const wait = readWait(state.waiting);
  return wait ? { ...state, waiting: { ...wait, secondsLeft: undefined } } : state;
}
