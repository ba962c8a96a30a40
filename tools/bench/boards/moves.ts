/**
 * A manually commanded motor move. Every move ends by itself, without further operator input.
 *
 * Pure: the inputs are the dock contact, the current and the time.
 */

import type { Wheels } from '../../../hardware/drivers/drive.ts';
import { OVER_CURRENT_MS } from '../../../hardware/robot/motion.ts';

export interface Move {
  readonly wheels: Wheels;
  readonly drive: 'forward' | 'backward';
  readonly speedPercent: number;
  /** Maximum duration. */
  readonly forMs: number;
  /** Ends the move early: when the dock contact closes, or has been open for `openForMs`. */
  readonly until?: 'contact' | { readonly openForMs: number };
  /** Sends no grants after the start, to test that the dead-man stops the motors. */
  readonly isSilent?: boolean;
}

export type MoveEnd =
  /** `forMs` has elapsed. */
  | 'time'
  /** The `until` condition was met. */
  | 'arrived'
  /** The current exceeded the board file's limit: the wheels are blocked. */
  | 'current'
  /** The board's dead-man tripped. */
  | 'trip'
  /** The link to the board was lost. */
  | 'lost'
  /** The operator stopped the move. */
  | 'stopped';

export class MoveMonitor {
  private readonly move: Move;
  private readonly limitAmps: number;
  private readonly untilMs: number;
  private openSinceMs: number | null = null;
  private overSinceMs: number | null = null;

  constructor(move: Move, limitAmps: number, nowMs: number) {
    this.move = move;
    this.limitAmps = limitAmps;
    this.untilMs = nowMs + move.forMs;
  }

  /** Returns why the move ends, or null while it continues. */
  poll(closed: boolean | null, amps: number | null, nowMs: number): MoveEnd | null {
    const { until } = this.move;
    if (closed === false) this.openSinceMs ??= nowMs;
    else this.openSinceMs = null;
    if (amps === null || Math.abs(amps) <= this.limitAmps) this.overSinceMs = null;
    else this.overSinceMs ??= nowMs;

    if (until === 'contact') {
      if (closed) return 'arrived';
    } else if (until && this.openSinceMs !== null) {
      if (nowMs - this.openSinceMs >= until.openForMs) return 'arrived';
    }
    if (this.overSinceMs !== null && nowMs - this.overSinceMs >= OVER_CURRENT_MS) return 'current';
    return nowMs >= this.untilMs ? 'time' : null;
  }
}
