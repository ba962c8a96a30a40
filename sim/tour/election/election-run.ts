/** Sets up a new group for one run of an election algorithm, and runs it until it has a leader. */

import type { Timing } from '../../../src/protocol/index.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { Schedule } from '../../world/schedule.ts';
import type { Candidate } from '../baselines/election/candidates.ts';
import type { RingOrder } from '../baselines/election/watch.ts';
import { type RunSetup, worldOf } from '../world.ts';
import { LeadershipTracker } from './leadership-tracker.ts';

export interface ElectionRun {
  readonly reign: LeadershipTracker;
  readonly schedule: Schedule;
  readonly random: RandomStream;
  readonly timing: Timing;
  /** Advances time by a number of beats. */
  pass(beats: number): void;
}

/** An election that takes more beats than this has failed. */
export const TIMEOUT_BEATS = 200;

/** `order` sets the ring order and the detection order. It is random by default. */
export function startElectionRun(
  candidate: Candidate,
  setup: RunSetup,
  order?: RingOrder,
): ElectionRun {
  const { world, impairments } = worldOf(setup);
  const { schedule } = world;
  const random = new RandomStream(setup.seed, 'electorate');
  // Behave as if a robot were waiting. When idle, Roost's leader beats more slowly than the others.
  const timing = { ...world.timing, idleFactor: 1 };
  const given = { ...world, timing, order: order ?? randomOrder(setup.robots, random) };
  const reign = new LeadershipTracker(candidate, given);
  reign.group.air.impairments = impairments;
  const pass = (beats: number): void => schedule.run(schedule.nowMs + beats * timing.beatMs);
  reign.settle(TIMEOUT_BEATS * timing.beatMs);
  return { reign, schedule, random, timing, pass };
}

function randomOrder(robots: number, random: RandomStream): RingOrder {
  const sortKeys = Array.from({ length: robots }, () => random.uint32());
  return {
    ring: [...sortKeys.keys()].sort((a, b) => sortKeys[a]! - sortKeys[b]!),
    looks: sortKeys.map(() => random.between(0, 1)),
  };
}

/** The worst case: all robots detect the crash at once, and the ring is in descending order. */
export function worstOrder(robots: number): RingOrder {
  const ring = Array.from({ length: robots }, (_, index) => robots - 1 - index);
  return { ring, looks: ring.map(() => 0) };
}
