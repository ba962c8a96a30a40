/**
 * L2, bounded overtaking: no request is overtaken more than `maxOvertakes` times, whatever the
 * urgencies. The count travels in the token's queue, so the bound applies per token: a newly minted
 * token knows only what its voters had heard.
 */

import {
  compareFences,
  type Fence,
  incarnationOf,
  type Message,
  NO_FENCE,
  type TokenPass,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Frame } from '../../src/wire/frame.ts';
import type { Host } from '../world/host.ts';
import { Check } from './check.ts';

interface Waiting {
  /** The robots that have been ahead of this one since it entered the queue. */
  readonly ahead: Set<number>;
  overtaken: number;
  /** The token was passed to this robot. */
  served: boolean;
}

export class BoundedOvertaking extends Check {
  readonly guarantee = 'L2';
  /** The highest count seen so far. */
  worst = 0;
  private readonly waiting = this.swarm.roster.pads.map(() => new Map<number, Waiting>());
  private readonly epochs = this.swarm.roster.pads.map(() => 0);
  /** By pad: the newest fence under which a token was passed. */
  private readonly passed = this.swarm.roster.pads.map((): Fence => NO_FENCE);
  /**
   * By pad: the robot whose turn an outage or intruder interrupted, until the next pass or entry.
   */
  private readonly interrupted: (Host | null)[] = [];
  /** By member: the boot number of its last frame. */
  private readonly boots: number[] = [];

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit' && ['not-renewed', 'pad-occupied', 'slipped'].includes(event.reason))
      this.interrupted[event.pad] = host;
    if (event.event !== 'token' && event.event !== 'enter') return;
    const { pad, fence } = event;
    // A robot that has kept the token, or its charge through a restart, continues the same turn.
    const resumes = event.event === 'enter' && (event.resumed || this.interrupted[pad] === host);
    this.interrupted[pad] = null;
    if (fence.epoch < this.epochs[pad]!) return;
    const waiting = this.waiting[pad]!;
    if (fence.epoch > this.epochs[pad]!) waiting.clear();
    this.epochs[pad] = fence.epoch;
    if (event.event === 'token') this.pass(event.to, event.queue, waiting);
    else if (!resumes) this.enter(host, waiting);
  }

  /**
   * A request ends with the incarnation that made it. A new incarnation begins when the process
   * starts, and when it skips past a boot number that peers already know (src/protocol/join.ts).
   */
  onStart(host: Host): void {
    for (const waiting of this.waiting) waiting.delete(host.index);
  }

  onSay(host: Host, message: Message, { boot }: Frame): void {
    if (this.boots[host.index] !== boot) {
      this.boots[host.index] = boot;
      this.onStart(host);
    }
    if (message.kind === 'token') this.dropStaleRequests(message);
  }

  /** Drops requests of earlier incarnations, which the token's sender may still have queued. */
  private dropStaleRequests({ pad, queue, fence }: TokenPass): void {
    // A forwarded copy says nothing about incarnations that began after the original.
    if (compareFences(fence, this.passed[pad]!) <= 0) return;
    this.passed[pad] = fence;
    for (const { robot, life: incarnation } of queue) {
      const boot = this.boots[robot];
      if (boot === undefined || incarnationOf(boot) === incarnation) continue;
      const waiting = this.waiting[pad]!;
      waiting.delete(robot);
      // A holder must recognize the previous incarnation's entry. An older one looks like a newer one.
      if (incarnationOf(boot - 1) === incarnation)
        for (const { ahead } of waiting.values()) ahead.delete(robot);
    }
  }

  private pass(to: number, queue: readonly number[], waiting: Map<number, Waiting>): void {
    const order = [to, ...queue];
    for (const [position, robot] of order.entries()) {
      const before = new Set(order.slice(0, position));
      const ahead = waiting.get(robot)?.ahead;
      if (!ahead) waiting.set(robot, { ahead: before, overtaken: 0, served: false });
      else for (const other of ahead) if (!before.has(other)) ahead.delete(other);
    }
    waiting.get(to)!.served = true;
    // A robot that left the queue has given up, or was served by a token that got lost.
    for (const robot of waiting.keys())
      if (robot !== to && !queue.includes(robot)) waiting.delete(robot);
  }

  private enter(host: Host, waiting: Map<number, Waiting>): void {
    waiting.delete(host.index);
    for (const [robot, other] of waiting) {
      if (other.served || other.ahead.delete(host.index)) continue;
      other.overtaken += 1;
      this.worst = Math.max(this.worst, other.overtaken);
      if (other.overtaken > this.swarm.options.maxOvertakes)
        this.fail(
          `${this.swarm.memberAt(robot)?.name} was overtaken in the queue ${other.overtaken} times, most recently by ${host.name}`,
        );
    }
  }
}
