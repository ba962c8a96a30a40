/**
 * Pauses retries and timeouts while the network is busy (docs/protocol.md, "Busy networks").
 *
 * An answer cannot arrive before the frames that are queued ahead of it, and a retry would only
 * lengthen that queue. Each frame therefore pauses these timers for the time that the network needs
 * to copy it to all members, as the back-off counter of IEEE 802.11 pauses on a busy channel.
 */
import type { Message, MessageKind } from './message.ts';
import type { MemberIndex } from './roster.ts';
import type { Timing } from './timing.ts';

/** These frames follow their cause at once, so the gap before one is time that the network took. */
function isAnswerKind(kind: MessageKind): boolean {
  return (
    kind === 'welcome' ||
    kind === 'vote' ||
    kind === 'hold' ||
    kind === 'admit' ||
    kind === 'refuse'
  );
}

/** The time per copy that is assumed at the start, and the most that a lone answer can indicate. */
const COPY_MS = 2;
/** The weight of a new measurement. */
const GAIN = 1 / 8;
/** A pause lasts this many frame times, so that a queue drains. */
const HEADROOM = 1.5;
/** The timers still run at this rate during a pause, so that steady traffic cannot stop them. */
const MIN_RATE = 1 / 32;

/** Frames that were held during a stall arrive together, so only this many of them are measured. */
const SAMPLES_AFTER_SILENCE = 2;

/** A frame of another member. */
export interface PeerFrame {
  readonly from: MemberIndex;
  readonly message: Message;
}

/** Whether two members have answered the same frame. */
function isSameRound({ from, message }: PeerFrame, next: PeerFrame): boolean {
  if (from === next.from || message.kind !== next.message.kind) return false;
  return !('robot' in message && 'robot' in next.message) || message.robot === next.message.robot;
}

export class Congestion {
  /** The time for one frame to reach all members; 0 while the timing already allows for it. */
  frameMs = 0;
  /** The same without that threshold; negative before the first frame. */
  private measuredMs = -1;
  private samples = 0;
  private lastAtMs = Number.NEGATIVE_INFINITY;
  /** The previous frame, if it was an answer. */
  private last: PeerFrame | null = null;
  private heardAtMs = Number.NEGATIVE_INFINITY;
  /** When frames last resumed after a silence, and how many answers have arrived since. */
  private resumedAtMs = Number.NEGATIVE_INFINITY;
  private answers = 0;
  private busyUntilMs = Number.NEGATIVE_INFINITY;
  private pausedMs = 0;
  private overhearsWelcomes = false;
  private readonly self: MemberIndex;

  constructor(self: MemberIndex) {
    this.self = self;
  }

  /** A clock that stands almost still during pauses. */
  quietMs(nowMs: number): number {
    return nowMs - this.pausedMs + this.remainingMs(nowMs);
  }

  /** The delay that the current pause adds to a timer that is set now. */
  remainingMs(nowMs: number): number {
    return nowMs < this.busyUntilMs ? (this.busyUntilMs - nowMs) * (1 - MIN_RATE) : 0;
  }

  /** Records a frame; null stands for one that was not read. Returns how long it pauses the timers. */
  noteFrame(frame: PeerFrame | null, members: number, timing: Timing, nowMs: number): number {
    const { beatMs, retryMs } = timing;
    // The timing already allows for a zone whose members can all answer before the first retry.
    if (members * (members - 1) * COPY_MS <= retryMs) return 0;
    const frameMs = this.measure(frame, members, timing, nowMs);
    this.frameMs = members * frameMs > retryMs ? frameMs : 0;
    if (this.frameMs === 0) return 0;
    const beforeMs = this.remainingMs(nowMs);
    const untilMs = Math.max(nowMs, this.busyUntilMs) + HEADROOM * frameMs;
    this.busyUntilMs = Math.min(untilMs, nowMs + beatMs);
    const addedMs = this.remainingMs(nowMs) - beforeMs;
    this.pausedMs += addedMs;
    return addedMs;
  }

  private measure(frame: PeerFrame | null, members: number, timing: Timing, nowMs: number): number {
    const assumedMs = (members - 1) * COPY_MS;
    // Heartbeats never pause, and must leave the timers time to run.
    const maxMs = timing.beatMs / 3;
    let frameMs = this.measuredMs < 0 ? Math.min(assumedMs, maxMs) : this.measuredMs;
    const isAnswer = frame !== null && isAnswerKind(frame.message.kind);
    if (frame && this.isSample(isAnswer, timing, nowMs)) {
      const gapMs = nowMs - this.lastAtMs;
      const share = this.shareOf(frame.message, members);
      // Latency and disks delay the first answer, but not the next one to the same frame.
      const isNext = this.last !== null && isSameRound(this.last, frame) && gapMs < 2 * maxMs;
      const knownMs = isNext ? gapMs : Math.min(gapMs, frameMs);
      const sampleMs = Math.max(knownMs, Math.min(gapMs / share, assumedMs));
      this.samples += 1;
      frameMs += Math.max(GAIN, 1 / (1 + this.samples)) * (Math.min(sampleMs, maxMs) - frameMs);
    }
    this.measuredMs = frameMs;
    this.lastAtMs = nowMs;
    this.last = isAnswer ? frame : null;
    return frameMs;
  }

  /** The share of the members that got a copy. UDP sends a WELCOME only to those that it answers. */
  private shareOf(message: Message, members: number): number {
    if (message.kind !== 'welcome') return 1;
    this.overhearsWelcomes ||= message.answers.every(({ to }) => to !== this.self);
    return this.overhearsWelcomes ? 1 : message.answers.length / members;
  }

  private isSample(isAnswer: boolean, { beatMs, slotMs }: Timing, nowMs: number): boolean {
    if (nowMs - this.heardAtMs > 2 * beatMs && this.heardAtMs > Number.NEGATIVE_INFINITY) {
      this.resumedAtMs = nowMs;
      this.answers = 0;
    }
    this.heardAtMs = nowMs;
    if (!isAnswer) return false;
    this.answers += 1;
    return this.answers <= SAMPLES_AFTER_SILENCE || nowMs - this.resumedAtMs > slotMs;
  }
}
