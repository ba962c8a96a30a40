/**
 * Detects where the order of a pad's fences may restart. A controller's epochs exist only on its
 * own disk, so once it has issued a token, S3 holds per disk and not across a disk loss. A restored
 * backup may admit an old token before it learns that it was restored. With the guard `hub`, a robot
 * admits with a new disk too.
 */
import { isJoint } from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';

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
