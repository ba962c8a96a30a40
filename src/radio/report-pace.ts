/**
 * Rate limit for telemetry reports. All members together must leave nine tenths of the channel to
 * the protocol, and each must leave it half of its air time budget.
 *
 * Each report is therefore followed by a pause proportional to its air time.
 */
import type { DutyBudget } from './duty-budget.ts';
import { frameAirMs, type SharedProfile } from './profile.ts';

/**
 * Reports are split into pieces of at most this size, one per frame. A TOKEN may have to wait for
 * one such frame. Smaller pieces would be mostly header.
 */
export const REPORT_PIECE_BYTES = 40;

/** The frame of one piece: 19 bytes of header and tag, and up to 8 that identify the piece. */
export const REPORT_FRAME_BYTES = REPORT_PIECE_BYTES + 27;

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

interface ReportPaceOptions {
  readonly profile: SharedProfile;
  /** Null if the band has no duty cycle. */
  readonly budget: DutyBudget | null;
  /** This member's share of the channel; undefined for the default. */
  readonly share: number | undefined;
  /** A random source in [0, 1) that jitters the pauses; undefined for no jitter. */
  readonly fraction: (() => number) | undefined;
}

export class ReportPace {
  private readonly options: ReportPaceOptions;
  private pauseEndMs = Number.NEGATIVE_INFINITY;
  /** The air time of the last report. The next is requested only once the budget covers as much. */
  private airMs: number;

  constructor(options: ReportPaceOptions) {
    this.options = options;
    this.airMs = frameAirMs(options.profile, REPORT_FRAME_BYTES);
  }

  /**
   * The earliest time, not before `nowMs`, at which the next report may be sent; Infinity for
   * never.
   */
  readyMs(nowMs: number): number {
    const paidMs = this.options.budget?.readyMs('report', nowMs, this.airMs) ?? nowMs;
    return Math.max(this.pauseEndMs, paidMs);
  }

  /** Records that a report of `bytes` was taken from its source, and starts the pause. */
  taken(nowMs: number, bytes: number): void {
    const { fraction, profile, share = DEFAULT_REPORT_SHARE } = this.options;
    const airMs = frameAirMs(profile, bytes);
    this.pauseEndMs = nowMs + (airMs / share) * (1 + REPORT_SPREAD * (fraction?.() ?? 0));
    if (bytes <= profile.mtuBytes) this.airMs = airMs;
  }
}
