/** Sets up a new group for one run of an election algorithm, and runs it until it has a leader. */

import type { Timing } from '../../../src/protocol/index.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { Schedule } from '../../world/schedule.ts';
import type { Candidate } from '../baselines/election/candidates.ts';
import type { ElectionGroup, ElectionWorld, Leadership } from '../baselines/election/election.ts';
import type { RingOrder } from '../baselines/election/watch.ts';
import { type RunSetup, worldOf } from '../world.ts';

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

/**
 * Tracks each robot's leader, and checks agreement and safety in the same way for all algorithms.
 */
export class LeadershipTracker {
  readonly group: ElectionGroup;
  /** Whether all live robots follow the same live leader, including the leader itself. */
  isAgreed = false;
  /** When two leaders with followers first coexisted, or shared an epoch if epochs are numbered. */
  doubleMs: number | null = null;
  /** The last robot to become leader, and when. */
  lastElected: { readonly robot: number; readonly atMs: number } | null = null;
  private readonly world: ElectionWorld;
  /** By robot; null if it is down or knows no leader. */
  private readonly beliefs: (Leadership | null)[];
  private readonly down = new Set<number>();
  private readonly frozen = new Set<number>();
  /** By epoch: its leader, if that had followers. */
  private readonly leaders = new Map<number, number>();
  private isLooking = false;

  constructor(candidate: Candidate, world: ElectionWorld) {
    this.world = world;
    this.beliefs = Array.from({ length: world.robots }, () => null);
    this.group = candidate.make(world, (robot, leadership) => this.believe(robot, leadership));
  }

  /** The leader that all live robots agree on, or null. */
  get leader(): number | null {
    const up = this.beliefs.filter((_, robot) => !this.down.has(robot));
    const [first] = up;
    if (!first || this.down.has(first.leader)) return null;
    const isSame = up.every(
      (belief) => belief?.leader === first.leader && belief.epoch === first.epoch,
    );
    return isSame ? first.leader : null;
  }

  /** Runs until all robots agree, or until `untilMs`. */
  settle(untilMs: number): void {
    this.world.schedule.run(untilMs, () => this.isAgreed);
  }

  crash(robot: number): void {
    this.group.crash(robot);
    this.down.add(robot);
    this.isAgreed = false;
    this.believe(robot, null);
  }

  start(robot: number): void {
    this.down.delete(robot);
    this.believe(robot, null);
    this.group.start(robot);
  }

  /** A frozen robot does nothing and does not count as a leader. */
  freeze(robot: number): void {
    this.group.freeze(robot);
    this.frozen.add(robot);
  }

  /** The robot resumes with its previous belief. */
  thaw(robot: number): void {
    this.frozen.delete(robot);
    this.believe(robot, this.beliefs[robot]!);
    this.group.thaw(robot);
  }

  private believe(robot: number, leadership: Leadership | null): void {
    this.beliefs[robot] = leadership;
    if (leadership?.leader === robot) this.lastElected = { robot, atMs: this.world.schedule.nowMs };
    if (this.isLooking) return;
    // Defer the check, since other robots may learn of the leader at the same instant.
    this.isLooking = true;
    this.world.schedule.after(0, () => this.look());
  }

  private look(): void {
    this.isLooking = false;
    const { nowMs } = this.world.schedule;
    this.isAgreed = this.leader !== null;
    const leading = this.beliefs.filter(
      (belief, robot) =>
        belief?.leader === robot && !this.frozen.has(robot) && this.isFollowed(belief),
    ) as Leadership[];
    const isDouble = leading.some(({ leader, epoch }) => {
      if (epoch === null) return leading.length > 1;
      return this.leaders.getOrInsert(epoch, leader) !== leader;
    });
    if (isDouble) this.doubleMs ??= nowMs;
  }

  private isFollowed({ leader, epoch }: Leadership): boolean {
    return this.beliefs.some(
      (belief, robot) => robot !== leader && belief?.leader === leader && belief.epoch === epoch,
    );
  }
}
