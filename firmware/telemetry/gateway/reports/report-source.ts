/**
 * Produces a radio-only member's reports for the gateway, one piece per frame. A report is built
 * only when the radio has room, so it always has the latest state.
 *
 * A started state is finished, unless a more urgent one replaces it. Its first pieces are useless
 * without the rest, and a member whose state changes often would otherwise never complete one.
 */

import { type MemberIndex, memberId, type Roster } from '../../../../src/protocol/index.ts';
import { type Priority, REPORT_PIECE_BYTES } from '../../../../src/radio/transmit.ts';
import type { MemberStatus } from '../../../../src/roles/index.ts';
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
import type { LocalMember } from '../../open-telemetry.ts';
import { UNTRACKED_FIELDS, withoutCountdowns } from '../../state-changes.ts';
import { EventQueue, type ReportPriority } from './event-queue.ts';
import type { ReportTimes } from './times.ts';

interface ReportSourceOptions
  extends Pick<LocalMember, 'self' | 'timeline' | 'describe' | 'counts'> {
  readonly roster: Roster;
  readonly gateway: MemberIndex;
  /** The version of Roost, if known. */
  readonly version?: string | undefined;
  readonly times: ReportTimes;
  /** Encodes a piece as a frame. Returns null while the member may not send. */
  readonly seal: (report: Report) => Uint8Array | null;
  /** Asks the radio to call `next` when it has room. */
  readonly wake: () => void;
}

/** Report numbers wrap around. The gateway has forgotten the first ones by then. */
const NUMBERS = 2 ** 32;
/** The retry delay while the member may not send, such as before its boot number is on disk. */
const RETRY_MS = 100;
/** How often a state or an alarm is sent. Without carrier sense, about one frame in four is lost. */
const PASSES: Readonly<Record<ReportPriority, number>> = { alarm: 3, change: 2, routine: 1 };

export class ReportSource {
  private readonly options: ReportSourceOptions;
  private readonly codec: ReportCodec;
  private readonly events = new EventQueue();
  /** Only one state is on its way, so an older one never overtakes it. */
  private state: { readonly pieces: Pieces; readonly priority: ReportPriority } | null = null;
  /** The events or counts that are on their way. */
  private readonly others = new Map<ReportPriority, Pieces>();
  /** The headline that was sent last, and the present one unless it may have changed. */
  private headline: Headline | null = null;
  private latest: Headline | null = null;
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

  /** Call when the state may have changed. */
  changed(): void {
    this.changedSince = true;
    this.latest = null;
    if (this.isUp) this.planAt(this.options.timeline.nowMs);
  }

  /** Queues an event for the event topic. */
  note(record: TraceRecord): void {
    const { describe, timeline } = this.options;
    const isInState =
      record.event === 'alarm' && !!describe().alarms?.some(({ code }) => code === record.code);
    this.events.push({
      record: withoutOrdinaryReasons(record),
      sinceMs: timeline.nowMs,
      isInState,
    });
    this.changed();
  }

  /** While the radio's link is down no reports are built, because they would be lost. */
  setLink(up: boolean): void {
    this.isUp = up;
    if (!up) {
      // A partial report is useless after an outage, and the last state may have been lost.
      this.others.clear();
      this.state = this.shown = this.headline = null;
      this.versionAtMs = Number.NEGATIVE_INFINITY;
    }
    this.changed();
  }

  /** The next frame for the radio, or null when there is none now (TransmitQueue.setReports). */
  next(priority: Priority): Uint8Array | null {
    if (!this.isUp || priority === 'command') return null;
    const { seal, timeline } = this.options;
    const pieces = this.piecesFor(priority, timeline.nowMs);
    const frame = pieces && seal(pieces.next);
    if (frame) pieces.advance();
    // A state of another priority may have waited for this one.
    if (pieces) this.planAt(timeline.nowMs + (frame ? 0 : RETRY_MS));
    else if (priority === 'routine')
      this.planAt(Math.max(this.routineDueMs(), timeline.nowMs + RETRY_MS));
    return frame;
  }

  private piecesFor(priority: ReportPriority, nowMs: number): Pieces | null {
    // The monitor times waits and stays by their events, which must precede the state that follows.
    const leading = priority === 'change' && !this.sending ? this.otherFor(priority, nowMs) : null;
    return leading ?? this.stateFor(priority, nowMs) ?? this.otherFor(priority, nowMs);
  }

