/**
 * Decides when a member may transmit on a slow shared channel: one frame at a time, room for its
 * answer, protocol before telemetry, and no stale frames.
 *
 * A module sends buffered frames in its own time, so a TOKEN could wait a second behind telemetry.
 * The module therefore gets the next frame only after the previous one has left the air.
 * Coordination frames wait in a short queue and are dropped when stale, since the protocol has
 * repeated them by then. Reports and commands are not queued. Their source is polled for one frame
 * when the channel has room (report-pace.ts), so it can update its data until then.
 */
import type { MessageKind } from '../protocol/index.ts';
import { DutyBudget } from './duty-budget.ts';
import {
  busyMs,
  endToEndMs,
  frameAirMs,
  longestBusyMs,
  type SharedProfile,
  USUAL_FRAME_BYTES,
} from './profile.ts';
import { PRIORITIES, ReportPace, type ReportPoll } from './report-pace.ts';
import type { Timeline } from './timeline.ts';

export {
  lawfulShareOf,
  type Priority,
  REPORT_FRAME_BYTES,
  REPORT_PIECE_BYTES,
  type ReportPoll,
  reportShareOf,
} from './report-pace.ts';

/** Maximum queued coordination frames. A member sends one or two at a time, so more are repeats. */
const QUEUE_FRAMES = 8;

/** Durations in frame times. */
const FRAMES = {
  /** From the end of a frame until its answer has arrived, including a write to disk. */
  answer: 1.5,
  /** The longest random wait of a repeated call, or after an unanswered frame, so that two retries part. */
  retry: 2,
  /** A frame is stale by then: it has missed its turn behind three others, and has been sent again. */
  stale: 10,
  /** The air time that reports and commands leave in the budget, for a hand-over. */
  reserve: 8,
} as const;

/** What the queue knows about a coordination frame, whose bytes are packed for the module. */
interface Occasion {
  readonly kind?: string | null;
  /** The other members keep the channel free for the frame now. */
  readonly hasSlot?: boolean | undefined;
}

/** Several members may send these after the same event, and would then repeat them in step. */
const CALLS: ReadonlySet<unknown> = new Set<MessageKind>(['hello', 'request', 'claim', 'stuck']);

/**
 * Why a frame was not sent. `stale`: it waited too long. `too-long`: it exceeds the radio's MTU.
 */
export type UnsentReason = 'stale' | 'queue-full' | 'duty-cycle' | 'too-long';

/** How the queue learns that the module has sent a frame. */
export type Completion = 'computed' | 'signalled';

export interface TransmitOptions {
  readonly profile: SharedProfile;
  readonly timeline: Timeline;
  /**
   * `computed`: a frame is over when its UART and air times have passed.
   *
   * `signalled`: a frame is over when `finished()` is called (AUX pin, +OK, TX status), but not
   * before the computed time. A timeout (occupancy.ts) keeps a lost signal from silencing the
   * member.
   */
  readonly completion: Completion;
  /** Hands one frame to the module now. Must not throw. */
  readonly put: (frame: Uint8Array) => void;
  /** Called for a frame that will not be sent. Must not resend it. */
  readonly onUnsent: (frame: Uint8Array, reason: UnsentReason) => void;
  /** This member's share of the channel for reports, from 0 to 1; see `reportShareOf`. */
  readonly reportShare?: number;
  /** A random source in [0, 1). Without it, every random wait is zero. */
  readonly fraction?: () => number;
  /**
   * How long to stay silent after hearing or sending a frame of `bytes`, so that a repeater can
   * resend it. Defaults to no hold-off.
   */
  readonly holdOffMs?: (bytes: number) => number;
}

export class TransmitQueue {
  private readonly options: TransmitOptions;
  private readonly budget: DutyBudget | null;
  private readonly pace: ReportPace;
  private readonly fraction: () => number;
  private readonly frameMs: number;
  private readonly waiting: { readonly frame: Uint8Array; readonly sinceMs: number }[] = [];
  private nextReport: ReportPoll | null = null;
  /** The frame that the module has not yet signalled as sent. */
  private inFlight: { readonly bytes: number; readonly earliestMs: number } | null = null;
  /** Until these times the module is busy, or the channel is reserved for a repeater. */
  private freeMs = Number.NEGATIVE_INFINITY;
  private heldOffMs = Number.NEGATIVE_INFINITY;
  /** The next coordination frame's random wait, after the room for an answer. Null for neither. */
  private backOffMs: number | null = null;
  /** Another member has sent the last frame, so a new frame may be its answer. */
  private mayAnswer = false;
  private lastKind: string | null = null;
  /** Scheduled wake-ups, the earliest last. Only a time earlier than all others is added. */
  private readonly planned: number[] = [];
  private isPumping = false;

