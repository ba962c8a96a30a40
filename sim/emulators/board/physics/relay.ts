/**
 * A relay whose contacts follow the coil after a few milliseconds. Welded contacts stay closed, and
 * with a dead coil they stay open.
 */

/** The switching times of a small 5 V relay. */
const PULL_IN_MS = 8;
const DROP_OUT_MS = 5;

export type RelayFault = 'welded' | 'dead';

export class Relay {
  private isOn = false;
  private isAttracted = false;
  /** When the armature finishes moving. Infinite while it is at rest. */
  private arrivesMs = Number.POSITIVE_INFINITY;
  private broken: RelayFault | null = null;

  get isCoilOn(): boolean {
    return this.isOn;
  }

  get fault(): RelayFault | null {
    return this.broken;
  }

  /** Whether current can flow. */
  get isClosed(): boolean {
    if (this.broken !== null) return this.broken === 'welded';
    return this.isAttracted;
  }

  get nextMs(): number {
    return this.arrivesMs;
  }

  energise(on: boolean, nowMs: number): void {
    if (on === this.isOn) return;
    this.isOn = on;
    if (on === this.isAttracted) this.arrivesMs = Number.POSITIVE_INFINITY;
    else this.arrivesMs = nowMs + (on ? PULL_IN_MS : DROP_OUT_MS);
  }

  break(fault: RelayFault | null): void {
    this.broken = fault;
  }

  advance(nowMs: number): void {
    if (this.arrivesMs > nowMs) return;
    this.isAttracted = this.isOn;
    this.arrivesMs = Number.POSITIVE_INFINITY;
  }
}
