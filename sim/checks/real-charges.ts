/**
 * L6: robots really get charged, judged by the true battery level. After a heal each robot gets a
 * charge. No robot hops on and off a pad, although it may give way. A reported pause neither ends
 * a charge nor blames the pad.
 */

import { formatDuration } from '../../src/common/format.ts';
import { isCorridor } from '../../src/protocol/index.ts';
import { midpointOf } from '../../src/roles/charging/index.ts';
import type { Phase, Verb } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote } from '../world/observer.ts';
import { Check } from './check.ts';
import { servedWithinMs } from './eventual-admission.ts';
import { isResponsive } from './mutual-exclusion.ts';
import { excuseCharged } from './optional-charges.ts';
import { controllerDelayMs, isWaiting } from './resumption.ts';
import { afterPauses } from './role-pauses.ts';

/** A hop is a visit that ends as done with a low battery, without giving way. */
const MAX_HOPS = 4;
/** A robot that gives way has gained this many true points. A single one may be rounding. */
const MIN_GAIN = 2;

interface Visit {
  readonly pad: number;
  readonly fromPercent: number;
  /** Another robot was waiting for the pad when this one set off. */
  wasWanted: boolean;
}

export class RealCharges extends Check {
  readonly guarantee = 'L6';
  private uncharged = new Set<Host>();
  /** By robot: its consecutive hops. */
  private readonly hops = new Map<Host, number>();
  private readonly visits = new Map<Host, Visit>();
  private readonly requestedPads = new Map<Host, number>();
  /** By robot: since when it has been reporting a pause. */
  private readonly pausedAtMs = new Map<Host, number>();
  /** Robots whose gauge has misread during this turn, so that they may believe they are full. */
  private readonly misled = new Set<Host>();
  /** Robots that set off during a reported pause, before their charge was complete. */
  private readonly leftPaused = new Set<Host>();
  private readonly charging = new Set<Host>();
  /** Robots whose last charge ended in a reported pause. They may judge the pad after leaving it. */
  private readonly endedPaused = new Set<Host>();
  /** Robots that were parked during this turn. The end of that calls them to work, as a job does. */
  private readonly parked = new Set<Host>();

  /** Every servable robot has been charged since the last heal. */
  get done(): boolean {
    return this.uncharged.size === 0;
  }

  /** Cancels the deadline, because new faults begin. */
  interrupt(): void {
    this.uncharged.clear();
  }

  onFault({ fault, members }: FaultNote): void {
    if (!fault.endsWith('-gauge')) return;
    for (const name of members) this.hops.delete(this.swarm.hostOf(name)!);
  }

  onHeal(servable: readonly Host[]): void {
    const { swarm } = this;
    const uncharged = new Set(servable);
    this.uncharged = uncharged;
    const boundMs = servedWithinMs(swarm, controllerDelayMs(swarm, servable));
    const hasLeftCharged = excuseCharged(swarm, servable);
    afterPauses(swarm, boundMs, () => {
      if (uncharged !== this.uncharged) return;
      for (const host of uncharged) if (hasLeftCharged(host)) uncharged.delete(host);
      if (this.done) return;
      const names = [...uncharged].map(({ name }) => name).join(', ');
      this.fail(
        `robots still not charged ${formatDuration(boundMs)} after the faults ended: ${names}`,
      );
    });
  }

  /** Lasting faults may keep robots from the pads; L1 knows which. */
  onSettle(): void {
    this.interrupt();
  }

  onReport(host: Host): void {
    const { onPad, batteryPercent, defects } = robotBodyOf(host)!;
    if (onPad !== null && batteryPercent! >= midpointOf(host.charging)) this.uncharged.delete(host);
    // A report has one alarm, and that of a lost gauge replaces the one for a pause.
    const isReported =
      defects.pause === 'paused' || (defects.pause === 'alarm' && !defects.gaugeLost);
    if (!isReported) this.pausedAtMs.delete(host);
    else this.pausedAtMs.getOrInsert(host, host.nowMs);
    if (this.misreads(host)) this.misled.add(host);
  }

  private misreads(host: Host): boolean {
    const { gaugeOffset, chargerOffset, gaugeFrozenAt } = robotBodyOf(host)!.defects;
    return gaugeOffset !== 0 || chargerOffset !== 0 || gaugeFrozenAt !== null;
  }

  onCommand(host: Host, verb: Verb): void {
    if (verb === 'park') this.parked.add(host);
  }

  onDown(host: Host): void {
    this.charging.delete(host);
    this.hops.delete(host);
  }

