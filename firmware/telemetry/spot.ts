/** Where a robot is, as its state tells it: a map needs no centimetres, and nobody each step. */

import type { Spot } from '../../hardware/program/words.ts';

const MOVED_METRES = 0.5;

export class SpotShown {
  /** Null while the robot has not said where it is. */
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
