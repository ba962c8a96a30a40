/**
 * When a member may start a frame that is not the protocol's: a report, or a gateway's command.
 *
 * Such a frame waits until the channel has been quiet for longer than an answer takes, and then for a
 * random time, because one frame often gives many members the same news. All reports together leave
 * nine tenths of the channel to the protocol. Urgent ones borrow air time from later routine ones.
 */
import { type DutyBudget, REPORT_SHARE } from './duty-budget.ts';
import { frameAirMs, type SharedProfile } from './profile.ts';

/**
 * Reports are split into pieces of at most this size, one per frame. A TOKEN may have to wait for
 * one such frame. Smaller pieces would be mostly header.
 */
export const REPORT_PIECE_BYTES = 40;

/** The frame of one piece: 19 bytes of header and tag, and up to 8 that identify the piece. */
export const REPORT_FRAME_BYTES = REPORT_PIECE_BYTES + 27;

/** The most urgent first. `change` is what an owner sees at a glance, such as a robot's phase. */
export const PRIORITIES = ['command', 'alarm', 'change', 'routine'] as const;
export type Priority = (typeof PRIORITIES)[number];

/** Returns the next frame of exactly this priority, or null if there is none now. */
export type ReportPoll = (priority: Priority) => Uint8Array | null;

/** The longest random wait in frame times, and how many pieces the member may be in debt. */
const RULES: Readonly<Record<Priority, { readonly spread: number; readonly pieces: number }>> = {
  command: { spread: 1, pieces: Number.POSITIVE_INFINITY },
  alarm: { spread: 4, pieces: 40 },
  change: { spread: 8, pieces: 20 },
  routine: { spread: 40, pieces: 0 },
};

/** The share of the channel for the reports of all members together. */
const ALL_REPORTS_SHARE = 0.1;

/** One member's share if the member count is not given. Assumes ten members. */
const DEFAULT_REPORT_SHARE = 0.01;

/** Each pause is lengthened by a random share of up to this. */
const REPORT_SPREAD = 0.5;

/** Each member's share of the channel for reports, from 0 to 1. */
export function reportShareOf(members: number): number {
  return ALL_REPORTS_SHARE / Math.max(1, members);
}

/** That share, as far as the duty cycle allows. */
export function lawfulShareOf({ dutyCycle }: SharedProfile, share: number): number {
  return Math.min(share, REPORT_SHARE * (dutyCycle?.share ?? 1));
}

interface ReportPaceOptions {
  readonly profile: SharedProfile;
  /** Null if the band has no duty cycle. */
  readonly budget: DutyBudget | null;
  /** This member's share of the channel; undefined for the default. */
  readonly share: number | undefined;
  /** The time of a usual frame, and how long an answer may take. */
  readonly frameMs: number;
  readonly answerMs: number;
  readonly fraction: () => number;
}

export class ReportPace {
  private readonly options: ReportPaceOptions;
  private readonly share: number;
  private readonly pieceMs: number;
  /** When the reports so far are paid for. */
  private paidMs = Number.NEGATIVE_INFINITY;
  /** By priority that may have a frame: the end of its random wait. */
  private readonly turns = new Map<Priority, number>();

  constructor(options: ReportPaceOptions) {
    this.options = options;
    this.share = lawfulShareOf(options.profile, options.share ?? DEFAULT_REPORT_SHARE);
    this.pieceMs = frameAirMs(options.profile, REPORT_FRAME_BYTES);
  }

  /** A frame of any priority may be waiting. */
  wake(nowMs: number): void {
    for (const priority of PRIORITIES) if (!this.turns.has(priority)) this.draw(priority, nowMs);
  }

  /** The source has no frame of this priority. */
  rest(priority: Priority): void {
    this.turns.delete(priority);
  }

  /** A frame leaves the air at `endMs`, and its answer must find the channel free. */
  giveWay(endMs: number): void {
    for (const [priority, atMs] of this.turns)
      if (atMs < endMs + this.options.answerMs) this.draw(priority, endMs);
  }

  /** The earliest time, not before `nowMs`, for a frame of this priority; Infinity for never. */
  readyMs(priority: Priority, nowMs: number): number {
    const turnMs = this.turns.get(priority);
    if (turnMs === undefined) return Number.POSITIVE_INFINITY;
    const { pieceMs, share, options } = this;
    const creditMs = (RULES[priority].pieces * pieceMs) / share;
    const lawfulMs = options.budget?.spareMs(nowMs, pieceMs) ?? nowMs;
    return Math.max(turnMs, this.paidMs - creditMs, lawfulMs);
  }

  /** Records that a frame of `bytes` was taken from its source. */
  taken(priority: Priority, nowMs: number, bytes: number): void {
    const { fraction, profile } = this.options;
    this.draw(priority, nowMs);
    if (priority === 'command') return;
    const pauseMs = (frameAirMs(profile, bytes) / this.share) * (1 + REPORT_SPREAD * fraction());
    this.paidMs = Math.max(this.paidMs, nowMs) + pauseMs;
  }

  private draw(priority: Priority, fromMs: number): void {
    const { answerMs, frameMs, fraction } = this.options;
    this.turns.set(priority, fromMs + answerMs + RULES[priority].spread * frameMs * fraction());
  }
}
