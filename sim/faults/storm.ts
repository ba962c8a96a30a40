/**
 * Random fault injection. A storm is a seeded sequence of the scenario's faults. It ends with a
 * heal, after which every servable robot must be served. Storms repeat until the run ends.
 */

import { majority } from '../../src/protocol/index.ts';
import { Chance } from '../world/chance.ts';
import { FAULTS, type FaultName, type TimedEvent } from './faults.ts';
import type { FaultInjector } from './injector.ts';
import { bodyMinutes, type Scene } from './scene.ts';

export interface StormOptions {
  readonly faults: readonly FaultName[];
  readonly forMs: number;
  /** Maximum time from a heal until all robots are served (`servedWithinMs`). */
  readonly peaceMs: number;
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
/** Time for a graceful stop to finish. */
const SETTLING_BEATS = [5, 30] as const;
/** Share of the storms that kill a robot permanently, while enough robots remain. */
const DEATHS = 0.15;
/** Factors for the gap between faults. With long gaps the swarm recovers in between. */
const SPREADS = [1, 1, 3, 10] as const;
/** Light frame loss between storms, and its probability. */
const DRIZZLE = { loss: 0.05, probability: 0.5 };

export class Storms {
  private readonly injector: FaultInjector;
  private readonly options: StormOptions;
  private readonly chance: Chance;
  private readonly scene: Scene<TimedEvent>;
  /** Operator actions draw from a separate stream, which keeps existing seeds stable. */
  private readonly people: Scene<TimedEvent>;
  private readonly bodies: Scene<TimedEvent>;
  private readonly ofBodies: readonly FaultName[];
  private readonly drawn: readonly FaultName[];
  private readonly ofPeople: readonly FaultName[];
  private readonly lasting: readonly FaultName[];
  private endsAtMs = 0;
  private spread = 1;

  constructor(injector: FaultInjector, options: StormOptions) {
    this.injector = injector;
    this.options = options;
    this.chance = new Chance(injector.swarm.seed, 'storm');
    const { seed } = injector.swarm;
    this.scene = injector.contextFor(this.chance);
    this.people = injector.contextFor(new Chance(seed, 'people'));
    const isOfPeople = (fault: FaultName): boolean => FAULTS[fault].share !== undefined;
    this.ofPeople = options.faults.filter(isOfPeople);
    this.lasting = options.faults.filter((fault) => FAULTS[fault].lasts);
    this.bodies = injector.contextFor(new Chance(seed, 'bodies'));
    this.ofBodies = options.faults.filter((fault) => FAULTS[fault].inBodyTime);
    const apart = [...this.ofPeople, ...this.lasting, ...this.ofBodies];
    this.drawn = options.faults.filter((fault) => !apart.includes(fault));
  }

  /** Schedules the first storm shortly after the start. Call once. */
  begin(): void {
    if (this.options.faults.length === 0) return;
    const { schedule } = this.injector.swarm;
    const isCalm = this.lasting.length === this.options.faults.length;
    schedule.after(this.beats([2, 15]), () => (isCalm ? this.last() : this.blow()));
  }

  private blow(): void {
    const { schedule } = this.injector.swarm;
    const { forMs, peaceMs } = this.options;
    const longerMs = this.ofBodies.length > 0 ? bodyMinutes(this.bodies, ...STORM_MINUTES) : 0;
    const stormMs = this.beats(STORM_BEATS) + longerMs;
    // A run that is too short for a storm and a recovery has a storm for half its time.
    const lastEndMs = Math.max(forMs - peaceMs, forMs / 2);
    this.endsAtMs = Math.min(schedule.nowMs + stormMs, lastEndMs);
    if (schedule.nowMs >= this.endsAtMs) return;
    this.options.interrupt();
    this.spread = this.chance.pick(SPREADS);
    this.strike();
    if (this.ofBodies.length > 0) this.strikeBodies(this.injector.effects.heals);
  }

  private strikeBodies(heals: number): void {
    const { injector, bodies } = this;
    if (heals !== injector.effects.heals) return;
    FAULTS[bodies.chance.pick(this.ofBodies)].strike(bodies);
    const gapMs = this.spread * bodyMinutes(bodies, ...GAP_MINUTES);
    injector.swarm.schedule.after(gapMs, () => this.strikeBodies(heals));
  }

  private strike(): void {
    const { chance, scene, people, drawn } = this;
    const { schedule } = this.injector.swarm;
    if (schedule.nowMs >= this.endsAtMs) {
      this.calm();
      return;
    }
    if (drawn.length > 0) FAULTS[chance.pick(drawn)].strike(scene);
    for (const { share = 1, strike } of this.ofPeople.map((fault) => FAULTS[fault]))
      if (drawn.length === 0 || people.chance.happens(share)) strike(people);
    schedule.after(this.spread * this.beats(GAP_BEATS), () => this.strike());
  }

  private calm(): void {
    const { injector, chance } = this;
    const { schedule } = injector.swarm;
    if (chance.happens(DEATHS)) this.bury();
    injector.act({ do: 'heal', atMs: schedule.nowMs });
    const wet = chance.happens(DRIZZLE.probability) && this.options.faults.includes('loss');
    if (wet) injector.swarm.air.weather.loss = DRIZZLE.loss;
    if (this.lasting.length > 0) this.last();
    this.watch();
  }

  /** Injects the faults that last until the next heal or the end of the run. */
  private last(): void {
    const { injector, people } = this;
    for (const fault of this.lasting) FAULTS[fault].strike(people);
    const { heals } = injector.effects;
    injector.swarm.schedule.after(this.beats(SETTLING_BEATS), () => {
      if (heals === injector.effects.heals)
        injector.act({ do: 'settle', atMs: injector.swarm.schedule.nowMs });
    });
  }

  /** Kills one robot permanently, provided that a majority with intact disks remains. */
  private bury(): void {
    const { swarm } = this.injector;
    const { members, options, schedule } = swarm;
    const fit = members.robots.filter((host) => !host.dead && !host.disk.lost);
    const spare = options.late ? 1 : 0;
    if (fit.length <= majority(members.robots.length) + spare) return;
    const member = this.chance.pick(fit).name;
    this.injector.act({ do: 'crash', atMs: schedule.nowMs, member, forMs: null, torn: false });
  }

  /** The next storm waits until all robots have been served. */
  private watch(): void {
    const { schedule } = this.injector.swarm;
    const next = this.options.served() ? () => this.blow() : () => this.watch();
    schedule.after(this.beats([1, CALM_BEATS]), next);
  }

  private beats([low, high]: readonly [number, number]): number {
    return this.chance.between(low, high) * this.scene.beatMs;
  }
}
