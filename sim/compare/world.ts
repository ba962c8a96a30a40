/** A fresh world for one run of one algorithm at one place. */
import { CALM, type Weather } from '../air/weather.ts';
import { Ledger } from '../faults/ledger.ts';
import { Schedule } from '../world/schedule.ts';
import type { Contender } from './baselines/exclusion/contenders.ts';
import { frameMsOn } from './baselines/frame.ts';
import type { Medium } from './baselines/medium.ts';
import type { World } from './baselines/processes.ts';
import { CrossTraffic } from './cross-traffic.ts';
import { Contest, type Work } from './exclusion/contest.ts';
import { type Profile, timingAt } from './profiles.ts';

export interface Place {
  readonly profile: Profile;
  readonly robots: number;
  readonly medium: Medium;
  readonly seed: number;
  /** Besides what the profile has. */
  readonly weather?: Partial<Weather> | undefined;
  /** Frames may get lost, whatever the radio. */
  readonly mayLose?: boolean;
}

export interface Stage {
  readonly contest: Contest;
  readonly world: World;
  /** Lets virtual time pass until there are so many entries, or `mostMs` are over. */
  until(entries: number, mostMs: number): void;
}

/** A world, and the weather that its air shall have. */
export function worldOf(place: Place): { readonly world: World; readonly weather: Weather } {
  const { profile, robots, medium, seed, weather, mayLose = false } = place;
  const { radio, crossTraffic } = profile;
  const schedule = new Schedule();
  const traffic = crossTraffic && new CrossTraffic({ ...crossTraffic, schedule, seed });
  const names = Array.from({ length: robots + 1 }, (_, station) => `${station}`);
  const world: World = {
    ...{ schedule, seed, robots, radio, medium, timing: timingAt(profile, robots) },
    // Papers take for granted that nothing gets lost: where something does, a link sees to it.
    acknowledged: radio.medium === 'shared' || mayLose,
    fate: traffic ?? new Ledger({ seed, names, script: [], log: null }),
  };
  return { world, weather: { ...(traffic?.weather ?? CALM), ...weather } };
}

export function stageOf(contender: Contender, place: Place, work: Work): Stage {
  const { world, weather } = worldOf(place);
  const { schedule } = world;
  const contest = new Contest(contender, world, work);
  contest.group.air.weather = weather;
  return {
    contest,
    world,
    until: (entries, mostMs) =>
      schedule.run(schedule.nowMs + mostMs, () => contest.entries.length >= entries),
  };
}

/** The time of an ordinary frame there. */
export function frameMsAt({ radio }: Profile): number {
  return frameMsOn(radio);
}
