/**
 * Tracks each robot's leader, and checks agreement and safety in the same way for all algorithms.
 */
import type { Candidate } from '../baselines/election/candidates.ts';
import type { ElectionGroup, ElectionWorld, Leadership } from '../baselines/election/election.ts';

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
      if (!this.leaders.has(epoch)) this.leaders.set(epoch, leader);
      return this.leaders.get(epoch) !== leader;
    });
    if (isDouble) this.doubleMs ??= nowMs;
  }

  private isFollowed({ leader, epoch }: Leadership): boolean {
    return this.beliefs.some(
      (belief, robot) => robot !== leader && belief?.leader === leader && belief.epoch === epoch,
    );
  }
}
