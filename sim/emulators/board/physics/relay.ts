/**
 * A relay whose contacts follow the coil after a few milliseconds. Welded contacts stay closed, and
 * with a dead coil they stay open.
 */

/** The switching times of a small 5 V relay. */
const PULL_IN_MS = 8;
const DROP_OUT_MS = 5;

export type RelayFault = 'welded' | 'dead';

export class Relay {
  /** When the armature finishes moving. Infinite while it is at rest. */
  nextMs = Number.POSITIVE_INFINITY;
  private isOn = false;
  private isAttracted = false;
  private broken: RelayFault | null = null;

  /** Whether current can flow. */
  get isClosed(): boolean {
    if (this.broken !== null) return this.broken === 'welded';
    return this.isAttracted;
  }

  energise(on: boolean, nowMs: number): void {
    if (on === this.isOn) return;
    this.isOn = on;
    if (on === this.isAttracted) this.nextMs = Number.POSITIVE_INFINITY;
    else this.nextMs = nowMs + (on ? PULL_IN_MS : DROP_OUT_MS);
  }

  break(fault: RelayFault | null): void {
    this.broken = fault;
  }

  advance(nowMs: number): void {
    if (this.nextMs > nowMs) return;
    this.isAttracted = this.isOn;
    this.nextMs = Number.POSITIVE_INFINITY;
  }
}
