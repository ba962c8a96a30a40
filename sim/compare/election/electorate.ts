/** A fresh group for one run of one election algorithm, with a leader on whom all agree. */
import type { Timing } from '../../../src/protocol/index.ts';
import { Chance } from '../../world/chance.ts';
import type { Schedule } from '../../world/schedule.ts';
import type { Candidate } from '../baselines/election/candidates.ts';
import type { Order } from '../baselines/election/watch.ts';
import { type Place, worldOf } from '../world.ts';
import { Reign } from './reign.ts';

export interface Electorate {
  readonly reign: Reign;
  readonly schedule: Schedule;
  readonly chance: Chance;
  readonly timing: Timing;
  /** Lets so many beats pass. */
  pass(beats: number): void;
}

/** Nobody was elected in so many beats: nobody will be. */
export const PATIENCE_BEATS = 200;

/** `order`: where robots stand in a ring, and when they notice that their leader is dead; by chance unless it is given. */
export function electorateOf(candidate: Candidate, place: Place, order?: Order): Electorate {
  const { world, weather } = worldOf(place);
  const { schedule } = world;
  const chance = new Chance(place.seed, 'electorate');
  // As when somebody waits for a pad: else Roost's leader beats more slowly than the others'.
  const timing = { ...world.timing, idleFactor: 1 };
  const given = { ...world, timing, order: order ?? orderByChance(place.robots, chance) };
  const reign = new Reign(candidate, given);
  reign.group.air.weather = weather;
  const pass = (beats: number): void => schedule.run(schedule.nowMs + beats * timing.beatMs);
  reign.settle(PATIENCE_BEATS * timing.beatMs);
  return { reign, schedule, chance, timing, pass };
}

function orderByChance(robots: number, chance: Chance): Order {
  const places = Array.from({ length: robots }, () => chance.uint32());
  return {
    ring: [...places.keys()].sort((a, b) => places[a]! - places[b]!),
    looks: places.map(() => chance.between(0, 1)),
  };
}

/** Everybody notices at once, and every number is followed by the next lower one. */
export function worstOrder(robots: number): Order {
  const ring = Array.from({ length: robots }, (_, place) => robots - 1 - place);
  return { ring, looks: ring.map(() => 0) };
}
