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
