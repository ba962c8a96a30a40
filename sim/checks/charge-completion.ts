/**
 * L4: charges finish. No outage that the docked lease covers interrupts a charge. A robot whose
 * lease was not renewed requests the pad again, unless it is full, was only topping up or has a job.
 * Once faults stop, no robot is interrupted three times in a row.
 */

import {
  dockedLeaseOf,
  isCorridor,
  type Message,
  type RefuseReason,
  renewAfterMs,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote, Interruption } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import { Check } from './check.ts';
import type { Deliveries } from './deliveries.ts';
import { isBusy, mayWithdraw } from './optional-charges.ts';

const MAX_INTERRUPTIONS = 3;
/** A charge is complete within this many points of its goal (docs/inside/simulator.md). */
const COMPLETE_WITHIN = 10;
/** These script events never excuse repeated interruptions. */
const ROUTINE = ['heal', 'settle', 'back-up', 'lead', 'remove-sensor', 'step-wall-clock'];
/** An operator, a defect or a roster change can end a lease although its renewals arrive. */
const FINAL_REFUSALS: readonly RefuseReason[] = [
  'released',
  'held',
  'fault',
  'lost-disk',
  'roster',
];

interface Renewal {
  readonly pad: number;
  readonly atMs: number;
}

export class ChargeCompletion extends Check {
  readonly guarantee = 'L4';
  /** Whether this robot's charges must finish, because no fault prevents it. */
  private watched: (host: Host) => boolean;
  private readonly streaks = new Map<Host, number>();
  private readonly deliveries: Deliveries;
  private readonly dockings = new Map<Host, { atMs: number; percent: number }>();
  /** Robots whose last charge would have been complete without a slowdown that they cannot see. */
  private readonly slowed = new Set<Host>();
  /** By robot: the last renewal of its docked lease that all acceptors have heard. */
  private readonly renewals = new Map<Host, Renewal>();
  /** Robots that set off although their lease had time left, or could have been renewed. */
  private readonly covered = new Set<Host>();
  /** Robots that must request a pad again within the current step. */
  private readonly resuming = new Set<Host>();
  /** Robots that last requested or announced a top-up or standby, which need not be resumed. */
  private readonly toppingUp = new Set<Host>();

  /** `undisturbed`: the run has no faults, so all robots are watched. */
  constructor(swarm: Swarm, deliveries: Deliveries, undisturbed: boolean) {
    super(swarm);
    this.deliveries = deliveries;
    this.watched = () => undisturbed;
  }

  onFault({ fault }: FaultNote): void {
    if (ROUTINE.includes(fault)) return;
    this.watched = () => false;
    this.streaks.clear();
  }

  onHeal(servable: readonly Host[]): void {
    this.onSettle(servable);
  }

  onSettle(servable: readonly Host[]): void {
    this.watched = (host) => servable.includes(host);
  }

  onDock(host: Host): void {
    const percent = robotBodyOf(host)?.batteryPercent ?? 0;
    this.dockings.set(host, { atMs: this.swarm.schedule.nowMs, percent });
    this.slowed.delete(host);
  }

  onSay(host: Host, message: Message): void {
    if (message.kind === 'refuse' && FINAL_REFUSALS.includes(message.reason))
      this.renewals.delete(this.swarm.memberAt(message.robot)!);
    if (message.kind !== 'enter' || isCorridor(this.swarm.roster, message.pad)) return;
    // An ENTER states the use only once the robot has docked.
    if (message.isDocked) this.toppingUp[message.use ? 'add' : 'delete'](host);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit') this.forget(host);
    if (event.event === 'body' && event.requestReason)
      this.toppingUp[event.requestReason === 'top-up' ? 'add' : 'delete'](host);
    if (event.event === 'roster') this.renewals.clear();
    if (event.event === 'body' && event.phase === 'leaving') this.noteDeparture(host);
    if (event.event === 'stop' || (event.event === 'body' && event.phase === 'requesting'))
      this.resuming.delete(host);
    if (event.event === 'renew') this.noteRenewal(host, event.pad);
  }

  private noteRenewal(host: Host, pad: number): void {
    // A robot that was put on a pad can leave it without an exit, and approach again later.
    if (robotBodyOf(host)?.onPad === null) return;
    const { nowMs } = host;
    const dockedMs = nowMs - (this.dockings.get(host)?.atMs ?? nowMs);
    if (Math.min(dockedMs, this.contactMs(host, pad)) > this.swarm.options.timing.leaseMs)
      this.renewals.set(host, { pad, atMs: nowMs });
  }

