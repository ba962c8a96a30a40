/** The position in a robot's state. Small moves are ignored, because a map does not need them. */

import type { Spot } from '../../hardware/program/messages.ts';

/** A map with lanes must show whether a robot stands in one. */
const MOVED_METRES = { usual: 0.5, withLanes: 0.1 } as const;

export class PositionFilter {
  /** Null until the robot has reported a position. */
  at: Spot | null = null;
  private readonly onMoved: () => void;
  private readonly movedMetres: number;

  constructor(onMoved: () => void, hasLanes = false) {
    this.movedMetres = hasLanes ? MOVED_METRES.withLanes : MOVED_METRES.usual;
    this.onMoved = onMoved;
  }

  hear([x, y]: Spot): void {
    const { at } = this;
    if (at !== null && Math.hypot(x - at[0], y - at[1]) < this.movedMetres) return;
    this.at = [toCentimetres(x), toCentimetres(y)];
    this.onMoved();
  }
}

function toCentimetres(metres: number): number {
  return Math.round(metres * 100) / 100;
}
