/**
 * Who tells a textbook's robot that its leader is dead: a plain time-out, the same for all algorithms that have none.
 *
 * Leaders beat; in a ring everybody does, since each must know its neighbour. Whoever was silent for two beats and a slot seems dead, as
 * in Raft here, and in Roost at its quickest. Each robot looks once a beat; when it has no leader that seems alive, and no election is under way,
 * it begins one. So whatever gets stuck is tried again.
 */
import type { Timing } from '../../../../src/protocol/index.ts';
import type { AnyMessage, Network, Process } from '../network.ts';
import { Ring } from './ring.ts';

/** The kind of the beats. */
export const ALIVE = 'alive';

/** When robots notice, and how they stand in a ring. */
export interface Order {
  /** All robots, each followed by its neighbour. */
  readonly ring: readonly number[];
  /** By robot: by what part of a beat it looks later than the first, 0 to 1. */
  readonly looks: readonly number[];
}

export interface WatchOptions {
  readonly network: Network<AnyMessage>;
  readonly order: Order;
  readonly isRing: boolean;
  readonly nowMs: () => number;
  readonly timing: Timing;
  /** An election that takes longer has failed. */
  readonly patienceMs: number;
  readonly begin: () => void;
}

export class Watch implements Process<AnyMessage> {
  readonly ring: Ring;
  private readonly options: WatchOptions;
  /** By robot. */
  private readonly heardMs: number[];
  private leader: number | null = null;
  /** When it first heard of the election that is under way. */
  private electionMs: number | null = null;

  constructor(options: WatchOptions) {
    const { network, order, nowMs, timing } = options;
    const { self, robots } = network;
    this.options = options;
    this.heardMs = Array.from({ length: robots }, nowMs);
    this.ring = new Ring(self, order.ring, (robot) => this.seemsUp(robot));
    network.after(order.looks[self]! * timing.beatMs, () => this.look());
  }

  /** Any message is a sign of life, and one of an election tells that there is one. */
  receive(from: number, [kind]: AnyMessage): void {
    const { nowMs } = this.options;
    this.heardMs[from] = nowMs();
    if (kind !== ALIVE) this.electionMs ??= nowMs();
  }

  /** The election is over. */
  follow(leader: number): void {
    this.leader = leader;
    this.heardMs[leader] = this.options.nowMs();
    this.electionMs = null;
  }

  private look(): void {
    const { network, isRing, nowMs, timing, patienceMs, begin } = this.options;
    const { leader, electionMs } = this;
    if (isRing || leader === network.self) network.send(network.others, [ALIVE]);
    network.after(timing.beatMs, () => this.look());
    if (leader !== null && this.seemsUp(leader)) return;
    if (electionMs !== null && nowMs() < electionMs + patienceMs) return;
    this.electionMs = nowMs();
    begin();
  }

  private seemsUp(robot: number): boolean {
    const { network, nowMs, timing } = this.options;
    const silentMs = nowMs() - this.heardMs[robot]!;
    return robot === network.self || silentMs <= 2 * timing.beatMs + timing.slotMs;
  }
}
