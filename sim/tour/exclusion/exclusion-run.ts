/** Drives a group with a workload and records its entries, in the same way for all algorithms. */

import { RandomStream } from '../../world/random-stream.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import type { ExclusionGroup } from '../baselines/exclusion/exclusion.ts';
import type { World } from '../baselines/processes.ts';

export interface Admission {
  readonly robot: number;
  /** When the robot requested the pad. */
  readonly wantedMs: number;
  readonly enteredMs: number;
  /** The time since the previous exit; null if no robot was waiting then. */
  readonly handOverMs: number | null;
}

export interface Workload {
  /** all: every robot, repeatedly. one: one random robot at a time. none: no robot. */
  readonly wants: 'all' | 'one' | 'none';
  /** How long a robot stays. */
  readonly stayMs: number;
  /** The time from a robot's exit to the next request. */
  readonly pauseMs: number;
}

export class ExclusionRun {
  readonly group: ExclusionGroup;
  readonly entries: Admission[] = [];
  /** When two robots first believed at the same time that they held the pad. */
  overlapMs: number | null = null;
  private readonly down = new Set<number>();
  /** The robots that believe they hold the pad, each with its entry number. */
  private readonly visits = new Map<number, number>();
  private readonly world: World;
  private readonly work: Workload;
  private readonly random: RandomStream;
  /** By robot: when its pending request was made. */
  private readonly wanting = new Map<number, number>();
  private lastExit: { readonly atMs: number; readonly waiting: boolean } | null = null;

  constructor(contender: Contender, world: World, work: Workload) {
    this.world = world;
    this.work = work;
    this.random = new RandomStream(world.seed, 'contest');
    this.group = contender.make(world, {
      onEnter: (robot) => this.enter(robot),
      onExit: (robot) => this.exit(robot),
    });
    const { schedule, robots } = world;
    schedule.after(0, () => {
      if (work.wants === 'one') this.want(this.random.below(robots));
      if (work.wants === 'all') for (let robot = 0; robot < robots; robot += 1) this.want(robot);
    });
  }

  /** Robots that want the pad. */
  get waiting(): readonly number[] {
    return [...this.wanting.keys()];
  }

  /** The robots that believe they hold the pad. */
  get inside(): readonly number[] {
    return [...this.visits.keys()];
  }

  isDown(station: number): boolean {
    return this.down.has(station);
  }

  want(robot: number): void {
    if (this.down.has(robot) || this.wanting.has(robot) || this.visits.has(robot)) return;
    this.wanting.set(robot, this.world.schedule.nowMs);
    this.group.request(robot);
  }

  /** Crashes a robot or the pad. */
  crash(station: number): void {
    this.down.add(station);
    this.wanting.delete(station);
    this.group.crash(station);
  }

  /** Restarts a station. A robot requests the pad immediately. */
  restart(station: number): void {
    this.down.delete(station);
    this.group.start(station);
    if (station < this.world.robots) this.want(station);
  }

  private enter(robot: number): void {
    const { schedule } = this.world;
    const { nowMs } = schedule;
    if (this.visits.size > 0) this.overlapMs ??= nowMs;
    const { lastExit } = this;
    this.entries.push({
      robot,
      wantedMs: this.wanting.get(robot) ?? nowMs,
      enteredMs: nowMs,
      handOverMs: lastExit?.waiting ? nowMs - lastExit.atMs : null,
    });
    this.wanting.delete(robot);
    const entry = this.entries.length;
    this.visits.set(robot, entry);
    schedule.after(this.work.stayMs, () => {
      if (this.visits.get(robot) === entry) this.group.release(robot);
    });
  }

  private exit(robot: number): void {
    const { wants, pauseMs } = this.work;
    const { schedule, robots } = this.world;
    this.visits.delete(robot);
    this.lastExit = { atMs: schedule.nowMs, waiting: this.wanting.size > 0 };
    schedule.after(pauseMs, () => this.want(wants === 'one' ? this.random.below(robots) : robot));
  }
}
