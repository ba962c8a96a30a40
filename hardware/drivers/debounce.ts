/**
 * Debounces a contact. A clean contact bounces for a few milliseconds; a dirty one may never stop.
 *
 * `closed` follows a change once it has persisted, which suits position sensing. `steady` is true
 * only after the contact has been closed for the debounce time, and false at the first sign of
 * opening, which suits switching power.
 */

export class Debounce {
  private readonly debounceMs: number;
  private raw: boolean | null = null;
  private rawSinceMs = 0;
  private settled: boolean | null = null;

  constructor(debounceMs: number) {
    this.debounceMs = debounceMs;
  }

  /** Records the pin's state. Returns whether it has changed. */
  read(closed: boolean, nowMs: number): boolean {
    this.settle(nowMs);
    if (closed === this.raw) return false;
    // The first reading is accepted immediately, because there is no earlier state.
    if (this.raw === null) this.settled = closed;
    this.raw = closed;
    this.rawSinceMs = nowMs;
    return true;
  }

  /** Null until the first reading. */
  closed(nowMs: number): boolean | null {
    this.settle(nowMs);
    return this.settled;
  }

  steady(nowMs: number): boolean {
    return this.raw === true && nowMs - this.rawSinceMs >= this.debounceMs;
  }

  /** When `closed` or `steady` may change without another reading; null for never. */
  nextMs(nowMs: number): number | null {
    if (this.raw === null) return null;
    const dueMs = this.rawSinceMs + this.debounceMs;
    return nowMs < dueMs ? dueMs : null;
  }

  private settle(nowMs: number): void {
    if (this.raw !== null && nowMs - this.rawSinceMs >= this.debounceMs) this.settled = this.raw;
  }
}
