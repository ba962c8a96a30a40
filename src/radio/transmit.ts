/**
 * The transmit queue for a slow shared channel: one frame at a time, protocol before telemetry, and
 * no stale frames.
 *
 * A module sends buffered frames in its own time, so a TOKEN could wait a second behind telemetry.
 * The module therefore gets the next frame only after the previous one has left the air.
 * Coordination frames wait in a short queue and are dropped when stale, since the protocol has
 * repeated them by then. Reports are not queued. Their source is polled for one piece when the
 * channel has room, so it can update its data until then.
 */
import { DutyBudget, type FrameClass } from './duty-budget.ts';
import { busyMs, endToEndMs, frameAirMs, longestBusyMs, type SharedProfile } from './profile.ts';
import { ReportPace } from './report-pace.ts';
import type { Timeline } from './timeline.ts';

export { REPORT_FRAME_BYTES, REPORT_PIECE_BYTES, reportShareOf } from './report-pace.ts';

/** Maximum queued coordination frames. A member sends one or two at a time, so more are repeats. */
const QUEUE_FRAMES = 8;

/**
 * A frame is stale after waiting this many frame times. That is about the first retry interval of
 * the timing profiles (timing.ts), so the protocol has sent it again.
 */
const STALE_FRAME_TIMES = 5;

/** The frame size by which the timing profiles define a frame time (timing.ts). */
const USUAL_FRAME_BYTES = 40;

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
  /** A random source in [0, 1) for jitter, so that two members' reports do not keep colliding. */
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
  private readonly staleMs: number;
  private readonly waiting: { readonly frame: Uint8Array; readonly sinceMs: number }[] = [];
  private nextReport: (() => Uint8Array | null) | null = null;
  /** The source may have a report: it has not returned null since the last `wake`. */
  private mayReport = false;
  /** The frame that the module has not yet signalled as sent. */
  private inFlight: { readonly bytes: number; readonly earliestMs: number } | null = null;
  /** Until these times the module is busy, or the channel is reserved for a repeater. */
  private freeMs = Number.NEGATIVE_INFINITY;
  private heldOffMs = Number.NEGATIVE_INFINITY;
  /** Scheduled wake-ups, the earliest last. Only a time earlier than all others is added. */
  private readonly planned: number[] = [];
  private isPumping = false;

  constructor(options: TransmitOptions) {
    const { profile, timeline } = options;
    this.options = options;
    const frameMs = endToEndMs(profile, USUAL_FRAME_BYTES) + this.holdOffAfter(USUAL_FRAME_BYTES);
    this.staleMs = STALE_FRAME_TIMES * frameMs;
    // A listen-before-talk module may still buffer frames that we count as sent.
    const lagMs = (profile.queueFrames + 1) * longestBusyMs(profile, profile.mtuBytes);
    const rule = profile.dutyCycle;
    this.budget = rule && new DutyBudget({ rule, lagMs, nowMs: timeline.nowMs });
    const { budget } = this;
    const { reportShare: share, fraction } = options;
    this.pace = new ReportPace({ profile, budget, share, fraction });
  }

  /** The number of queued coordination frames. */
  get unsent(): number {
    return this.waiting.length;
  }

  /**
   * Queues a coordination frame, which is sent when the module is free or else dropped. Copies the
   * bytes.
   */
  send(frame: Uint8Array): void {
    const { profile, timeline, onUnsent } = this.options;
    if (frame.length > profile.mtuBytes) {
      onUnsent(frame, 'too-long');
      return;
    }
    this.waiting.push({ frame: frame.slice(), sinceMs: timeline.nowMs });
    // Drop the oldest frame: the newest has the current state.
    if (this.waiting.length > QUEUE_FRAMES) onUnsent(this.waiting.shift()!.frame, 'queue-full');
    this.pump();
  }

  /**
   * Sets the source of reports, which is polled for one frame at a time when the channel has room.
   * After it returns null, it is not polled again until `wake`.
   */
  setReports(next: (() => Uint8Array | null) | null): void {
    this.nextReport = next;
    this.wake();
  }

  /**
   * Signals that a report may be ready. Do not call while the link is down: reports would be lost.
   */
  wake(): void {
    this.mayReport = true;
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
    this.pump();
  }

  /** Starts the hold-off for a received frame of `bytes`. */
  heard(bytes: number): void {
    this.heldOffMs = Math.max(
      this.heldOffMs,
      this.options.timeline.nowMs + this.holdOffAfter(bytes),
    );
  }

  /**
   * Drops all queued frames because the link is down, and polls for no report until `wake`. The
   * module may still be sending its current frame, and spent air time stays spent.
   */
  clear(): void {
    this.waiting.length = 0;
    this.mayReport = false;
    this.heldOffMs = Number.NEGATIVE_INFINITY;
    if (this.inFlight !== null) this.freeMs = this.inFlight.earliestMs;
    this.inFlight = null;
  }

  /** Sends whatever may be sent now, and schedules a wake-up for the rest. */
  private pump(): void {
    if (this.isPumping) return; // re-entered from a callback: the running loop continues
    this.isPumping = true;
    try {
      while (this.isFree()) {
        if (!this.sendCoordination() && !this.sendReport()) break;
      }
    } finally {
      this.isPumping = false;
    }
  }

  private isFree(): boolean {
    const freeMs = Math.max(this.freeMs, this.heldOffMs);
    if (this.options.timeline.nowMs >= freeMs) return true;
    this.scheduleWake(freeMs);
    return false;
  }

  private sendCoordination(): boolean {
    const { onUnsent, timeline } = this.options;
    for (let next = this.waiting.shift(); next !== undefined; next = this.waiting.shift()) {
      if (timeline.nowMs - next.sinceMs > this.staleMs) onUnsent(next.frame, 'stale');
      else if (this.launch(next.frame, 'coordination')) return true;
    }
    return false;
  }

  private sendReport(): boolean {
    const { onUnsent, profile, timeline } = this.options;
    if (this.nextReport === null || !this.mayReport) return false;
    const { nowMs } = timeline;
    const readyMs = this.pace.readyMs(nowMs);
    if (readyMs > nowMs) {
      this.scheduleWake(readyMs);
      return false;
    }
    const report = this.nextReport();
    if (report === null) {
      this.mayReport = false;
      return false;
    }
    this.pace.taken(nowMs, report.length);
    if (report.length > profile.mtuBytes) onUnsent(report, 'too-long');
    else if (this.launch(report, 'report')) return true;
    this.scheduleWake(this.pace.readyMs(nowMs)); // the source may have another one
    return false;
  }

  /** Hands a frame to the module. Returns false if the air time budget does not cover it. */
  private launch(frame: Uint8Array, kind: FrameClass): boolean {
    const { completion, onUnsent, profile, put, timeline } = this.options;
    const { nowMs } = timeline;
    const bytes = frame.length;
    if (this.budget?.spend(kind, nowMs, frameAirMs(profile, bytes)) === false) {
      onUnsent(frame, 'duty-cycle');
      return false;
    }
    const earliestMs = nowMs + busyMs(profile, bytes);
    const overMs = completion === 'computed' ? earliestMs : nowMs + longestBusyMs(profile, bytes);
    this.inFlight = { bytes, earliestMs };
    this.freeMs = overMs + this.holdOffAfter(bytes);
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
