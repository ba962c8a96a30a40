/**
 * A check verifies one guarantee of protocol.md, "Guarantees" at every event of a run. Unlike the
 * members, it knows the true time and the state of every member.
 */
import type { Fence } from '../../src/protocol/index.ts';
import type { Observer } from '../world/observer.ts';

export interface Check extends Observer {
  readonly guarantee: string;
}

/** Formats a fence as `(epoch,counter)`. */
export function formatFence(fence: Fence): string {
  return `(${fence.epoch},${fence.counter})`;
}

const KEPT = 4096;

/** A map of the newest keys only: enough to detect repetitions, with bounded memory. */
export class RecentMap<T> {
  private readonly seen = new Map<number, T>();

  get(key: number): T | undefined {
    return this.seen.get(key);
  }

  set(key: number, value: T): void {
    this.seen.set(key, value);
    if (this.seen.size <= KEPT) return;
    const [oldest] = this.seen.keys();
    this.seen.delete(oldest!);
  }
}
