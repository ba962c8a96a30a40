/** The position in a robot's state. Small moves are ignored, because a map does not need them. */

import type { Spot } from '../../hardware/program/messages.ts';

const MOVED_METRES = 0.5;

export class PositionFilter {
  /** Null until the robot has reported a position. */
  at: Spot | null = null;
  private readonly onMoved: () => void;

  constructor(onMoved: () => void) {
    this.onMoved = onMoved;
  }

  hear([x, y]: Spot): void {
    const { at } = this;
    if (at !== null && Math.hypot(x - at[0], y - at[1]) < MOVED_METRES) return;
    this.at = [toCentimetres(x), toCentimetres(y)];
    this.onMoved();
  }
}

function toCentimetres(metres: number): number {
  return Math.round(metres * 100) / 100;
}
