/**
 * S2, epoch uniqueness: an epoch has at most one leader. Per pad, it has at most one token from
 * that leader and one from each disk of the pad's controller. Every pass and entry takes a new
 * fence, so a duplicated token shows as two robots using the same fence. In a split swarm, this holds
 * within each side, but both sides may have issued a token in one epoch, and robots accept either.
 */
import { isDeepStrictEqual } from 'node:util';
import {
  type Fence,
  type History,
  isControllerFence,
  isSame,
  type Message,
  robotMembers,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import { Check, formatFence, RecentMap } from './check.ts';

/** More counters than an epoch ever has. */
const COUNTERS = 2 ** 32;

/** A member, with its history at the time. */
interface Use {
  readonly host: Host;
  readonly history: History;
}

interface Mint extends Use {
  readonly lostDisks: number;
  readonly isRepeated: boolean;
}

/** A sole voter needs no peer in order to lead, so only its own disk records its epochs. */
function isForgotten(mint: Mint, host: Host): boolean {
  const isRestored = mint.host === host && host.disk.restored && host.lostDisks > mint.lostDisks;
  return isRestored && robotMembers(rosterAfter(host.config.roster, host.history)).length === 1;
}

export class EpochUniqueness extends Check {
  readonly guarantee = 'S2';
  private readonly leaders = new RecentMap<Use>();
  private readonly mints = new RecentMap<Mint>();
  /** By controller: the last token that it sent, and how many disks it had lost by then. */
  private readonly issued = new Map<Host, { readonly fence: Fence; readonly lostDisks: number }>();
  /** By fence: the member that first used it, and in which message. */
  private readonly users = new RecentMap<Use & { readonly message: Message }>();

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'leader' && event.leader === host.index) {
      const before = this.onSideOf(host, this.leaders.get(event.epoch))?.host;
      if (before && before !== host)
        this.fail(`${before.name} and ${host.name} both became leader of epoch ${event.epoch}`);
      this.leaders.set(event.epoch, { host, history: host.history });
    }
    if (event.event !== 'mint') return;
    if (host.isRobot === isControllerFence(event.fence))
      this.fail(
        `${host.name} issued fencing token ${formatFence(event.fence)}, which is outside its counter range`,
      );
    if (!host.isRobot) return;
    const key = this.mintKey(event.pad, event.fence);
    const before = this.onSideOf(host, this.mints.get(key));
    if (before && isForgotten(before, host)) this.swarm.countException('only-voter-restored');
    else if (before)
      this.fail(
        `${before.host.name} and then ${host.name} issued a token for the same pad in epoch ${event.fence.epoch}`,
      );
    // Only a token from the other side of a fork excuses a fence that two robots use.
    const isRepeated = before?.isRepeated ?? !!this.mints.get(key);
    const { history, lostDisks } = host;
    this.mints.set(key, { host, history, lostDisks, isRepeated });
  }

  private mintKey(pad: number, { epoch }: Fence): number {
    return epoch * this.swarm.roster.pads.length + pad;
  }

  private onSideOf<Known extends Use>(host: Host, use: Known | undefined): Known | undefined {
    return use && this.swarm.members.sides.areApart(host.history, use.history) ? undefined : use;
  }

  /** A controller's token counts only once it is sent, because a crash may prevent its save. */
  private noteIssued(host: Host, fence: Fence): void {
    const { lostDisks } = host;
    const before = this.issued.get(host);
    this.issued.set(host, { fence, lostDisks });
    if (before?.lostDisks !== lostDisks || isSame(before.fence, fence)) return;
    if (fence.epoch <= before.fence.epoch)
      this.fail(
        `${host.name} issued fencing token ${formatFence(fence)} after ${formatFence(before.fence)}, without a newer epoch`,
      );
  }

  onSay(host: Host, message: Message): void {
    if (message.kind !== 'enter' && message.kind !== 'token') return;
    const { pad, fence } = message;
    if (!host.isRobot) this.noteIssued(host, fence);
    const key = (fence.epoch * COUNTERS + fence.counter) * this.swarm.roster.pads.length + pad;
    const before = this.onSideOf(host, this.users.get(key));
    // Forwarding an unchanged TOKEN does not use its fence.
    if (before?.host === host || (before && isDeepStrictEqual(before.message, message))) return;
    if (before && !this.mints.get(this.mintKey(pad, fence))?.isRepeated)
      this.fail(
        `${before.host.name} and ${host.name} both used fencing token ${formatFence(fence)}`,
      );
    this.users.set(key, { host, history: host.history, message });
  }
}
