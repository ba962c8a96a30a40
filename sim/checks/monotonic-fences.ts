/**
 * S3, monotonic fences: the fences that an acceptor admits strictly increase, even across its
 * restarts. Every admission that it has announced must therefore be on disk when it restarts.
 */

import {
  compareFences,
  type Durable,
  type Fence,
  isSame,
  type Message,
  NO_FENCE,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { Swarm } from '../world/swarm.ts';
import { type Check, formatFence } from './check.ts';
import { FenceOrder } from './fence-order.ts';

interface Admitted {
  /** The last admission of the current incarnation. */
  latest: Fence | null;
  /** The last announced admission, which no restart may forget. */
  heard: Fence | null;
}

export class MonotonicFences implements Check {
  readonly guarantee = 'S3';
  private readonly swarm: Swarm;
  /** By acceptor and pad. */
  private readonly admitted = new Map<number, Admitted>();
  private readonly order = new FenceOrder();

  constructor(swarm: Swarm) {
    this.swarm = swarm;
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (this.order.restartsOrder(host, event))
      for (const pad of this.swarm.roster.pads.keys()) this.of(host, pad).heard = null;
    if (event.event === 'admit') {
      const known = this.of(host, event.pad);
      for (const last of [known.latest, known.heard])
        if (last && compareFences(event.fence, last) <= 0)
          this.swarm.fail(
            'S3',
            `${host.name} admitted fencing token ${formatFence(event.fence)} after it had already admitted ${formatFence(last)}`,
          );
      known.latest = event.fence;
    }
    // On a passive pad, a robot's own admission counts once it is on disk. The other robots may
    // have formed a quorum before that.
    if (
      event.event === 'enter' &&
      compareFences(ceilingOf(host.disk.stored(this.swarm.crypto), event.pad), event.fence) >= 0
    )
      this.hear(host, event.pad, event.fence);
  }

  onSay(host: Host, message: Message): void {
    if (message.kind === 'admit') this.hear(host, message.pad, message.fence);
    if (message.kind !== 'change' || !message.made || !('disk' in message.change)) return;
    // The member has a new disk, to which its earlier admissions do not apply (S5).
    const newcomer = this.swarm.hosts[message.change.place];
    if (newcomer)
      for (const pad of this.swarm.roster.pads.keys()) this.of(newcomer, pad).heard = null;
  }

  onStart(host: Host): void {
    const { disk, index, name } = host;
    const durable = disk.stored(this.swarm.crypto);
    if (durable === null || disk.lost) return;
    this.swarm.roster.pads.forEach((_, pad) => {
      const heard = this.admitted.get(index * this.swarm.roster.pads.length + pad)?.heard;
      if (heard && compareFences(ceilingOf(durable, pad), heard) < 0)
        this.swarm.fail(
          'S3',
          `${name} restarted and forgot that it had admitted fencing token ${formatFence(heard)}`,
        );
    });
  }

  /** An admission that was never announced may be lost with the power. */
  onDown(host: Host): void {
    this.swarm.roster.pads.forEach((_, pad) => {
      this.of(host, pad).latest = null;
    });
  }

  private hear(host: Host, pad: number, fence: Fence): void {
    const known = this.of(host, pad);
    if (known.latest && isSame(known.latest, fence)) known.heard = fence;
  }

  private of(host: Host, pad: number): Admitted {
    const key = host.index * this.swarm.roster.pads.length + pad;
    const known = this.admitted.get(key) ?? { latest: null, heard: null };
    this.admitted.set(key, known);
    return known;
  }
}

function ceilingOf(durable: Durable | null, pad: number): Fence {
  return durable?.acceptors[pad]?.ceiling ?? NO_FENCE;
}
