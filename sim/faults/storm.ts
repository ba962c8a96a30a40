/**
 * Random fault injection. A storm is a seeded sequence of the scenario's faults. It ends with a
 * heal, after which every servable robot must be served. Storms repeat until the run ends.
 */

import { dockedLeaseOf, majority } from '../../src/protocol/index.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { FaultContext } from './context.ts';
import { FAULTS, type FaultName, type TimedEvent } from './faults.ts';
import type { FaultInjector } from './injector.ts';
import { isReconciled, reconcileMs } from './repairs.ts';

interface StormOptions {
  readonly faults: readonly FaultName[];
  readonly forMs: number;
  /** Maximum time from a heal until all robots are served (`servedWithinMs`). */
  readonly recoveryMs: number;
  /** Whether all robots have been served since the heal. */
  readonly served: () => boolean;
  /** Cancels the liveness deadlines of the last heal, because new faults begin. */
  readonly interrupt: () => void;
}

/** In beats: a storm's duration, the gap between faults, and the longest pause after recovery. */
const STORM_BEATS = [60, 300] as const;
const GAP_BEATS = [0.2, 5] as const;
const CALM_BEATS = 30;
/**
 * For faults in body time, in body minutes: a storm's extra duration, and the gap between faults.
 */
const STORM_MINUTES = [30, 240] as const;
const GAP_MINUTES = [0.1, 4] as const;
/** The mean number of faults in a burst, and the pause after it in body minutes. */
const BURST_FAULTS = 12;
const PAUSE_MINUTES = [1, 25] as const;
/** Time for a graceful stop to finish. */
const SETTLING_BEATS = [5, 30] as const;
/** The operator comes late to a fork, so that it is checked without other faults. */
const FORK_BEATS = 80;
/** Share of the storms that kill a robot permanently, while enough robots remain. */
const DEATH_SHARE = 0.15;
/** Factors for the gap between faults. With long gaps the swarm recovers in between. */
const SPREADS = [1, 1, 3, 10] as const;
/** Light frame loss between storms, and its probability. */
const CALM_LOSS = { loss: 0.05, probability: 0.5 };

export class Storms {
  private readonly injector: FaultInjector;
  private readonly options: StormOptions;
  private readonly random: RandomStream;
  private readonly context: FaultContext<TimedEvent>;
  /** Operator actions draw from a separate stream, which keeps existing seeds stable. */
  private readonly operator: FaultContext<TimedEvent>;
  private readonly bodies: FaultContext<TimedEvent>;
  private readonly bodyFaults: readonly FaultName[];
  private readonly drawn: readonly FaultName[];
  private readonly operatorFaults: readonly FaultName[];
  private readonly lasting: readonly FaultName[];
  private endsAtMs = 0;
  private spread = 1;
  /** The number of repairs at the last reconciliation. */
  private reconciled = 0;

  constructor(injector: FaultInjector, options: StormOptions) {
    this.injector = injector;
    this.options = options;
    this.random = new RandomStream(injector.swarm.seed, 'storm');
    const { seed } = injector.swarm;
    this.context = injector.contextFor(this.random);
    this.operator = injector.contextFor(new RandomStream(seed, 'people'));
    const isOperatorFault = (fault: FaultName): boolean => FAULTS[fault].share !== undefined;
    this.operatorFaults = options.faults.filter(isOperatorFault);
    this.lasting = options.faults.filter((fault) => FAULTS[fault].lasts);
    this.bodies = injector.contextFor(new RandomStream(seed, 'bodies'));
    this.bodyFaults = options.faults.filter((fault) => FAULTS[fault].inBodyTime);
    const apart = [...this.operatorFaults, ...this.lasting, ...this.bodyFaults];
    this.drawn = options.faults.filter((fault) => !apart.includes(fault));
  }

  /** Schedules the first storm shortly after the start. Call once. */
  begin(): void {
    if (this.options.faults.length === 0) return;
    const { schedule } = this.injector.swarm;
    const isCalm = this.lasting.length === this.options.faults.length;
    schedule.after(this.context.randomBeats(2, 15), () =>
      isCalm ? this.triggerLasting() : this.beginStorm(),
    );
  }

  private beginStorm(): void {
    const { schedule } = this.injector.swarm;
    const { forMs, recoveryMs } = this.options;
    const longerMs =
      this.bodyFaults.length > 0 ? this.bodies.randomBodyMinutes(...STORM_MINUTES) : 0;
    const stormMs = this.context.randomBeats(...STORM_BEATS) + longerMs;
    // A run that is too short for a storm and a recovery has a storm for half its time.
    const lastEndMs = Math.max(forMs - recoveryMs, forMs / 2);
    this.endsAtMs = Math.min(schedule.nowMs + stormMs, lastEndMs);
    if (schedule.nowMs >= this.endsAtMs) return;
    this.options.interrupt();
    this.spread = this.random.pick(SPREADS);
    this.triggerNext();
    if (this.bodyFaults.length > 0) this.triggerBodyFault();
  }