  constructor(options: TransmitOptions) {
    const { profile, timeline, reportShare: share, fraction = () => 0 } = options;
    this.options = options;
    this.fraction = fraction;
    const frameMs = endToEndMs(profile, USUAL_FRAME_BYTES) + this.holdOffAfter(USUAL_FRAME_BYTES);
    this.frameMs = frameMs;
    // A listen-before-talk module may still buffer frames that we count as sent.
    const lagMs = (profile.queueFrames + 1) * longestBusyMs(profile, profile.mtuBytes);
    const reserveMs = FRAMES.reserve * frameAirMs(profile, USUAL_FRAME_BYTES);
    const rule = profile.dutyCycle;
    this.budget = rule && new DutyBudget({ rule, lagMs, reserveMs, nowMs: timeline.nowMs });
    const [budget, answerMs] = [this.budget, FRAMES.answer * frameMs];
    this.pace = new ReportPace({ profile, budget, share, frameMs, answerMs, fraction });
  }

  /** The number of queued coordination frames. */
  get unsent(): number {
    return this.waiting.length;
  }

  /**
   * Queues a coordination frame, which is sent when the module is free or else dropped. Copies the
   * bytes.
   */
  send(frame: Uint8Array, { kind = null, hasSlot }: Occasion = {}): void {
    const { profile, timeline, onUnsent } = this.options;
    if (frame.length > profile.mtuBytes) {
      onUnsent(frame, 'too-long');
      return;
    }
    // Only a new frame can be an answer. One that is already waiting would collide with it.
    if (hasSlot || this.mayAnswer) this.backOffMs = null;
    const { backOffMs, frameMs, fraction } = this;
    const isRepeatedCall = !hasSlot && kind === this.lastKind && CALLS.has(kind);
    this.lastKind = kind;
    const delayMs = isRepeatedCall && backOffMs === null ? FRAMES.retry * frameMs * fraction() : 0;
    this.waiting.push({ frame: frame.slice(), sinceMs: timeline.nowMs + delayMs });
    // Drop the oldest frame: the newest has the current state.
    if (this.waiting.length > QUEUE_FRAMES) onUnsent(this.waiting.shift()!.frame, 'queue-full');
    this.pump();
  }

  /**
   * Sets the source of reports and commands, which is polled for one frame at a time when the channel
   * has room. After it returns null for a priority, it is not polled for that again until `wake`.
   */
  setReports(next: ReportPoll | null): void {
    this.nextReport = next;
    this.wake();
  }

  /**
   * Signals that a report may be ready. Do not call while the link is down: reports would be lost.
   */
  wake(): void {
    if (this.nextReport === null) return;
    this.pace.wake(Math.max(this.options.timeline.nowMs, this.inFlight?.earliestMs ?? 0));
    this.pump();
  }

  /** Called when the module signals that the frame in flight has been sent. */
  finished(): void {
    const { completion, timeline } = this.options;
    const { inFlight } = this;
    if (completion === 'computed' || inFlight === null) return;
    // An early signal belongs to another frame, or only means that the module accepted this one.
    const overMs = Math.max(timeline.nowMs, inFlight.earliestMs);
    this.inFlight = null;
    this.freeMs = overMs + this.holdOffAfter(inFlight.bytes);
    this.pace.giveWay(this.freeMs);
    this.pump();
  }

  /** Before the radio closes: sends the next frame without its random wait, if the module is free. */
  flush(): void {
    const next = this.waiting.shift();
    if (next && this.options.timeline.nowMs >= this.freeMs) this.launch(next.frame);
  }