  private get sending(): ReportSource['state'] {
    return this.state?.pieces.isDone ? null : this.state;
  }

  private stateFor(priority: ReportPriority, nowMs: number): Pieces | null {
    const news = this.news();
    const isRoutine = news === null && !this.sending && this.stateDueMs() <= nowMs;
    if (priority === (isRoutine ? 'routine' : news)) this.beginState(priority, nowMs);
    return this.sending?.priority === priority ? this.sending.pieces : null;
  }

  /** The priority of a new state that should not wait for the routine one, if it may begin now. */
  private news(): ReportPriority | null {
    const { sending } = this;
    this.latest ??= headlineOf(this.options, this.options.describe());
    const news = newsOf(this.latest, this.headline);
    if (news === null || sending === null || PASSES[news] > PASSES[sending.priority]) return news;
    return news === sending.priority && sending.pieces.isRepeating ? news : null;
  }

  /** Begins nothing if the state is unchanged and was sent recently. */
  private beginState(priority: ReportPriority, nowMs: number): void {
    const { describe, times, roster, self } = this.options;
    this.changedSince = false;
    const state = withoutOrdinaryReasons(describe());
    const encode = (fields: Unchecked<MemberStatus>) =>
      this.encode('state', [packState(roster, self, fields)]);
    const requests = withoutCountdowns(state.requests);
    const bytes = encode({ ...withoutCountdown(state), ...UNTRACKED_FIELDS, requests });
    const isDue = priority !== 'routine' || nowMs >= this.shownAtMs + times.stateEveryMs;
    if (bytes && !isDue && this.shown && equalBytes(bytes, this.shown)) return;
    this.shown = bytes;
    this.shownAtMs = nowMs;
    this.headline = this.latest = headlineOf(this.options, state);
    const pieces = this.cut(encode({ ...state, ...this.takeVersion(nowMs) }), PASSES[priority]);
    this.state = { pieces, priority };
  }

  private otherFor(priority: ReportPriority, nowMs: number): Pieces | null {
    let pieces = this.others.get(priority);
    while (!pieces || pieces.isDone) {
      this.others.delete(priority);
      if (priority === 'routine' && this.countsDueMs() <= nowMs) pieces = this.cutCounts(nowMs);
      else if (this.events.of(priority).length > 0) pieces = this.cutEvents(priority, nowMs);
      else return null;
    }
    this.others.set(priority, pieces);
    return pieces;
  }

  /** The gateway remembers the version, so most states save its bytes. */
  private takeVersion(nowMs: number): { readonly ver?: string } {
    const { version, times } = this.options;
    if (version === undefined || nowMs < this.versionAtMs + times.stateEveryMs) return {};
    this.versionAtMs = nowMs;
    return { ver: version };
  }

  private cutCounts(nowMs: number): Pieces {
    this.countedAtMs = nowMs;
    const { sent, heard, dropped } = this.options.counts();
    // Dropped events are reported among the dropped frames.
    const { unsent } = this.events;
    const all = unsent > 0 ? { ...dropped, 'event-unsent': unsent } : dropped;
    return this.cut(this.encode('counts', [packCounts({ sent, heard, dropped: all })]), 1);
  }

  /** Packs as many events as fit one piece. A single event may take several pieces. */
  private cutEvents(priority: ReportPriority, nowMs: number): Pieces {
    const packed: PlainFields[] = [];
    let bytes: Uint8Array | null = null;
    for (const { record, sinceMs } of this.events.of(priority).slice(0, MAX_EVENTS)) {
      const more = this.encode('events', [...packed, packEvent(record, nowMs - sinceMs)]);
      if (packed.length > 0 && (more === null || more.length > REPORT_PIECE_BYTES)) break;
      packed.push(packEvent(record, nowMs - sinceMs));
      bytes = more;
    }
    this.events.take(priority, packed.length);
    // A state makes up for any other event.
    const pieces = this.cut(bytes, priority === 'alarm' ? PASSES.alarm : 1);
    if (pieces.isDone) this.events.unsent += packed.length;
    return pieces;
  }

  private encode(what: ReportKind, fields: readonly PlainFields[]): Uint8Array | null {
    return this.codec.encode({ what, gateway: this.options.gateway, fields });
  }

