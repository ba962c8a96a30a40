/** Builds a new simulated environment for one run of one algorithm under a profile. */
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
  /** Added to the profile's own conditions. */
  readonly weather?: Partial<Weather> | undefined;
  /** Whether frames can be lost even on a lossless radio. */
  readonly mayLose?: boolean;
}

export interface Stage {
  readonly contest: Contest;
  readonly world: World;
  /** Runs until there are `entries` entries, or for at most `maxMs`. */
  until(entries: number, mostMs: number): void;
}

/** Returns the environment, and the channel conditions to set on its air. */
export function worldOf(place: Place): { readonly world: World; readonly weather: Weather } {
  const { profile, robots, medium, seed, weather, mayLose = false } = place;
  const { radio, crossTraffic } = profile;
  const schedule = new Schedule();
  const traffic = crossTraffic && new CrossTraffic({ ...crossTraffic, schedule, seed });
  const names = Array.from({ length: robots + 1 }, (_, station) => `${station}`);
  const world: World = {
    ...{ schedule, seed, robots, radio, medium, timing: timingAt(profile, robots) },
    // The papers assume no loss, so use the reliable link wherever frames can be lost.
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

/** The end-to-end time of a typical frame under a profile. */
export function frameMsAt({ radio }: Profile): number {
  return frameMsOn(radio);
}
