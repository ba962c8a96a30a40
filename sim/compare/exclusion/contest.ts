/** A group at work: robots want the pad, are let in, leave; and somebody writes down when. It is the same for all algorithms. */

import { Chance } from '../../world/chance.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import type { ExclusionGroup } from '../baselines/exclusion/group.ts';
import type { World } from '../baselines/processes.ts';

export interface Entry {
  readonly robot: number;
  /** When it began to want the pad. */
  readonly wantedMs: number;
  readonly enteredMs: number;
  /** From the exit of the one before; null when nobody waited at that moment. */
  readonly handOverMs: number | null;
}

export interface Work {
  /** all: everybody, again and again. one: a single robot at a time, whichever. none: nobody. */
  readonly wants: 'all' | 'one' | 'none';
  /** How long a robot stays. */
  readonly stayMs: number;
  /** From a robot's exit until it, or the next one, wants the pad. */
  readonly pauseMs: number;
}

export class Contest {
  readonly group: ExclusionGroup;
  readonly entries: Entry[] = [];
  /** When two robots believed first that they may be on the pad at the same time. */
  overlapMs: number | null = null;
  private readonly down = new Set<number>();
  /** Who believes that it may be on the pad, with the number of its entry. */
  private readonly visits = new Map<number, number>();
  private readonly world: World;
  private readonly work: Work;
  private readonly chance: Chance;
  /** By robot: since when it wants the pad. */
  private readonly wanting = new Map<number, number>();
  private lastExit: { readonly atMs: number; readonly waiting: boolean } | null = null;

  constructor(contender: Contender, world: World, work: Work) {
    this.world = world;
    this.work = work;
    this.chance = new Chance(world.seed, 'contest');
    this.group = contender.make(world, {
      onEnter: (robot) => this.enter(robot),
      onExit: (robot) => this.exit(robot),
    });
    const { schedule, robots } = world;
    schedule.after(0, () => {
      if (work.wants === 'one') this.want(this.chance.below(robots));
      if (work.wants === 'all') for (let robot = 0; robot < robots; robot += 1) this.want(robot);
    });
  }

  /** Robots that want the pad. */
  get waiting(): readonly number[] {
    return [...this.wanting.keys()];
  }

  /** Who believes that it may be on the pad. */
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

  /** A robot or the pad fails. */
  crash(station: number): void {
    this.down.add(station);
    this.wanting.delete(station);
    this.group.crash(station);
  }

  /** It is there again, and a robot wants the pad. */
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
    schedule.after(pauseMs, () => this.want(wants === 'one' ? this.chance.below(robots) : robot));
  }
}
