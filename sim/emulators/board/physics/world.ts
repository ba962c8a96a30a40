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

interface Seen {
  contact: boolean;
  left: number;
  right: number;
  charging: boolean;
  stand: string;
  bumps: boolean;
  empty: boolean;
}

export class World {
  readonly robots: readonly Robot[];
  readonly pads: readonly Pad[];
  bumps = 0;
  private readonly onChange: WorldOptions['onChange'];
  private readonly seenRobots: Seen[];
  private readonly seenPads: { relay: boolean; contact: boolean }[];
  private atMs: number;

  constructor({ robots, pads, nowMs, onChange }: WorldOptions) {
    const enter = (robot: Robot) => this.enter(robot);
    this.robots = robots.map((options) => new Robot({ ...options, enter }, nowMs));
    this.pads = pads.map((options) => new Pad(options, nowMs));
    this.onChange = onChange;
    this.atMs = nowMs;
    this.seenRobots = this.robots.map(() => ({
      contact: false,
      left: 0,
      right: 0,
      charging: false,
      stand: 'outside',
      bumps: false,
      empty: false,
    }));
    this.seenPads = this.pads.map(() => ({ relay: false, contact: false }));
  }

  get nowMs(): number {
    return this.atMs;
  }

  /** The time of the next spontaneous change. Always in the future. */
  get nextMs(): number {
    let nextMs = Number.POSITIVE_INFINITY;
    for (const part of [...this.robots, ...this.pads]) nextMs = Math.min(nextMs, part.nextMs);
    return nextMs;
  }

  /** Advances to this time. A time in the past has no effect. */
  advance(toMs: number): void {
    while (this.atMs < toMs) {
      const stepMs = Math.min(toMs, Math.max(this.nextMs, this.atMs + MIN_STEP_MS));
      for (const pad of this.pads) pad.advance(stepMs);
      for (const robot of this.robots) robot.advance(stepMs);
      this.atMs = stepMs;
      this.settle();
    }
  }

  /** Propagates and reports the consequences of a change to any part. */
  settle(): void {
    for (const pad of this.pads) {
      pad.settle();
      pad.contact.touch(this.robotOn(pad) !== null, this.atMs);
    }
    for (const robot of this.robots) {
      robot.dock.touch(robot.track.touches !== null, this.atMs);
      const pad = this.pads.find(({ id }) => id === robot.track.touches);
      robot.supply = pad?.supplyFor(robot.battery.spec.fullVolts) ?? null;
    }
    this.emitChanges();
  }

  robotOn(pad: Pad): Robot | null {
    return this.robots.find(({ track }) => track.touches === pad.id) ?? null;
  }

  /** The current through a pad's contacts. */
  padAmps(pad: Pad): number {
    const taken = this.robotOn(pad)?.flow(this.atMs).supplyAmps ?? 0;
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

  private standsAt(pad: string): Robot | null {
    return (
      this.robots.find(({ track }) => track.stand.at !== 'outside' && track.stand.pad === pad) ??
      null
    );
  }

  private emitChanges(): void {
    const { atMs } = this;
    for (const [index, pad] of this.pads.entries()) {
      const seen = this.seenPads[index]!;
      const { isClosed } = pad.relay;
      if (isClosed !== seen.relay) {
        seen.relay = isClosed;
        this.onChange({ event: 'relay', board: pad.id, closed: isClosed }, atMs);
      }
      const closed = pad.contact.settled(atMs);
      if (closed !== seen.contact) {
        seen.contact = closed;
        this.onChange({ event: 'contact', board: pad.id, closed }, atMs);
      }
    }
    for (const [index, robot] of this.robots.entries()) {
      this.emitRobotChanges(robot, this.seenRobots[index]!);
    }
  }

  private emitRobotChanges(robot: Robot, seen: Seen): void {
    const { atMs } = this;
    const { id, track, battery } = robot;
    const { stand } = track;
    const [left, right] = [percentOf(robot.left), percentOf(robot.right)];
    if (left !== seen.left || right !== seen.right) {
      seen.left = left;
      seen.right = right;
      this.onChange({ event: 'motors', board: id, left, right }, atMs);
    }
    const standing = stand.at === 'outside' ? stand.at : `${stand.at} ${stand.pad}`;
    if (standing !== seen.stand) {
      seen.stand = standing;
      const pad = stand.at === 'outside' ? null : stand.pad;
      this.onChange({ event: 'stand', board: id, at: stand.at, pad }, atMs);
    }
    const closed = robot.dock.settled(atMs);
    if (closed !== seen.contact) {
      seen.contact = closed;
      this.onChange({ event: 'contact', board: id, closed }, atMs);
    }
    const charging = robot.isCharging(atMs);
    if (charging !== seen.charging) {
      seen.charging = charging;
      const percent = Math.round(battery.charge * 1000) / 10;
      this.onChange(
        { event: 'charging', board: id, pad: track.touches, on: charging, percent },
        atMs,
      );
    }
    if (track.bumps !== seen.bumps) {
      seen.bumps = track.bumps;
      if (track.bumps) this.emitBump(robot);
    }
    const empty = battery.charge === 0;
    if (empty && !seen.empty) this.onChange({ event: 'empty', board: id }, atMs);
    seen.empty = empty;
  }

  private emitBump(robot: Robot): void {
    this.bumps += 1;
    const pad = robot.aim ?? this.pads[0]?.id ?? '';
    const into = this.standsAt(pad)?.id ?? '';
    this.onChange({ event: 'bump', board: robot.id, into }, this.atMs);
  }
}

/** Adding 0 turns -0 into 0. */
function percentOf({ power }: Motor): number {
  return Math.round(power * 100) + 0;
}

/** The minimum step, so that time advances even if rounding puts the next change at the present. */
const MIN_STEP_MS = 1e-6;
