/** The context in which a storm triggers a fault. It draws the parameters and injects the events. */

import type { Host } from '../world/host.ts';
import type { RandomStream } from '../world/random-stream.ts';
import type { Swarm } from '../world/swarm.ts';
import type { FaultEffects } from './effects.ts';

type Untimed<Injected> = Injected extends unknown ? Omit<Injected, 'atMs'> : never;

/** `Injected` is the union of the script events that the fault may inject. */
export class FaultContext<Injected = never> {
  readonly effects: FaultEffects;
  readonly swarm: Swarm;
  readonly random: RandomStream;
  readonly beatMs: number;
  readonly injectTimed: (event: Injected) => void;

  constructor(effects: FaultEffects, random: RandomStream, injectTimed: (event: Injected) => void) {
    this.effects = effects;
    this.swarm = effects.swarm;
    this.random = random;
    this.beatMs = effects.swarm.options.timing.beatMs;
    this.injectTimed = injectTimed;
  }

  /** Injects an event at the current time. */
  inject(event: Untimed<Injected>): void {
    this.injectTimed({ ...event, atMs: this.swarm.schedule.nowMs } as Injected);
  }

  /** Injects an event after a delay, unless a heal comes first. */
  injectLater(afterMs: number, event: Untimed<Injected>): void {
    this.effects.later(afterMs, () => this.inject(event));
  }

  randomHost(): Host {
    return this.random.pick(this.swarm.processes);
  }

  randomRobot(): string {
    return this.random.pick(this.swarm.robots).name;
  }

  /** The id of a pad, with or without a controller. */
  randomPad(): string {
    return this.random.pick(this.swarm.roster.pads.filter(({ corridor }) => !corridor)).id;
  }

  randomBeats(low: number, high: number): number {
    return this.random.between(low, high) * this.beatMs;
  }

  /** A random duration, given in minutes of body time. */
  randomBodyMinutes(low: number, high: number): number {
    return (this.random.between(low, high) * 60_000) / this.swarm.options.speed;
  }

  shuffled(hosts: readonly Host[]): Host[] {
    return hosts
      .map((host) => ({ host, key: this.random.uint32() }))
      .sort((a, b) => a.key - b.key)
      .map(({ host }) => host);
  }
}
