/** Measures robots' wait and stay durations from their events. */

import type { EventRecord } from '../../src/runtime/trace.ts';

interface Measurement {
  readonly pad: string;
  /** Whether a robot has just entered the pad. */
  readonly entered: boolean;
  /** Null if the monitor did not see the request. */
  readonly waitMs: number | null;
  readonly stayMs: number | null;
}

interface Robot {
  isParked: boolean;
  askedAtMs: number | null;
  stay: { readonly pad: string; readonly atMs: number } | null;
}

const MAX_ROBOTS = 20_000;
const MAX_PAD_CHARACTERS = 64;

export class Durations {
  private readonly robots = new Map<string, Robot>();

  /** Null unless the event ends a wait or a stay. */
  take({ event, from, pad }: EventRecord, atMs: number): Measurement | null {
    if (!['request', 'enter', 'exit', 'boot'].includes(event)) return null;
    const robot = this.robot(from);
    if (robot === null) return null;
    switch (event) {
      case 'request':
        if (!robot.isParked) robot.askedAtMs ??= atMs;
        return null;
      case 'enter': {
        if (typeof pad !== 'string' || pad.length > MAX_PAD_CHARACTERS) return null;
        const waitMs = robot.askedAtMs === null ? null : Math.max(0, atMs - robot.askedAtMs);
        robot.askedAtMs = null;
        robot.stay = { pad, atMs };
        return { pad, entered: true, waitMs, stayMs: null };
      }
      case 'exit': {
        const { stay } = robot;
        robot.stay = null;
        if (stay === null || stay.pad !== pad) return null;
        const stayMs = Math.max(0, atMs - stay.atMs);
        return { pad: stay.pad, entered: false, waitMs: null, stayMs };
      }
      default:
        // A restarted robot has forgotten its request and its stay.
        Object.assign(robot, { askedAtMs: null, stay: null });
        return null;
    }
  }

  /** A parked robot loses no work in a queue, so its waits are not measured. */
  noteParking(id: string, isParked: boolean): void {
    const robot = isParked ? this.robot(id) : this.robots.get(id);
    if (!robot) return;
    robot.isParked = isParked;
    if (isParked) robot.askedAtMs = null;
  }

  private robot(id: string): Robot | null {
    const known = this.robots.get(id);
    if (known) return known;
    if (this.robots.size >= MAX_ROBOTS) return null;
    const robot = { isParked: false, askedAtMs: null, stay: null };
    this.robots.set(id, robot);
    return robot;
  }
}
