/**
 * S7 in a fork: members with conflicting histories that are in undisturbed contact raise an alarm,
 * and admit no robot to a passive pad. An operator's join ends the fork (L1).
 */
import {
  dockedLeaseOf,
  type History,
  isPassive,
  joinEpochOf,
  majority,
  robotMembers,
  rosterAfter,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote } from '../world/observer.ts';
import { conflicts } from '../world/sides.ts';
import { InformedCheck } from './check.ts';

/** An operator may need a join for each side. */
const JOIN_ROUNDS = 5;

export class NoticedForks extends InformedCheck {
  readonly guarantee = 'S7';
  private readonly changedAtMs = new Map<Host, number>();
  private reconcilesSinceMs = Number.POSITIVE_INFINITY;
  private isPolling = false;

  /** Members that come into range without a restart may wait for the next announcement. */
  private get noticeMs(): number {
    return this.deliveries.newsMs + dockedLeaseOf(this.swarm.options.timing) / 3;
  }

  onFault({ fault }: FaultNote): void {
    if (fault === 'reconcile') this.reconcilesSinceMs = this.swarm.schedule.nowMs;
  }

  onHeal(): void {
    this.reconcilesSinceMs = Number.POSITIVE_INFINITY;
  }

  onEvent(host: Host, event: TraceEvent): void {
    const { swarm } = this;
    if (event.event === 'roster') this.changedAtMs.set(host, swarm.schedule.nowMs);
    if (swarm.members.sides.repairCount === 0) return;
    if (!this.isPolling) this.poll();
    if (event.event !== 'enter' || event.resumed) return;
    const { guard, id } = swarm.roster.pads[event.pad]!;
    if (!isPassive({ guard })) return;
    const voters = robotMembers(rosterAfter(host.config.roster, host.history));
    // An ADMIT may be a lease older than the entry.
    const forMs = this.noticeMs + swarm.options.timing.leaseMs;
    const unaware = voters.filter((voter) => !this.rivalOf(swarm.hosts[voter]!, forMs));
    if (unaware.length < majority(voters.length))
      this.fail(`${host.name} was admitted to ${id} by robots that could hear a fork`);
  }

  private poll(): void {
    const { swarm, noticeMs } = this;
    this.isPolling = true;
    swarm.schedule.after(noticeMs / 2, () => {
      for (const host of swarm.processes) this.check(host);
      this.poll();
    });
  }

  private check(host: Host): void {
    const { swarm, noticeMs } = this;
    const isEqual = (history: History): boolean =>
      joinEpochOf(history) === joinEpochOf(host.history);
    const equal = this.rivalOf(host, noticeMs, isEqual);
    if (equal && !host.role!.describe().alarms?.some(({ code }) => code === 'members-disagree'))
      this.fail(`${host.name} raised no alarm, although ${equal.name} has another history`);
    const joinMs = JOIN_ROUNDS * noticeMs;
    const isDue = swarm.schedule.nowMs - this.reconcilesSinceMs > joinMs;
    const rival = this.rivalOf(host, joinMs, (history) => isDue || !isEqual(history));
    if (rival) swarm.fail('L1', `${host.name} and ${rival.name} still disagree after a join`);
  }

  /** A member with a conflicting history that has been in undisturbed contact with `host`. */
  private rivalOf(
    host: Host,
    forMs: number,
    matches: (history: History) => boolean = () => true,
  ): Host | undefined {
    const { swarm, deliveries, changedAtMs } = this;
    const isSteady = (one: Host): boolean =>
      swarm.schedule.nowMs - Math.max(one.awakeSinceMs, changedAtMs.get(one) ?? 0) > forMs;
    if (!isSteady(host)) return undefined;
    return swarm.processes.find(
      (other) =>
        isSteady(other) &&
        conflicts(host.history, other.history) &&
        matches(other.history) &&
        deliveries.contactMs([host, other], 'lossless') > forMs,
    );
  }
}
