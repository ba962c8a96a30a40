/**
 * L1, eventual admission: once faults stop, a robot that can reach a pad's controller or a majority
 * of the robots that guard it is admitted. After each heal, every servable robot must be admitted
 * within a bound.
 */

import { formatDuration } from '../../src/common/format.ts';
import { dockedLeaseOf, isCorridor } from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import { slowestChargeMs } from '../world/fleet.ts';
import type { Host } from '../world/host.ts';
import { MIN_SPEED_FACTOR } from '../world/pace.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
import {
  excuseCharged,
  hasChargingRules,
  longestChargeShare,
  longestDeferralMs,
  mayWithdraw,
} from './optional-charges.ts';
import { controllerDelayMs } from './resumption.ts';
import { afterPauses } from './role-pauses.ts';

export class EventualAdmission extends Check {
  readonly guarantee = 'L1';
  /** Every servable robot has been served since the last heal. */
  done = true;
  private unserved = new Set<Host>();
  private heals = 0;
  private interruptions = 0;
  private entries = 0;
  private handOverMs = 0;
  /** Watched robots with a pending request. */
  private readonly waiting = new Map<Host, { isWithdrawn: boolean }>();
  /** Whether every request of this robot must be served within the bound. */
  private watched: (host: Host) => boolean;

  /** `undisturbed`: the run has no faults, so all robots are watched. */
  constructor(swarm: Swarm, undisturbed: boolean) {
    super(swarm);
    this.watched = () => undisturbed;
  }

  /** These robots must be served once, and then at every request. */
  onSettle(servable: readonly Host[]): void {
    this.onHeal(servable);
    this.watched = (host) => servable.includes(host);
    for (const host of this.waiting.keys()) if (!this.watched(host)) this.cancel(host);
  }

  onHeal(servable: readonly Host[]): void {
    this.unserved = new Set(servable);
    this.done = servable.length === 0;
    this.heals += 1;
    const { heals, swarm } = this;
    this.handOverMs = controllerDelayMs(swarm, servable);
    const boundMs = servedWithinMs(swarm, this.handOverMs);
    const hasLeftCharged = excuseCharged(swarm, servable);
    afterPauses(swarm, boundMs, () => {
      if (this.done || heals !== this.heals) return;
      for (const host of this.unserved) if (hasLeftCharged(host)) this.noteServed(host);
      if (this.done) return;
      const names = [...this.unserved].map((host) => host.name).join(', ');
      this.fail(
        `robots still not admitted ${formatDuration(boundMs)} after the faults ended: ${names}`,
      );
    });
  }

  onEvent(host: Host, event: TraceEvent): void {
    const requestsPad = event.event === 'request' && !isCorridor(this.swarm.roster, event.pad);
    if (requestsPad && this.watched(host)) this.wait(host);
    if (event.event === 'roster') this.forget(event.who);
    if (event.event === 'body' && event.phase === 'working') this.withdraw(host);
    if (event.event === 'body' && event.phase === 'parked' && host.isParked) this.withdraw(host);
    // A robot that was docked at the heal may stand by, and so never ask again.
    if (event.event === 'renew' && this.mayStandBy(host)) this.noteServed(host);
    if (!this.isServed(event)) return;
    this.waiting.delete(host);
    this.entries += 1;
    this.noteServed(host);
  }

  private noteServed(host: Host): void {
    if (this.done) return;
    this.unserved.delete(host);
    this.done = this.unserved.size === 0;
  }

  private mayStandBy(host: Host): boolean {
    return hasChargingRules(this.swarm.options) && robotBodyOf(host)?.dockState === 'docked';
  }

  private withdraw(host: Host): void {
    if (this.waiting.has(host) && mayWithdraw(host, this.swarm.options)) this.cancel(host);
  }

  private cancel(host: Host): void {
    this.waiting.get(host)!.isWithdrawn = true;
    this.waiting.delete(host);
  }

  /** With corridors, an admitted robot may still be waiting for them. */
  private isServed(event: TraceEvent): boolean {
    if (!this.swarm.options.corridors) return event.event === 'enter';
    return event.event === 'body' && event.phase === 'charging';
  }

  /** A robot that was removed from the roster need not be served. */
  private forget(name: string): void {
    for (const host of this.unserved)
      if (host.name === name && !this.swarm.members.robots.includes(host))
        this.unserved.delete(host);
    this.done = this.unserved.size === 0;
  }

  /** A request ends with its process, for example when the battery is empty. */
  onDown(host: Host): void {
    this.waiting.delete(host);
  }

  private wait(host: Host): void {
    if (this.waiting.has(host)) return;
    const { schedule } = this.swarm;
    const { entries, interruptions } = this;
    const request = { isWithdrawn: false };
    this.waiting.set(host, request);
    const boundMs = servedWithinMs(this.swarm, this.handOverMs);
    const within = formatDuration(boundMs);
    schedule.after(boundMs, () => {
      if (request.isWithdrawn || interruptions !== this.interruptions) return;
      if (this.waiting.get(host) === request)
        this.fail(`${host.name} requested a pad but was not admitted within ${within}`);
      // The robot's battery may have run empty, but some robot must have been admitted.
      else if (entries === this.entries)
        this.fail(`${host.name} requested a pad, but no robot was admitted within ${within}`);
    });
  }

  /** Cancels all deadlines, because new faults begin. */
  interrupt(): void {
    this.interruptions += 1;
    this.done = true;
    this.unserved.clear();
    this.waiting.clear();
    this.watched = () => false;
  }
}

const MINUTE_MS = 60_000;
/** Body time for driving to a pad, charging and driving off. */
const VISIT_MS = 35 * MINUTE_MS;
/** A nearly empty battery takes at most this many times longer than one at `requestBelow`. */
const FROM_EMPTY = 2;
/** Allowance in leases for failed elections, grown timeouts and quarantines. */
const REPAIR_LEASES = 20;

/**
 * The bound for serving all robots: recovery, the work that a busy robot may do first, then one visit per robot and per allowed overtake
 * (L2). `handOverMs` is the extra time per visit without a leader.
 */
export function servedWithinMs(swarm: Swarm, handOverMs = 0): number {
  const { options } = swarm;
  const size = Math.max(1, ...swarm.robots.map((host) => robotBodyOf(host)?.batterySize ?? 1));
  const { speed, timing, robots, maxOvertakes, bodies } = options;
  const bodyMs = bodies ? FROM_EMPTY * (bodies.chargeMs + bodies.driveMs) : VISIT_MS;
  const visitMs =
    (size * Math.max(bodyMs * longestChargeShare(options), slowestChargeMs(options, bodyMs))) /
      (MIN_SPEED_FACTOR * speed * swarm.slowestChargerShare) +
    timing.leaseMs +
    handOverMs;
  const visits = robots + maxOvertakes;
  const deferralMs = (size * longestDeferralMs(options)) / (MIN_SPEED_FACTOR * speed);
  return (
    (REPAIR_LEASES - 1) * timing.leaseMs + dockedLeaseOf(timing) + visits * visitMs + deferralMs
  );
}