  private triggerBodyFault(): void {
    const { injector, bodies } = this;
    FAULTS[bodies.random.pick(this.bodyFaults)].trigger(bodies);
    const gapMs = this.spread * bodies.randomBodyMinutes(...GAP_MINUTES);
    injector.effects.later(gapMs, () => this.triggerBodyFault());
  }

  private triggerNext(): void {
    const { random, context, operator, drawn } = this;
    const { schedule } = this.injector.swarm;
    if (schedule.nowMs >= this.endsAtMs) {
      this.endStorm();
      return;
    }
    if (drawn.length > 0) FAULTS[random.pick(drawn)].trigger(context);
    for (const { share = 1, trigger } of this.operatorFaults.map((fault) => FAULTS[fault]))
      if (drawn.length === 0 || operator.random.happens(share)) trigger(operator);
    const gapMs = this.spread * this.context.randomBeats(...GAP_BEATS) + this.pauseMs();
    schedule.after(gapMs, () => this.triggerNext());
  }

  /** What people do takes hours to show, so the other faults then come in bursts. */
  private pauseMs(): number {
    if (!this.options.faults.includes('people') || !this.random.happens(1 / BURST_FAULTS)) return 0;
    const leftMs = this.endsAtMs - this.injector.swarm.schedule.nowMs;
    return Math.min(leftMs, this.context.randomBodyMinutes(...PAUSE_MINUTES));
  }

  private endStorm(): void {
    if (this.random.happens(DEATH_SHARE)) this.killRobot();
    this.heal();
  }

  private heal(): void {
    const { injector, random } = this;
    const { schedule, members } = injector.swarm;
    injector.inject({ do: 'heal', atMs: schedule.nowMs });
    if (members.isSplit || members.sides.repairCount > this.reconciled) {
      this.reconcile();
      return;
    }
    const wet = random.happens(CALM_LOSS.probability) && this.options.faults.includes('loss');
    if (wet) injector.swarm.network.impairments.loss = CALM_LOSS.loss;
    if (this.lasting.length > 0) this.triggerLasting();
    this.awaitRecovery();
  }

  /** After repairs, an operator restores the members. The swarm is then healed again. */
  private reconcile(): void {
    const { injector, operator } = this;
    const { swarm } = injector;
    const { schedule, members, options } = swarm;
    this.options.interrupt();
    const lateMs = FORK_BEATS * options.timing.beatMs + dockedLeaseOf(options.timing);
    const startMs = schedule.nowMs + (members.isSplit ? operator.random.between(0, lateMs) : 0);
    const { name: robot } = operator.random.pick(swarm.robots);
    injector.schedule({ do: 'reconcile', atMs: startMs, robot });
    const poll = (): void => {
      if (isReconciled(swarm) || schedule.nowMs >= startMs + reconcileMs(swarm)) {
        this.reconciled = members.sides.repairCount;
        this.heal();
      } else schedule.after(this.context.beatMs, poll);
    };
    schedule.at(startMs + this.context.beatMs, poll);
  }

  /** Injects the faults that last until the next heal or the end of the run. */
  private triggerLasting(): void {
    const { injector, operator } = this;
    for (const fault of this.lasting) FAULTS[fault].trigger(operator);
    injector.effects.later(this.context.randomBeats(...SETTLING_BEATS), () => this.settle());
  }

  /** A roster change that was still pending alters who can be served, so the faults settle again. */
  private settle(): void {
    const { injector, endsAtMs } = this;
    const { schedule, members } = injector.swarm;
    const { version } = members;
    injector.inject({ do: 'settle', atMs: schedule.nowMs });
    const watch = (): void => {
      if (endsAtMs !== this.endsAtMs && schedule.nowMs < this.endsAtMs) return;
      if (version === members.version) schedule.after(this.context.beatMs, watch);
      else this.settle();
    };
    watch();
  }

  /** Kills one robot permanently, provided that a majority with intact disks remains. */
  private killRobot(): void {
    const { swarm } = this.injector;
    const { members, options, schedule } = swarm;
    const fit = members.robots.filter((host) => !host.dead && !host.disk.lost);
    const spare = options.late ? 1 : 0;
    if (fit.length <= majority(members.robots.length) + spare) return;
    const member = this.random.pick(fit).name;
    this.injector.inject({ do: 'crash', atMs: schedule.nowMs, member, forMs: null, torn: false });
  }

  /** The next storm waits until all robots have been served. */
  private awaitRecovery(): void {
    const { schedule, members } = this.injector.swarm;
    // A robot that a person has rescued may bring another history back.
    if (members.isSplit) {
      this.heal();
      return;
    }
    const next = this.options.served() ? () => this.beginStorm() : () => this.awaitRecovery();
    schedule.after(this.context.randomBeats(1, CALM_BEATS), next);
  }
}
