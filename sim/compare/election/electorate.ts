/** Sets up a new group for one run of an election algorithm, and runs it until it has a leader. */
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
  /** Advances time by a number of beats. */
  pass(beats: number): void;
}

/** An election that takes more beats than this has failed. */
export const PATIENCE_BEATS = 200;

/** `order` sets the ring order and the detection order. It is random by default. */
export function electorateOf(candidate: Candidate, place: Place, order?: Order): Electorate {
  const { world, weather } = worldOf(place);
  const { schedule } = world;
  const chance = new Chance(place.seed, 'electorate');
  // Behave as if a robot were waiting. When idle, Roost's leader beats more slowly than the others.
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

/** The worst case: all robots detect the crash at once, and the ring is in descending order. */
export function worstOrder(robots: number): Order {
  const ring = Array.from({ length: robots }, (_, place) => robots - 1 - place);
  return { ring, looks: ring.map(() => 0) };
}