  private noteDeparture(host: Host): void {
    const renewal = this.renewals.get(host);
    if (this.wasSlowed(host)) this.slowed.add(host);
    // A renewal that arrives from now on is too late to save the charge.
    this.forget(host);
    if (renewal && this.covers(host, renewal)) this.covered.add(host);
  }

  /** A robot with a voltage gauge charges by time, and a current sensor shows only on or off. */
  private wasSlowed(host: Host): boolean {
    const [body, docking] = [robotBodyOf(host), this.dockings.get(host)];
    if (!docking || body?.battery?.kind.gauge !== 'voltage') return false;
    const { nowMs } = this.swarm.schedule;
    const [stayMs, lostMs] = [nowMs - docking.atMs, body.battery.lostMs(nowMs)];
    const gain = ((body.batteryPercent! - docking.percent) * stayMs) / (stayMs - lostMs);
    const goal = (host.charging.chargeTo * body.fullAt) / 100;
    const percent = docking.percent + gain;
    return lostMs > 0 && (percent >= goal - COMPLETE_WITHIN || !!body.jobs?.couldWorkWith(percent));
  }

  /** A robot needs up to one ordinary lease to renew after an outage, and to leave. */
  private covers(host: Host, { pad, atMs }: Renewal): boolean {
    const { swarm, deliveries } = this;
    const { timing } = swarm.options;
    const agoMs = host.nowMs - atMs;
    const members = [host, ...swarm.acceptorsOf(pad)];
    if (members.some((member) => deliveries.healthyMs(member) < agoMs)) return false;
    const reliableMs = dockedLeaseOf(timing) * (1 - 4 * timing.drift);
    const neededMs = timing.leaseMs + deliveries.transitMs;
    const renewableMs = Math.min(
      this.contactMs(host, pad),
      reliableMs - renewAfterMs(dockedLeaseOf(timing), timing),
    );
    return Math.max(reliableMs - agoMs, renewableMs) > neededMs;
  }

  private contactMs(host: Host, pad: number): number {
    const { swarm, deliveries } = this;
    return Math.min(
      ...swarm.acceptorsOf(pad).map((one) => deliveries.contactMs([host, one], 'lossless')),
    );
  }

  private forget(host: Host): void {
    this.covered.delete(host);
    this.renewals.delete(host);
    this.dockings.delete(host);
  }

  onDown(host: Host): void {
    this.forget(host);
    this.resuming.delete(host);
  }

  onChargeEnd(host: Host, cause: Interruption | null): void {
    const { swarm, streaks } = this;
    // Such a charge shows nothing about the robot, so it neither extends a series nor ends one.
    if (cause === 'misjudged' && this.slowed.has(host) && !this.readsEnough(host)) {
      swarm.countException('hidden-slowdown');
      return;
    }
    const isExcused = cause === 'misjudged' && this.readsEnough(host);
    if (isExcused) swarm.countException('formula-reads-high');
    const streak =
      cause === null || isExcused || !this.watched(host) ? 0 : (streaks.get(host) ?? 0) + 1;
    streaks.set(host, streak);
    if (streak >= MAX_INTERRUPTIONS)
      this.fail(
        `${streak} consecutive charges of ${host.name} were interrupted (reason: ${cause})`,
      );
    if (cause !== 'not-renewed') return;
    if (this.covered.has(host))
      this.fail(`${host.name} had to leave the pad, although no outage outlasted its docked lease`);
    this.expectRequest(host);
  }

  /** No robot can see that its owner's formula is too high. The outcomes count what that costs. */
  private readsEnough(host: Host): boolean {
    const { jobs, battery, batteryPercent } = robotBodyOf(host)!;
    return !!jobs?.couldWorkWith(battery!.apparentLevel(batteryPercent!));
  }

  private expectRequest(host: Host): void {
    this.resuming.add(host);
    this.swarm.schedule.after(0, () => {
      if (!this.resuming.delete(host)) return;
      const { held, battery, phase } = host.role!.describe();
      const isOptional = this.toppingUp.has(host) && mayWithdraw(host, this.swarm.options);
      if (isOptional || isBusy(host)) return;
      // A slow robot may finish its charge while it is leaving.
      const isUnfinished = typeof battery === 'number' && battery < host.charging.chargeTo;
      if (held || !isUnfinished || phase !== 'working') return;
      if (this.toppingUp.has(host) && battery > host.charging.requestBelow)
        this.swarm.countException('gauge-reads-high');
      else this.fail(`${host.name} did not resume its interrupted charge`);
    });
  }
}
