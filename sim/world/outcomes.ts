/** Counts the outcomes of a run: dockings, completed and interrupted charges, empty batteries. */

import { sum } from '../../src/common/sum.ts';
import { isCorridor, type Roster } from '../../src/protocol/index.ts';
import type { BodyCommand, MemberStatus } from '../../src/roles/index.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from './body.ts';
import type { ClosedFigures, ClosedTime } from './closed-time.ts';
import { sumByKey } from './counts.ts';
import type { DownReason } from './failure.ts';
import type { FalseSignals } from './false-signals.ts';
import type { Host } from './host.ts';
import type { Interruption, Notify, Observer } from './observer.ts';

const SEEKING = new Set<MemberStatus['phase'] | undefined>([
  'requesting',
  'waiting',
  'approaching',
]);

export interface Outcomes extends ClosedFigures {
  /** A body came onto the contacts of a pad. */
  readonly dockings: number;
  /** The robot left when it was full, or as planned to make room for another. */
  readonly chargesCompleted: number;
  readonly chargesInterrupted: number;
  /** How often a battery reached its cut-off. */
  readonly ranEmpty: number;
  /** How many fewer that would be under a central dispatcher. Only a finished run is compared. */
  readonly avoidablyEmpty?: number;
  /** A program received `ready` although its battery lacked the charge and could take it. */
  readonly falseReady: number;
  /** Alarms about a battery, a gauge or a charger that had no such problem. */
  readonly falseAlarms: number;
  /** A robot was sent to a pad while another body was in the way. */
  readonly sentToOccupiedPad?: number;
  /** An alarm made the simulated operator release a pad, or carry a robot away from one. */
  readonly personNeeded?: number;
  /** The interrupted charges by cause. */
  readonly interruptions: Readonly<Partial<Record<Interruption, number>>>;
}

export function sumOutcomes(all: readonly Outcomes[]): Outcomes {
  const totals = <Key extends Exclude<keyof Outcomes, 'interruptions'>>(...keys: Key[]) =>
    Object.fromEntries(keys.map((key) => [key, sum(all.map((one) => one[key] ?? 0))])) as Record<
      Key,
      number
    >;
  const causes = Object.entries(sumByKey(all.map(({ interruptions }) => interruptions)));
  return {
    ...totals('dockings', 'chargesCompleted', 'chargesInterrupted', 'ranEmpty'),
    ...(all.some((one) => 'avoidablyEmpty' in one) && totals('avoidablyEmpty')),
    ...totals('falseReady', 'falseAlarms', 'sentToOccupiedPad', 'personNeeded', 'closedPadMs'),
    longestClosedPadMs: Math.max(0, ...all.map((one) => one.longestClosedPadMs ?? 0)),
    interruptions: Object.fromEntries(causes.sort(([a], [b]) => (a < b ? -1 : 1))),
  };
}

/** The parts of a swarm that `OutcomeCounter` uses. */
interface CountedSwarm {
  readonly roster: Roster;
  readonly robots: readonly Host[];
  readonly signals: FalseSignals;
  readonly closedTime: ClosedTime;
  robotsInTheWay(pad: number, sent: Host): readonly Host[];
  readonly notify: Notify;
}

/** A charge with a realistic battery is complete within this many points of its goal. */
const COMPLETE_WITHIN = 10;
/** Such a battery is full within this many points, because the robot may have used one since. */
const FULL_WITHIN = 1;

export function isCharging({ role }: Host): boolean {
  return role?.describe().phase === 'charging';
}

export class OutcomeCounter implements Observer {
  private dockings = 0;
  private chargesCompleted = 0;
  private ranEmpty = 0;
  private sentToOccupiedPad = 0;
  private personNeeded = 0;
  /** The pads that a person has released since their last admission. */
  private readonly released = new Set<number>();
  private readonly interruptions: Partial<Record<Interruption, number>> = {};
  /** Robots whose charge has begun and not ended. */
  private readonly charging = new Set<Host>();
  /** Those of them that have stopped for an update, and have yet to continue. */
  private readonly restarting = new Set<Host>();
  /** Those of them that continue without a lease. */
  private readonly outstaying = new Set<Host>();
  /** By pad: who has asked for it since its last turn. An occupant does not hear of a withdrawal. */
  private readonly requests = new Map<number, readonly Host[]>();
  private readonly swarm: CountedSwarm;

