/**
 * S3, monotonic fences: the fences that an acceptor admits strictly increase, even across its
 * restarts. Every admission that it has announced must therefore be on disk when it restarts.
 */

import {
  compareFences,
  type Durable,
  type Fence,
  isJoint,
  isSame,
  type Message,
  NO_FENCE,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import { Check, formatFence } from './check.ts';

interface Admitted {
  /** The last admission of the current incarnation. */
  latest: Fence | null;
  /** The last announced admission, which no restart may forget. */
  heard: Fence | null;
}

export class MonotonicFences extends Check {
  readonly guarantee = 'S3';
  /** By acceptor and pad. */
  private readonly admitted = new Map<number, Admitted>();
  private readonly order = new FenceOrder();

  onEvent(host: Host, event: TraceEvent): void {
    if (this.order.restartsOrder(host, event)) this.forget(host, 'heard');
    if (event.event === 'admit') {
      const known = this.of(host, event.pad);
      for (const last of [known.latest, known.heard])
        if (last && compareFences(event.fence, last) <= 0)
          this.fail(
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
    if (newcomer) this.forget(newcomer, 'heard');
  }

  onStart(host: Host): void {
    const { disk, name } = host;
    const durable = disk.stored(this.swarm.crypto);
    if (durable === null || disk.lost) return;
    this.swarm.roster.pads.forEach((_, pad) => {
      const { heard } = this.of(host, pad);
      if (heard && compareFences(ceilingOf(durable, pad), heard) < 0)
        this.fail(
          `${name} restarted and forgot that it had admitted fencing token ${formatFence(heard)}`,
        );
    });
  }

  /** An admission that was never announced may be lost with the power. */
  onDown(host: Host): void {
    this.forget(host, 'latest');
  }

  private forget(host: Host, which: keyof Admitted): void {
    for (const pad of this.swarm.roster.pads.keys()) this.of(host, pad)[which] = null;
  }

  private hear(host: Host, pad: number, fence: Fence): void {
    const known = this.of(host, pad);
    if (known.latest && isSame(known.latest, fence)) known.heard = fence;
  }

  private of(host: Host, pad: number): Admitted {
    const key = host.index * this.swarm.roster.pads.length + pad;
    return this.admitted.getOrInsert(key, { latest: null, heard: null });
  }
}

function ceilingOf(durable: Durable | null, pad: number): Fence {
  return durable?.acceptors[pad]?.ceiling ?? NO_FENCE;
}

/**
 * Detects where the order of a pad's fences may restart. A controller's epochs exist only on its
 * own disk, so once it has issued a token, S3 holds per disk and not across a disk loss. A restored
 * backup may admit an old token before it learns that it was restored. With the guard `hub`, a robot
 * admits with a new disk too.
 */
export class FenceOrder {
  private readonly issuers = new Set<Host>();
  /** By acceptor: how many disks it had lost when it last admitted. */
  private readonly lostDisks = new Map<Host, number>();

  /** Returns true for an admission whose fence need not exceed the earlier ones. */
  restartsOrder(host: Host, event: TraceEvent): boolean {
    if (event.event === 'mint' && !host.isRobot) this.issuers.add(host);
    if (event.event !== 'admit') return false;
    const isNewDisk = host.lostDisks !== (this.lostDisks.get(host) ?? 0);
    this.lostDisks.set(host, host.lostDisks);
    const isCompanion = host.isRobot && isJoint(host.config.roster.pads[event.pad]!);
    return isNewDisk && (isCompanion || this.issuers.has(host) || host.disk.restored);
  }
}
