/**
 * A check verifies one guarantee of protocol.md, "Guarantees" at every event of a run. Unlike the
 * members, it knows the true time and the state of every member.
 */
import type { Fence } from '../../src/protocol/index.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Deliveries } from './deliveries.ts';
import type { Stays } from './stays.ts';

/** A subclass implements the callbacks of `Observer` that it needs. */
export abstract class Check {
  abstract readonly guarantee: string;
  protected readonly swarm: Swarm;

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  /** Ends the run with a violation of this check's guarantee. */
  protected fail(what: string): void {
    this.swarm.fail(this.guarantee, what);
  }
}

/** A swarm, with what its observers have recorded of the true frames and positions. */
export interface Records {
  readonly swarm: Swarm;
  readonly deliveries: Deliveries;
  readonly stays: Stays;
}

/** A check that needs those records. */
export abstract class InformedCheck extends Check {
  protected readonly deliveries: Deliveries;
  protected readonly stays: Stays;

  constructor({ swarm, deliveries, stays }: Records) {
    super(swarm);
    this.deliveries = deliveries;
    this.stays = stays;
  }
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
