/**
 * A timeout-based failure detector for textbook elections that have none.
 *
 * The leader sends heartbeats; in a ring every robot does, since each must know its successor. A
 * robot that is silent for two beats and a slot is suspected, as in Raft here and in Roost at its
 * fastest. Once per beat, a robot without a live leader starts an election unless one is in
 * progress, so stalled elections are retried.
 */

import type { Timing } from '../../../../src/protocol/index.ts';
import type { AnyMessage, Network, Process } from '../network.ts';

/** The message kind of heartbeats. */
export const ALIVE = 'alive';

/** The ring order, and the phases of the robots' failure detectors. */
export interface RingOrder {
  /** All robots in ring order. */
  readonly ring: readonly number[];
  /** By robot: the offset of its periodic check, as a fraction of a beat. */
  readonly looks: readonly number[];
}

interface TimeoutDetectorOptions {
  readonly network: Network<AnyMessage>;
  readonly order: RingOrder;
  readonly isRing: boolean;
  readonly nowMs: () => number;
  readonly timing: Timing;
  /** An election that takes longer has failed. */
  readonly timeoutMs: number;
  readonly begin: () => void;
}

export class TimeoutDetector implements Process<AnyMessage> {
  readonly ring: Ring;
  private readonly options: TimeoutDetectorOptions;
  /** By robot. */
  private readonly heardMs: number[];
  private leader: number | null = null;
  /** When this robot first learned of the current election. */
  private electionMs: number | null = null;

  constructor(options: TimeoutDetectorOptions) {
    const { network, order, nowMs, timing } = options;
    const { self, robots } = network;
    this.options = options;
    this.heardMs = Array.from({ length: robots }, nowMs);
    this.ring = new Ring(self, order.ring, (robot) => this.seemsUp(robot));
    network.after(order.looks[self]! * timing.beatMs, () => this.look());
  }

  /** Any message is a sign of life. Any but a heartbeat means that an election is in progress. */
  receive(from: number, [kind]: AnyMessage): void {
    const { nowMs } = this.options;
    this.heardMs[from] = nowMs();
    if (kind !== ALIVE) this.electionMs ??= nowMs();
  }

  /** Records the leader and ends the election. */
  follow(leader: number): void {
    this.leader = leader;
    this.heardMs[leader] = this.options.nowMs();
    this.electionMs = null;
  }

  private look(): void {
    const { network, isRing, nowMs, timing, timeoutMs, begin } = this.options;
    const { leader, electionMs } = this;
    if (isRing || leader === network.self) network.send(network.others, [ALIVE]);
    network.after(timing.beatMs, () => this.look());
    if (leader !== null && this.seemsUp(leader)) return;
    if (electionMs !== null && nowMs() < electionMs + timeoutMs) return;
    this.electionMs = nowMs();
    begin();
  }

  private seemsUp(robot: number): boolean {
    const { network, nowMs, timing } = this.options;
    const silentMs = nowMs() - this.heardMs[robot]!;
    return robot === network.self || silentMs <= 2 * timing.beatMs + timing.slotMs;
  }
}

/** A logical ring, as one robot sees it. Suspected robots are skipped. */
export class Ring {
  private readonly self: number;
  private readonly order: readonly number[];
  private readonly seemsUp: (robot: number) => boolean;

  /** `order` lists all robots in ring order. */
  constructor(self: number, order: readonly number[], seemsUp: (robot: number) => boolean) {
    this.self = self;
    this.order = order;
    this.seemsUp = seemsUp;
  }

  /** The number of robots that seem to be up, including this one. */
  get size(): number {
    return this.members().length;
  }

  /** The successor; this robot itself if no other seems to be up. */
  get next(): number {
    return this.members()[1 % this.size]!;
  }

  /** The robot `steps` positions before this one. */
  back(steps: number): number {
    const members = this.members();
    return members.at(-steps % members.length)!;
  }

  /** The live robots in ring order, starting with this one. */
  private members(): number[] {
    const { order, self } = this;
    const index = order.indexOf(self);
    return [...order.slice(index), ...order.slice(0, index)].filter(
      (robot) => robot === self || this.seemsUp(robot),
    );
  }
}
