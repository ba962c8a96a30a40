/**
 * A contact as a pin sees it. It bounces for a few milliseconds after each change, and can fail.
 */

/** The times of the bounces after a change. */
const BOUNCES_MS: readonly number[] = [0.6, 1.4, 2.3, 3.1];

/** `open` and `closed` are stuck in that state. `flapping` alternates continuously. */
export type ContactFault = 'open' | 'closed' | 'flapping';

/** The half period of a flapping contact: long enough to pass debouncing. */
const FLAP_MS = 90;
const EPSILON = 1e-6;

export class Contact {
  fault: ContactFault | null = null;
  private isTouched = false;
  private changedMs = Number.NEGATIVE_INFINITY;
  private brokenMs = 0;

  touch(touched: boolean, nowMs: number): void {
    if (touched === this.isTouched) return;
    this.isTouched = touched;
    this.changedMs = nowMs;
  }

  /** Injects a fault. Null clears it. */
  break(fault: ContactFault | null, nowMs: number): void {
    this.fault = fault;
    this.brokenMs = nowMs;
  }

  /** The state at the pin, including bounces. */
  isClosed(nowMs: number): boolean {
    if (this.fault !== null) return this.settled(nowMs);
    const turns = BOUNCES_MS.filter((ms) => this.changedMs + ms <= nowMs).length;
    return turns % 2 === 0 ? this.isTouched : !this.isTouched;
  }

  /** The state without bounces. */
  settled(nowMs: number): boolean {
    if (this.fault === 'flapping') return this.flaps(nowMs) % 2 === 0;
    return this.fault === null ? this.isTouched : this.fault === 'closed';
  }

  /** The time of the next change at the pin, unless `touch` is called first. */
  nextMs(nowMs: number): number {
    if (this.fault === 'flapping') {
      return this.brokenMs + (this.flaps(nowMs) + 1) * FLAP_MS;
    }
    if (this.fault !== null) return Number.POSITIVE_INFINITY;
    const bounce = BOUNCES_MS.find((ms) => this.changedMs + ms > nowMs);
    return bounce === undefined ? Number.POSITIVE_INFINITY : this.changedMs + bounce;
  }

  /** The number of flaps so far. The epsilon keeps rounding from missing an edge at `nowMs`. */
  private flaps(nowMs: number): number {
    return Math.floor((nowMs - this.brokenMs) / FLAP_MS + EPSILON);
  }
}
