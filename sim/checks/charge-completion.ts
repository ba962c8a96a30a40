/**
 * L4: charges finish. No outage that the docked lease covers interrupts a charge. A robot whose
 * lease was not renewed requests the pad again, unless it is full, was only topping up or has a job.
 * Once faults stop, no robot is interrupted three times in a row.
 */

import {
  dockedLeaseOf,
  isCorridor,
  type Message,
  renewAfterMs,
  useOfAttempt,
} from '../../src/protocol/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { reconnectMs } from '../faults/site.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote, Interruption } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import type { Check } from './check.ts';
import { isBusy, mayWithdraw } from './optional-charges.ts';

const MAX_INTERRUPTIONS = 3;
/** Events that never disturb a docked robot, and those that do not if its pad has a controller. */
const HARMLESS = ['heal', 'settle', 'back-up', 'lead', 'remove-sensor', 'step-wall-clock'];
const HARMLESS_WITH_CONTROLLER = ['pad-coverage', 'switch-off', 'travel'];

export class ChargeCompletion implements Check {
  readonly promise = 'L4';
  private readonly swarm: Swarm;
  /** Whether this robot's charges must finish, because no fault prevents it. */
  private watched: (host: Host) => boolean;
  private readonly streaks = new Map<Host, number>();
  /** All faults since the last heal are ones that a docked robot rides out. */
  private isCovered: boolean;
  private readonly faultsAreNoted: boolean;
  /** When docked robots will have renewed after the last outage. */
  private recoveredAtMs = 0;
  private readonly dockedAtMs = new Map<Host, number>();
  /** Robots that have had time to get their docked lease while `isCovered`. */
  private readonly covered = new Set<Host>();
  /** Robots that must request a pad again within the current step. */
  private readonly resuming = new Set<Host>();
  /** Robots whose last ENTER announced a top-up or standby, which need not be resumed. */
  private readonly toppingUp = new Set<Host>();

  /** `undisturbed`: the run has no faults, so all robots are watched. */
  constructor(swarm: Swarm, undisturbed: boolean, faultsAreNoted: boolean) {
    this.swarm = swarm;
    this.faultsAreNoted = faultsAreNoted;
    this.isCovered = faultsAreNoted;
    this.watched = () => undisturbed;
  }

  onFault(note: FaultNote): void {
    if (HARMLESS.includes(note.fault)) return;
    this.watched = () => false;
    this.streaks.clear();
    if (this.isRiddenOut(note)) return;
    this.isCovered = false;
    this.covered.clear();
  }

  private isRiddenOut({ fault, forMs }: FaultNote): boolean {
    const { options, schedule } = this.swarm;
    if (fault !== 'router-restart')
      return options.guard === 'controller' && HARMLESS_WITH_CONTROLLER.includes(fault);
    const isAlone = schedule.nowMs >= this.recoveredAtMs;
    const outageMs = (forMs ?? Number.POSITIVE_INFINITY) + reconnectMs(options.timing);
    this.recoveredAtMs = schedule.nowMs + outageMs + options.timing.leaseMs;
    return isAlone && this.covers(outageMs);
  }

  /** The outage may begin just before a renewal, and the robot needs time to retry and to leave. */
  private covers(outageMs: number): boolean {
    const { timing } = this.swarm.options;
    const leaseMs = dockedLeaseOf(timing);
    const reliableMs = leaseMs * (1 - 4 * timing.drift) - renewAfterMs(leaseMs, timing);
    return outageMs + timing.leaseMs < reliableMs;
  }

  onHeal(servable: readonly Host[]): void {
    this.isCovered = this.faultsAreNoted;
    this.onSettle(servable);
  }

  onSettle(servable: readonly Host[]): void {
    this.watched = (host) => servable.includes(host);
  }

  onDock(host: Host): void {
    this.dockedAtMs.set(host, this.swarm.schedule.nowMs);
  }

  onSay(host: Host, message: Message): void {
    if (message.kind !== 'enter' || isCorridor(this.swarm.roster, message.pad)) return;
    if (useOfAttempt(message.attempt) === 'charge') this.toppingUp.delete(host);
    else this.toppingUp.add(host);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit') this.forget(host);
    // A renewal that arrives from now on is too late to save the charge.
    if (event.event === 'body' && event.phase === 'leaving') this.dockedAtMs.delete(host);
    if (event.event === 'stop' || (event.event === 'body' && event.phase === 'requesting'))
      this.resuming.delete(host);
    if (event.event !== 'renew' || !this.isCovered || !this.covers(longestStallMs(this.swarm)))
      return;
    const { schedule, options } = this.swarm;
    const dockedMs = schedule.nowMs - (this.dockedAtMs.get(host) ?? schedule.nowMs);
    if (dockedMs > options.timing.leaseMs) this.covered.add(host);
  }

  private forget(host: Host): void {
    this.covered.delete(host);
    this.dockedAtMs.delete(host);
  }

  onDown(host: Host): void {
    this.forget(host);
    this.resuming.delete(host);
  }

  onChargeEnd(host: Host, cause: Interruption | null): void {
    const { swarm, streaks } = this;
    const streak = cause === null || !this.watched(host) ? 0 : (streaks.get(host) ?? 0) + 1;
    streaks.set(host, streak);
    if (streak >= MAX_INTERRUPTIONS)
      swarm.fail(
        'L4',
        `${streak} consecutive charges of ${host.name} were interrupted (reason: ${cause})`,
      );
    if (cause !== 'not-renewed') return;
    if (this.covered.has(host))
      swarm.fail(
        'L4',
        `${host.name} had to leave the pad, although no outage outlasted its docked lease`,
      );
    this.expectRequest(host);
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
      else this.swarm.fail('L4', `${host.name} did not resume its interrupted charge`);
    });
  }
}

/** A stall of the robot may be followed by one of its acceptor. */
export function longestStallMs({ options: { radio } }: Swarm): number {
  return radio.medium === 'switched' ? 2 * (radio.stalls?.maxMs ?? 0) : 0;
}