  /** Another member's frame of `bytes` has arrived. It may be the awaited answer, or need one. */
  heard(bytes: number): void {
    const { nowMs } = this.options.timeline;
    this.heldOffMs = Math.max(this.heldOffMs, nowMs + this.holdOffAfter(bytes));
    this.pace.giveWay(this.heldOffMs);
    this.mayAnswer = true;
  }

  /**
   * Drops all queued frames because the link is down, and polls for no report until `wake`. The
   * module may still be sending its current frame, and spent air time stays spent.
   */
  clear(): void {
    this.waiting.length = 0;
    for (const priority of PRIORITIES) this.pace.rest(priority);
    this.heldOffMs = Number.NEGATIVE_INFINITY;
    this.backOffMs = null;
    if (this.inFlight !== null) this.freeMs = this.inFlight.earliestMs;
    this.inFlight = null;
  }

  /** Sends whatever may be sent now, and schedules a wake-up for the rest. */
  private pump(): void {
    if (this.isPumping) return; // re-entered from a callback: the running loop continues
    this.isPumping = true;
    try {
      while (this.isDue(Math.max(this.freeMs, this.heldOffMs))) {
        if (!(this.waiting.length > 0 ? this.sendCoordination() : this.sendReport())) break;
      }
    } finally {
      this.isPumping = false;
    }
  }

  private isDue(atMs: number): boolean {
    if (this.options.timeline.nowMs >= atMs) return true;
    this.scheduleWake(atMs);
    return false;
  }

  /** Returns false if the first frame has to wait. */
  private sendCoordination(): boolean {
    const { onUnsent, timeline } = this.options;
    const { backOffMs, frameMs } = this;
    const { frame, sinceMs } = this.waiting[0]!;
    const isStale = timeline.nowMs - sinceMs > FRAMES.stale * frameMs;
    const answeredMs = Math.max(this.freeMs, this.heldOffMs) + FRAMES.answer * frameMs;
    const dueMs = backOffMs === null ? sinceMs : Math.max(answeredMs, sinceMs) + backOffMs;
    if (!isStale && !this.isDue(dueMs)) return false;
    this.waiting.shift();
    if (isStale) onUnsent(frame, 'stale');
    else if (this.launch(frame)) this.backOffMs = FRAMES.retry * frameMs * this.fraction();
    return true;
  }

  /** Returns false if no priority is due. */
  private sendReport(): boolean {
    const { onUnsent, profile, timeline } = this.options;
    const { nextReport, pace } = this;
    const { nowMs } = timeline;
    const priority = nextReport && PRIORITIES.find((one) => this.isDue(pace.readyMs(one, nowMs)));
    if (!priority) return false;
    // Before the poll, because the source may call `wake`.
    pace.rest(priority);
    const report = nextReport(priority);
    if (report === null) return true;
    pace.taken(priority, nowMs, report.length);
    if (report.length > profile.mtuBytes) onUnsent(report, 'too-long');
    else if (this.launch(report))
      // A command has an answer too.
      this.backOffMs = priority === 'command' ? 0 : null;
    return true;
  }

  /** Hands a frame to the module. Returns false if the air time budget does not cover it. */
  private launch(frame: Uint8Array): boolean {
    const { completion, onUnsent, profile, put, timeline } = this.options;
    const { nowMs } = timeline;
    const bytes = frame.length;
    if (this.budget?.spend(nowMs, frameAirMs(profile, bytes)) === false) {
      onUnsent(frame, 'duty-cycle');
      return false;
    }
    const earliestMs = nowMs + busyMs(profile, bytes);
    const overMs = completion === 'computed' ? earliestMs : nowMs + longestBusyMs(profile, bytes);
    this.inFlight = { bytes, earliestMs };
    this.freeMs = overMs + this.holdOffAfter(bytes);
    this.mayAnswer = false;
    this.pace.giveWay(earliestMs);
    put(frame);
    return true;
  }

  private holdOffAfter(bytes: number): number {
    return this.options.holdOffMs?.(bytes) ?? 0;
  }

  private scheduleWake(atMs: number): void {
    const { planned } = this;
    const soonestMs = planned.at(-1);
    if (!Number.isFinite(atMs) || (soonestMs !== undefined && soonestMs <= atMs)) return;
    planned.push(atMs);
    this.options.timeline.at(atMs, () => {
      planned.splice(planned.indexOf(atMs), 1);
      this.pump();
    });
  }
}
