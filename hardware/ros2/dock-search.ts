/**
 * A base in front of its dock looks for the dock's beams. It may reject a docking without them, and
 * create3_republisher does not survive a rejection.
 */

/** The dock status arrives once per second, and rosbridge may drop every other message. */
const LOOK_MS = 3000;
/** A base faces away from the dock after an undocking. */
const QUARTER_TURNS = 3;

export class DockSearch {
  /** When the base gives up on its current heading; null while it is not looking. */
  dueAtMs: number | null = null;
  private turnsLeft = QUARTER_TURNS;

  /** Takes the next step, at a time when the base is standing still. */
  advance(seesDock: boolean, nowMs: number): 'dock' | 'look' | 'turn' | 'give-up' {
    this.dueAtMs ??= nowMs + LOOK_MS;
    if (!seesDock && nowMs < this.dueAtMs) return 'look';
    this.dueAtMs = null;
    if (seesDock) return 'dock';
    this.turnsLeft -= 1;
    return this.turnsLeft >= 0 ? 'turn' : 'give-up';
  }
}
