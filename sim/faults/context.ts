/** The context in which a storm triggers a fault, with helpers that draw its parameters. */

import type { Host } from '../world/host.ts';
import type { RandomStream } from '../world/random-stream.ts';
import type { FaultEffects } from './effects.ts';

/** `Injected` is the union of the script events that the fault may inject. */
export interface FaultContext<Injected = never> {
  readonly effects: FaultEffects;
  readonly random: RandomStream;
  readonly beatMs: number;
  readonly inject: (event: Injected) => void;
}

type Untimed<Injected> = Injected extends unknown ? Omit<Injected, 'atMs'> : never;

/** Injects an event at the current time. */
export function inject<Injected>(
  context: FaultContext<Injected>,
  event: NoInfer<Untimed<Injected>>,
): void {
  context.inject({ ...event, atMs: context.effects.swarm.schedule.nowMs } as Injected);
}

/** Injects an event after a delay, unless a heal comes first. */
export function injectLater<Injected>(
  context: FaultContext<Injected>,
  afterMs: number,
  event: NoInfer<Untimed<Injected>>,
): void {
  context.effects.later(afterMs, () => inject(context, event));
}

export function randomHost({ effects, random }: FaultContext): Host {
  return random.pick(effects.swarm.processes);
}

/** The id of a pad, with or without a controller. */
export function randomPad({ effects, random }: FaultContext): string {
  return random.pick(effects.swarm.roster.pads.filter(({ corridor }) => !corridor)).id;
}

export function randomBeats({ random, beatMs }: FaultContext, low: number, high: number): number {
  return random.between(low, high) * beatMs;
}

/** A random duration, given in minutes of body time. */
export function randomBodyMinutes(
  { random, effects }: FaultContext,
  low: number,
  high: number,
): number {
  return (random.between(low, high) * 60_000) / effects.swarm.options.speed;
}

export function shuffled({ random }: FaultContext, hosts: readonly Host[]): Host[] {
  return hosts
    .map((host) => ({ host, key: random.uint32() }))
    .sort((a, b) => a.key - b.key)
    .map(({ host }) => host);
}
