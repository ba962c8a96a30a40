/**
 * The physical world shared by all virtual boards: robot positions, currents and motion.
 *
 * The simulation is event-driven. Between two changes everything follows a formula, so the world
 * jumps from one change to the next. `nextMs` is the time of the next spontaneous change.
 */
import type { Motor } from './motor.ts';
import { Pad, type PadOptions } from './pad.ts';
import { Robot, type RobotOptions } from './robot.ts';
import type { Entrance } from './track.ts';

/** An observable change in the world. `board` is the id of a robot or a pad. */
export type Change =
  | { readonly event: 'relay'; readonly board: string; readonly closed: boolean }
  | { readonly event: 'contact'; readonly board: string; readonly closed: boolean }
  | {
      readonly event: 'motors';
      readonly board: string;
      /** From -100 (full reverse) to 100 (full forward). */
      readonly left: number;
      readonly right: number;
    }
  | {
      /** Charging started or stopped. */
      readonly event: 'charging';
      readonly board: string;
      readonly pad: string | null;
      readonly on: boolean;
      readonly percent: number;
    }
  | {
      /** The robot entered a pad's mouth, missed the contacts, or left. */
      readonly event: 'stand';
      readonly board: string;
      readonly at: 'outside' | 'pad' | 'beside';
      readonly pad: string | null;
    }
  /** The robot pushes against another one that occupies the pad. */
  | { readonly event: 'bump'; readonly board: string; readonly into: string }
  | { readonly event: 'empty'; readonly board: string };

interface WorldOptions {
  readonly robots: readonly Omit<RobotOptions, 'enter'>[];
  readonly pads: readonly PadOptions[];
  readonly nowMs: number;
  readonly onChange: (change: Change, atMs: number) => void;
}

/** What was last reported about a robot or a pad. A pad uses only `relay` and `contact`. */
const AT_START = {
  relay: false,
  contact: false,
  motors: '0 0',
  stand: 'outside null',
  charging: false,
  bumps: false,
  empty: false,
};

type Seen = typeof AT_START;

export class World {
  readonly robots: readonly Robot[];
  readonly pads: readonly Pad[];
  bumps = 0;
  nowMs: number;
  private readonly onChange: WorldOptions['onChange'];
  private readonly seen = new Map<Robot | Pad, Seen>();

  constructor({ robots, pads, nowMs, onChange }: WorldOptions) {
    const enter = (robot: Robot) => this.enter(robot);
    this.robots = robots.map((options) => new Robot({ ...options, enter }, nowMs));
    this.pads = pads.map((options) => new Pad(options, nowMs));
    this.onChange = onChange;
    this.nowMs = nowMs;
    for (const part of [...this.robots, ...this.pads]) this.seen.set(part, { ...AT_START });
  }

  /** The time of the next spontaneous change. Always in the future. */
  get nextMs(): number {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const part of [...this.robots, ...this.pads]) nextMs = Math.min(nextMs, part.nextMs);
    return nextMs;
  }

  /** Advances to this time. A time in the past has no effect. */
  advance(toMs: number): void {
    while (this.nowMs < toMs) {
      const stepMs = Math.min(toMs, Math.max(this.nextMs, this.nowMs + MIN_STEP_MS));
      for (const pad of this.pads) pad.advance(stepMs);
      for (const robot of this.robots) robot.advance(stepMs);
      this.nowMs = stepMs;
      this.settle();
    }
  }

  /** Propagates and reports the consequences of a change to any part. */
  settle(): void {
    for (const pad of this.pads) {
      pad.settle();
      pad.contact.touch(this.robotOn(pad) !== null, this.nowMs);
    }
    for (const robot of this.robots) {
      robot.dock.touch(robot.track.touches !== null, this.nowMs);
      const pad = this.pads.find(({ id }) => id === robot.track.touches);
      robot.supply = pad?.supplyFor(robot.battery.spec.fullVolts) ?? null;
    }
    for (const pad of this.pads) this.emitPadChanges(pad);
    for (const robot of this.robots) this.emitRobotChanges(robot);
  }

  robotOn(pad: Pad): Robot | null {
    return this.robots.find(({ track }) => track.touches === pad.id) ?? null;
  }

  /** The current through a pad's contacts. */
  padAmps(pad: Pad): number {
    const taken = this.robotOn(pad)?.flow(this.nowMs).supplyAmps ?? 0;
    return pad.amps(taken);
  }

  /** Decides the outcome for a robot that reaches the mouth of a pad. */
  private enter(robot: Robot): Entrance {
    const wanted = this.pads.filter(({ id }) => robot.aim === null || robot.aim === id);
    const free = wanted.find(({ id }) => this.standsAt(id) === null);
    if (free === undefined) return { at: 'blocked' };
    if (robot.misses === 0) return { at: 'pad', pad: free.id };
    robot.misses -= 1;
    return { at: 'beside', pad: free.id };
  }

  standsAt(pad: string): Robot | null {
    return (
      this.robots.find(({ track }) => track.stand.at !== 'outside' && track.stand.pad === pad) ??
      null
    );
  }

  /** Notes a value, and returns whether it differs from the last one. */
  private changes<Key extends keyof Seen>(part: Robot | Pad, key: Key, value: Seen[Key]): boolean {
    const seen = this.seen.get(part)!;
    const before = seen[key];
    seen[key] = value;
    return value !== before;
  }

  private emitPadChanges(pad: Pad): void {
    const { nowMs, onChange } = this;
    const { id: board, relay, contact } = pad;
    if (this.changes(pad, 'relay', relay.isClosed))
      onChange({ event: 'relay', board, closed: relay.isClosed }, nowMs);
    const closed = contact.settled(nowMs);
    if (this.changes(pad, 'contact', closed)) onChange({ event: 'contact', board, closed }, nowMs);
  }

  private emitRobotChanges(robot: Robot): void {
    const { nowMs, onChange } = this;
    const { id: board, track, battery } = robot;
    const { stand } = track;
    const [left, right] = [percentOf(robot.left), percentOf(robot.right)];
    if (this.changes(robot, 'motors', `${left} ${right}`))
      onChange({ event: 'motors', board, left, right }, nowMs);
    const pad = stand.at === 'outside' ? null : stand.pad;
    if (this.changes(robot, 'stand', `${stand.at} ${pad}`))
      onChange({ event: 'stand', board, at: stand.at, pad }, nowMs);
    const closed = robot.dock.settled(nowMs);
    if (this.changes(robot, 'contact', closed))
      onChange({ event: 'contact', board, closed }, nowMs);
    const on = robot.isCharging(nowMs);
    if (this.changes(robot, 'charging', on)) {
      const percent = Math.round(battery.charge * 1000) / 10;
      onChange({ event: 'charging', board, pad: track.touches, on, percent }, nowMs);
    }
    if (this.changes(robot, 'bumps', track.bumps) && track.bumps) this.emitBump(robot);
    const isEmpty = battery.charge === 0;
    if (this.changes(robot, 'empty', isEmpty) && isEmpty)
      onChange({ event: 'empty', board }, nowMs);
  }

  private emitBump(robot: Robot): void {
    this.bumps += 1;
    const pad = robot.aim ?? this.pads[0]?.id ?? '';
    const into = this.standsAt(pad)?.id ?? '';
    this.onChange({ event: 'bump', board: robot.id, into }, this.nowMs);
  }
}

/** Adding 0 turns -0 into 0. */
function percentOf({ power }: Motor): number {
  return Math.round(power * 100) + 0;
}

/** The minimum step, so that time advances even if rounding puts the next change at the present. */
const MIN_STEP_MS = 1e-6;