  constructor(swarm: CountedSwarm) {
    this.swarm = swarm;
  }

  get total(): Outcomes {
    const { dockings, chargesCompleted, ranEmpty, sentToOccupiedPad, interruptions } = this;
    const chargesInterrupted = Object.values(interruptions).reduce((sum, one) => sum + one, 0);
    const counts = { dockings, chargesCompleted, chargesInterrupted, ranEmpty };
    const { falseReady, falseAlarms } = this.swarm.signals;
    return {
      ...counts,
      falseReady,
      falseAlarms,
      sentToOccupiedPad,
      personNeeded: this.personNeeded,
      ...this.swarm.closedTime.figures,
      interruptions: { ...interruptions },
    };
  }

  /** Several members may ask for the same release, and a lost command is repeated. */
  noteRelease(pad: number): void {
    if (!this.released.has(pad)) this.personNeeded += 1;
    this.released.add(pad);
  }

  noteRemoval(): void {
    this.personNeeded += 1;
  }

  onDrive(host: Host, command: BodyCommand): void {
    if (command.do === 'approach' && this.swarm.robotsInTheWay(command.pad, host).length > 0)
      this.sentToOccupiedPad += 1;
    if (command.do === 'leave') this.onUndock(host);
  }

  onDock(host: Host): void {
    this.dockings += 1;
    if (host.alive) this.charging.add(host);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'request')
      this.requests.set(event.pad, [...(this.requests.get(event.pad) ?? []), host]);
    if (event.event === 'enter') {
      this.released.delete(event.pad);
      this.outstaying.delete(host);
      if (event.resumed) this.restarting.delete(host);
    }
    if (event.event === 'body' && event.phase !== 'parked' && this.restarting.delete(host))
      this.end(host, 'restart');
    if (event.event !== 'exit' || isCorridor(this.swarm.roster, event.pad)) return;
    if (event.reason === 'restart') {
      this.restarting.add(host);
      return;
    }
    if (event.reason === 'lease-over' && isCharging(host)) {
      this.outstaying.add(host);
      return;
    }
    this.outstaying.delete(host);
    const wasWanted = this.requests.get(event.pad)?.some((other) => other !== host);
    this.requests.delete(event.pad);
    this.end(host, event.reason === 'done' ? null : event.reason, wasWanted);
  }

  onUndock(host: Host): void {
    if (this.outstaying.delete(host)) this.end(host, 'lease-over');
  }

  onDown(host: Host, reason: DownReason): void {
    if (reason === 'battery empty') this.ranEmpty += 1;
    if (reason === 'stopped' && this.restarting.has(host)) return;
    this.restarting.delete(host);
    this.end(host, 'robot-down');
  }

  /** A full battery counts as a completed charge, whatever the exit reason. */
  private end(host: Host, given: Interruption | null, wasWanted = false): void {
    if (!this.charging.delete(host)) return;
    const body = robotBodyOf(host);
    const { chargeTo } = host.charging;
    const fullAt = body?.fullAt ?? 100;
    // With a voltage gauge, `chargeTo` is a share of what the battery holds.
    const isShare = body?.battery?.kind.gauge === 'voltage';
    const goal = isShare ? (chargeTo * fullAt) / 100 : Math.min(chargeTo, fullAt);
    const missing = goal - (body?.batteryPercent ?? 0);
    const isMisjudged =
      missing > COMPLETE_WITHIN && !!body?.battery && !wasWanted && !this.hasReasonToLeave(host);
    const cause =
      missing <= (body?.battery ? FULL_WITHIN : 0)
        ? null
        : (given ?? (isMisjudged ? 'misjudged' : null));
    if (cause === null) this.chargesCompleted += 1;
    else this.interruptions[cause] = (this.interruptions[cause] ?? 0) + 1;
    this.swarm.notify('onChargeEnd', host, cause);
  }

  /** Another robot wants a pad, or the program has a job for which the battery is charged. */
  private hasReasonToLeave(host: Host): boolean {
    const { jobs, batteryPercent } = robotBodyOf(host)!;
    const isQueued = (other: Host): boolean =>
      other !== host && SEEKING.has(other.role?.describe().phase);
    return !!jobs?.couldWorkWith(batteryPercent!) || this.swarm.robots.some(isQueued);
  }
}
