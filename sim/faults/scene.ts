/** The context in which a storm triggers a fault, with helpers that draw its parameters. */
import type { Chance } from '../world/chance.ts';
import type { Host } from '../world/host.ts';
import type { FaultEffects } from './effects.ts';

/** `Injected` is the union of the script events that the fault may inject. */
export interface Scene<Injected = never> {
  readonly injector: FaultEffects;
  readonly chance: Chance;
  readonly beatMs: number;
  readonly inject: (event: Injected) => void;
}

type Untimed<Injected> = Injected extends unknown ? Omit<Injected, 'atMs'> : never;

/** Injects an event at the current time. */
export function act<Injected>(scene: Scene<Injected>, event: NoInfer<Untimed<Injected>>): void {
  scene.inject({ ...event, atMs: scene.injector.swarm.schedule.nowMs } as Injected);
}

/** Injects an event after a delay, unless a heal comes first. */
export function later<Injected>(
  scene: Scene<Injected>,
  afterMs: number,
  event: NoInfer<Untimed<Injected>>,
): void {
  const { injector } = scene;
  const { heals } = injector;
  injector.swarm.schedule.after(afterMs, () => {
    if (heals === injector.heals) act(scene, event);
  });
}

export function some({ injector, chance }: Scene): Host {
  return chance.pick(injector.swarm.processes);
}

export function beats({ chance, beatMs }: Scene, low: number, high: number): number {
  return chance.between(low, high) * beatMs;
}

/** A random duration, given in minutes of body time. */
export function bodyMinutes({ chance, injector }: Scene, low: number, high: number): number {
  return (chance.between(low, high) * 60_000) / injector.swarm.options.speed;
}

export function shuffled({ chance }: Scene, hosts: readonly Host[]): Host[] {
  return hosts
    .map((host) => ({ host, key: chance.uint32() }))
    .sort((a, b) => a.key - b.key)
    .map(({ host }) => host);
}
