/**
 * Advances the world and all its boards in lockstep.
 *
 * Time advances in slices of at most two milliseconds, which also end at each spontaneous change
 * such as a contact bounce. A pin affects the world immediately, and the world affects the pins at
 * the next slice.
 */
import type { World } from './physics/world.ts';

const SLICE_MS = 2;
/** The minimum slice. It is shorter than any bounce, and guarantees progress despite rounding. */
const MIN_SLICE_MS = 0.02;

export interface StageBoard {
  /** Updates the board's input pins from the world. */
  sense(): void;
  /** Advances to a world time. */
  advance(toMs: number): void;
}

export class Stage {
  readonly world: World;
  readonly boards: readonly StageBoard[];
  private atMs: number;

  constructor(world: World, boards: readonly StageBoard[]) {
    this.world = world;
    this.boards = boards;
    this.atMs = world.nowMs;
  }

  get nowMs(): number {
    return this.atMs;
  }

  advance(toMs: number): void {
    while (this.atMs < toMs) {
      for (const board of this.boards) board.sense();
      const changeMs = Math.max(this.world.nextMs, this.atMs + MIN_SLICE_MS);
      this.atMs = Math.min(toMs, this.atMs + SLICE_MS, changeMs);
      for (const board of this.boards) board.advance(this.atMs);
      this.world.advance(this.atMs);
    }
  }
}