  private cut(bytes: Uint8Array | null, passes: number): Pieces {
    const { number } = this;
    this.number = (number + 1) % NUMBERS;
    return new Pieces(number, bytes, passes);
  }

  private stateDueMs(): number {
    const { reportEveryMs, stateEveryMs } = this.options.times;
    return this.shownAtMs + (this.changedSince ? reportEveryMs : stateEveryMs);
  }

  private countsDueMs(): number {
    return this.countedAtMs + this.options.times.countsEveryMs;
  }

  private routineDueMs(): number {
    return Math.min(
      this.sending ? Number.POSITIVE_INFINITY : this.stateDueMs(),
      this.countsDueMs(),
    );
  }

  /** Wakes the radio if a report is due, or else plans to look again. */
  private review(): void {
    const { timeline, wake } = this.options;
    const isWaiting = this.sending || this.others.size > 0 || !this.events.isEmpty;
    const dueMs = this.routineDueMs();
    if (isWaiting || dueMs <= timeline.nowMs || this.news()) wake();
    else this.planAt(dueMs);
  }

  /**
   * Never wakes the radio synchronously: the caller is in the middle of a change, and simultaneous
   * changes belong in one report. Only a wake-up earlier than all scheduled ones is added, because
   * each wake-up schedules the later ones again.
   */
  private planAt(atMs: number): void {
    const { planned } = this;
    const { timeline } = this.options;
    const soonestMs = Math.max(atMs, timeline.nowMs);
    if (soonestMs >= (planned.at(-1) ?? Number.POSITIVE_INFINITY)) return;
    planned.push(soonestMs);
    timeline.at(soonestMs, () => {
      planned.splice(planned.indexOf(soonestMs), 1);
      if (this.isUp) this.review();
    });
  }
}

/** What an owner sees of a member at a glance. */
interface Headline {
  /** By code, because a text may contain a live reading. */
  readonly alarms: readonly string[];
  readonly rest: string;
}

function headlineOf({ roster, self }: ReportSourceOptions, state: MemberStatus): Headline {
  const id = memberId(roster, self);
  const { phase, place, held, disabled, parkedBy, standby } = state;
  const { leader, fault, alarms = [], pads } = state;
  const requests = state.requests?.map(({ transaction, status }) => [transaction, status]);
  const activity = [phase, place, held, disabled, parkedBy, standby, state.available, requests];
  const isInCharge = (pad: string): boolean => pad === id || leader === id;
  const services = pads.map(({ pad, service }) => isInCharge(pad) && service);
  return {
    alarms: [...(fault ? ['fault'] : []), ...alarms.map(({ code, pad }) => `${code} ${pad}`)],
    rest: JSON.stringify([...activity, leader === id, services]),
  };
}

/** How urgent a state is. `sent` is null before the first. Null if only details can differ. */
function newsOf(now: Headline, sent: Headline | null): ReportPriority | null {
  if (now.alarms.some((alarm) => !sent?.alarms.includes(alarm))) return 'alarm';
  return now.rest === sent?.rest && now.alarms.length === sent.alarms.length ? null : 'change';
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

/** One report on its way. Nothing confirms a report, so an urgent one is sent several times. */
class Pieces {
  private readonly number: number;
  private readonly bytes: Uint8Array;
  private readonly parts: number;
  private readonly total: number;
  private sent = 0;

  /** Every pass has the same number, so the gateway can combine their pieces. */
  constructor(number: number, bytes: Uint8Array | null, passes: number) {
    const parts = Math.ceil((bytes?.length ?? 0) / REPORT_PIECE_BYTES);
    this.number = number;
    this.bytes = bytes ?? new Uint8Array();
    this.parts = parts;
    this.total = parts > MAX_PARTS ? 0 : passes * parts;
  }

  /** True from the start for a report that is too large. */
  get isDone(): boolean {
    return this.sent >= this.total;
  }

  get isRepeating(): boolean {
    return this.sent >= this.parts;
  }

  get next(): Report {
    const { number, parts } = this;
    const part = this.sent % parts;
    const bytes = this.bytes.slice(part * REPORT_PIECE_BYTES, (part + 1) * REPORT_PIECE_BYTES);
    return { kind: 'report', number, part, parts, bytes };
  }

  advance(): void {
    this.sent += 1;
  }
}