  onDock(host: Host): void {
    const body = robotBodyOf(host);
    if (body)
      this.visits.set(host, { pad: body.pad, fromPercent: body.batteryPercent!, wasWanted: false });
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (!robotBodyOf(host)) return;
    if (event.event === 'roster') this.forgetRemoved();
    if (event.event === 'request' && !isCorridor(this.swarm.roster, event.pad))
      this.requestedPads.set(host, event.pad);
    const hadPause = this.charging.has(host) ? this.isPaused(host) : this.endedPaused.has(host);
    if (event.event === 'alarm' && event.code === 'no-charge' && hadPause)
      this.fail(
        `${host.name} reported a pad problem while its own charging was paused: ${event.reason}`,
      );
    if (event.event === 'enter') this.leftPaused.delete(host);
    if (event.event === 'enter') this.parked[host.isParked ? 'add' : 'delete'](host);
    if (event.event === 'enter' && !this.misreads(host)) this.misled.delete(host);
    if (event.event === 'body') this.notePhase(host, event.phase);
    if (event.event !== 'exit' || isCorridor(this.swarm.roster, event.pad)) return;
    const wasPaused = this.leftPaused.delete(host);
    if (event.reason === 'done') this.checkDone(host, wasPaused);
    if (event.reason !== 'restart') this.visits.delete(host);
  }

  /** A robot also enters `leaving` after a fault or a call-off, which does not count. */
  private notePhase(host: Host, phase: Phase): void {
    const wasCharging = this.charging.delete(host);
    if (wasCharging) this.endedPaused[this.isPaused(host) ? 'add' : 'delete'](host);
    if (phase === 'charging') this.charging.add(host);
    else if (phase === 'leaving' && wasCharging) this.noteDeparture(host);
  }

  private isWanted(pad: number, occupant: Host): boolean {
    return this.swarm.robots.some(
      (other) => other !== occupant && this.requestedPads.get(other) === pad && isWaiting(other),
    );
  }

  /** A robot that got no current could gain nothing, and must make room all the same. */
  private gaveWay(host: Host): boolean {
    const visit = this.visits.get(host);
    if (!visit?.wasWanted) return false;
    const { batteryPercent, wasDeniedCharge } = robotBodyOf(host)!;
    return wasDeniedCharge || batteryPercent! - visit.fromPercent >= MIN_GAIN;
  }

  private noteDeparture(host: Host): void {
    const visit = this.visits.get(host);
    if (visit) visit.wasWanted = this.isWanted(visit.pad, host);
    const { batteryPercent, jobs } = robotBodyOf(host)!;
    const { chargeTo, requestBelow, policy = 'level' } = host.charging;
    const hasEnough = batteryPercent! > midpointOf(host.charging);
    const mayGiveWay = hasEnough && this.swarm.robots.some(isWaiting);
    const isResumed = this.parked.has(host) && !host.isParked;
    const hasWork = isResumed || !!jobs?.couldWorkWith(batteryPercent!);
    const isCalled = batteryPercent! > requestBelow && hasWork;
    const isComplete =
      batteryPercent! >= chargeTo - 1 || mayGiveWay || isCalled || policy !== 'level';
    if (this.isPaused(host) && !isComplete && !this.misled.has(host)) this.leftPaused.add(host);
  }

  private checkDone(host: Host, wasPaused: boolean): void {
    const { hops } = this;
    const percent = robotBodyOf(host)!.batteryPercent!;
    if (wasPaused) this.fail(`${host.name} treated a paused charge as complete at ${percent} %`);
    const isHop = percent <= host.charging.requestBelow && !this.gaveWay(host);
    const count = isHop ? (hops.get(host) ?? 0) + 1 : 0;
    hops.set(host, count);
    if (count >= MAX_HOPS)
      this.fail(`${host.name} left the pad ${count} times in a row with a low battery`);
  }

  /** The pause was reported for long enough that the role must know of it. */
  private isPaused(host: Host): boolean {
    const { schedule, options } = this.swarm;
    const sinceMs = Math.max(this.pausedAtMs.get(host) ?? schedule.nowMs, host.awakeSinceMs);
    return isResponsive(host) && schedule.nowMs - sinceMs > options.charging.settleMs!;
  }

  private forgetRemoved(): void {
    const { robots, visitors } = this.swarm.members;
    for (const host of this.uncharged)
      if (!robots.includes(host) && !visitors.includes(host)) this.uncharged.delete(host);
  }
}
