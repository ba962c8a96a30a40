/** Counts undockings that gained nothing, because each may take the robot farther backward. */

/** After this many, the next undocking waits. The wait doubles each time. */
const LIMIT = 3;
const PAUSE_MS = { first: 30_000, max: 30 * 60_000 };

export class Setbacks {
  count: number;
  /** Until then, the robot has a fault. */
  pausedUntilMs = Number.NEGATIVE_INFINITY;
  private countedAtMs: number;
  private cause = '';

  constructor(count: number, nowMs: number) {
    this.count = count;
    this.countedAtMs = nowMs;
  }

  fault(nowMs: number): string | null {
    if (nowMs >= this.pausedUntilMs) return null;
    return `${this.cause}, so the robot pauses between attempts; check it, and run roost resume`;
  }

  /** Counts an undocking that the robot could omit. Returns false during the pause. */
  allow(nowMs: number): boolean {
    if (nowMs < this.countedAtMs + this.pauseMs) return false;
    this.count += 1;
    this.countedAtMs = nowMs;
    return true;
  }

  /** Counts an undocking that the robot could not omit. */
  note(cause: string, nowMs: number): void {
    this.count += 1;
    this.countedAtMs = nowMs;
    this.cause = cause;
    this.pausedUntilMs = nowMs + this.pauseMs;
  }

  endPause(): void {
    this.pausedUntilMs = Number.NEGATIVE_INFINITY;
  }

  clear(): void {
    this.count = 0;
    this.endPause();
  }

  private get pauseMs(): number {
    if (this.count < LIMIT) return 0;
    return Math.min(PAUSE_MS.first * 2 ** (this.count - LIMIT), PAUSE_MS.max);
  }
}
