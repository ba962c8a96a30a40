/**
 * S4: a frame of an older epoch changes nothing that a newer epoch has settled. Two consequences
 * are checked. Each entry to a pad has a higher fence than the previous one. A member that has
 * mentioned a newer token never holds, passes, uses or admits an older one, except to renew a
 * docked lease.
 */
import {
  compareFences,
  type Fence,
  type History,
  historyName,
  isJoint,
  isPassive,
  type Message,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import { formatFence, InformedCheck } from './check.ts';
import { FenceOrder } from './monotonic-fences.ts';
import { type Grant, isKept } from './stays.ts';

/** The newest token epochs that an incarnation has mentioned, as a robot and as an acceptor. */
interface Spoken {
  token: number;
  admission: number;
}

interface Entered {
  readonly fence: Fence;
  readonly history: History;
  readonly grant: Grant;
}

export class SettledEpochs extends InformedCheck {
  readonly guarantee = 'S4';
  /** By pad. */
  private readonly entered: (Entered | null)[] = [];
  private hasMixedGuards = false;
  /** By member, then by pad. */
  private readonly spoken: Spoken[][] = [];
  private readonly order = new FenceOrder();

  onStart(host: Host): void {
    this.hasMixedGuards ||= host.hasOldGuard;
  }

  onEvent(host: Host, event: TraceEvent): void {
    const { roster, members } = this.swarm;
    if (
      this.order.restartsOrder(host, event) &&
      'pad' in event &&
      !isJoint(roster.pads[event.pad]!)
    )
      this.entered[event.pad] = null;
    if (event.event !== 'enter') return;
    const entry = roster.pads[event.pad]!;
    const before = this.entered[event.pad];
    const entered = {
      fence: event.fence,
      history: host.history,
      grant: this.stays.grantOf(host, event.pad)!,
    };
    // Each side of a split swarm has its own acceptors for a passive pad.
    const isApart =
      before && isPassive(entry) && members.sides.areApart(host.history, before.history);
    const isUnrelated = before && isJoint(entry) && this.sharesNoDisk(before, entered);
    const last = isApart || isUnrelated ? null : before?.fence;
    // After an update, a robot continues the newest entry.
    if (last && compareFences(event.fence, last) < (event.resumed ? 0 : 1))
      this.fail(
        `${host.name} was admitted with fencing token ${formatFence(event.fence)} after ${formatFence(last)} had already been used`,
      );
    this.entered[event.pad] = entered;
  }

  /** With the guard `hub`, a lost disk, a roster change or another guard may leave two quorums apart. */
  private sharesNoDisk(before: Entered, after: Entered): boolean {
    const earlier = [...before.grant.acceptors];
    const kept = earlier.filter(([acceptor, notice]) => isKept(acceptor, notice));
    if (kept.some(([acceptor]) => after.grant.acceptors.has(acceptor))) return false;
    const hasLostDisk = earlier.some(
      ([acceptor, { lostDisks }]) => acceptor.lostDisks !== lostDisks,
    );
    return (
      hasLostDisk ||
      this.hasMixedGuards ||
      historyName(before.history) !== historyName(after.history)
    );
  }

  onSay(host: Host, message: Message): void {
    // The renewal of a docked lease.
    if ((message.kind === 'enter' || message.kind === 'admit') && message.isDocked) return;
    switch (message.kind) {
      case 'request':
        this.note(host, message.pad, 'token', message.epoch);
        break;
      case 'token':
      case 'hold':
      case 'enter':
        this.speak(host, message, 'token');
        break;
      case 'refuse':
        this.note(host, message.pad, 'admission', message.highest.epoch);
        break;
      case 'admit':
        this.speak(host, message, 'admission');
        break;
      default:
    }
  }

  onDown(host: Host): void {
    this.spoken[host.index] = [];
  }

  /**
   * The roles are tracked separately, because later frames can overtake an answer that is being
   * saved.
   */
  private speak(
    host: Host,
    { kind, pad, fence }: Extract<Message, { kind: 'token' | 'hold' | 'enter' | 'admit' }>,
    as: keyof Spoken,
  ): void {
    const newest = this.note(host, pad, as, fence.epoch);
    if (fence.epoch < newest)
      this.fail(
        `${host.name} sent ${kind.toUpperCase()} with fencing token ${formatFence(fence)}, although it already knew of epoch ${newest}`,
      );
  }

  private note(host: Host, pad: number, as: keyof Spoken, epoch: number): number {
    this.spoken[host.index] ??= [];
    const spoken = this.spoken[host.index]![pad] ?? { token: 0, admission: 0 };
    spoken[as] = Math.max(spoken[as], epoch);
    this.spoken[host.index]![pad] = spoken;
    return spoken[as];
  }
}
