/** The answer to GET /api/history/charges?from=MS&to=MS[&pad=ID][&robot=ID]. */
import type { RangeAnswer } from './wire.ts';

/**
 * `completed`: the robot left as planned, or was already charged and on standby. `interrupted`: it
 * left for another reason, or died on the pad. `unknown`: the monitor missed the end.
 */
export type ChargeOutcome = 'completed' | 'interrupted' | 'unknown' | 'ongoing';

export interface HistoryCharge {
  readonly pad: string;
  readonly robot: string;
  /** When the robot was admitted, or with `isSinceUnknown`, when the monitor first saw it there. */
  readonly fromMs: number;
  readonly isSinceUnknown?: true;
  /** Null while ongoing. If the robot reported no end, the last time it was heard on the pad. */
  readonly untilMs: number | null;
  /** Percentages, or null if not known. While ongoing, `batteryAfter` is the latest level. */
  readonly batteryBefore: number | null;
  readonly batteryAfter: number | null;
  readonly outcome: ChargeOutcome;
  /**
   * The reason of the robot's `exit` event. Without that event: `offline` or `restarted` if the
   * robot died on the pad, `lease-over` if it stopped renewing its lease, and otherwise null.
   */
  readonly reason: string | null;
}

export type ChargeCounts = Readonly<Record<ChargeOutcome, number>>;

/** The charges that began in the range. */
export interface ChargesAnswer extends RangeAnswer {
  /** By pad. Counts cover the whole range even if the list is truncated. */
  readonly pads: Readonly<Record<string, ChargeCounts>>;
  /** Newest first. */
  readonly charges: readonly HistoryCharge[];
}
