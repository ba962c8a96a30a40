/** Capacity planning: whether the pads are enough for the robots, and the limits of both. */
import { MAX_PADS, MAX_ROBOTS } from '../../src/protocol/index.ts';
import { USUAL_PACE } from '../../src/roles/virtual-body.ts';
import type { Bodies } from '../world/swarm-options.ts';
import { type Outlook, outlookOf } from './queue.ts';

/** The battery and travel figures of a robot. */
export interface DutyProfile {
  /** Work time on a full battery. */
  readonly batteryMs: number;
  /** From empty to full. */
  readonly chargeMs: number;
  /** Time to drive to a pad, which is reserved for the robot meanwhile. */
  readonly wayMs: number;
  /** Battery levels in percent at which a robot requests a pad, and leaves it. */
  readonly requestBelow: number;
  readonly chargeTo: number;
}

/** Identical simulated bodies with this profile, for a scenario with the profile's levels. */
export function bodiesOf(profile: DutyProfile): Bodies {
  const { batteryMs, chargeMs, wayMs, requestBelow, chargeTo } = profile;
  const used = (chargeTo - requestBelow) / 100;
  const times = { workMs: used * batteryMs, chargeMs: used * chargeMs, driveMs: wayMs };
  return { ...times, restShare: USUAL_PACE.restShare, differ: 0 };
}

export interface Choice extends Outlook {
  readonly pads: number;
  /** Robots lose little of their time to waiting. */
  readonly isEnough: boolean;
}

export interface Plan extends Choice {
  readonly robots: number;
  /** The charge left at `requestBelow` lasts for the drive. If not, no number of pads helps. */
  readonly isInReach: boolean;
  /** The most robots that can share these pads. */
  readonly mostRobots: number;
  /** The fewest pads for these robots; null if even a zone's maximum is too few. */
  readonly fewestPads: number | null;
  /** The same robots with one more pad; null at a zone's maximum. */
  readonly onePadMore: Choice | null;
}

/** The largest acceptable share of a robot's time spent waiting. */
export const MAX_WAIT_SHARE = 0.05;

export function planOf(robots: number, pads: number, profile: DutyProfile): Plan {
  const tried = (someRobots: number, somePads: number): Choice =>
    choiceOf(someRobots, somePads, profile);
  const choice = tried(robots, pads);
  return {
    robots,
    isInReach: profile.wayMs < reserveMs(profile),
    ...choice,
    mostRobots: last(pads, MAX_ROBOTS, (more) => tried(more, pads).isEnough),
    fewestPads: fewest(robots, (some) => tried(robots, some).isEnough),
    onePadMore: pads < MAX_PADS ? tried(robots, pads + 1) : null,
  };
}

/** How long the battery still lasts when a robot asks for a pad. */
export function reserveMs({ batteryMs, requestBelow }: DutyProfile): number {
  return (batteryMs * requestBelow) / 100;
}

function choiceOf(robots: number, pads: number, profile: DutyProfile): Choice {
  const { batteryMs, chargeMs, wayMs, requestBelow, chargeTo } = profile;
  const used = (chargeTo - requestBelow) / 100;
  const outlook = outlookOf({
    robots,
    pads,
    workMs: used * batteryMs,
    visitMs: used * chargeMs + wayMs,
  });
  return { pads, ...outlook, isEnough: outlook.waitShare <= MAX_WAIT_SHARE };
}

/** The fewest pads that are enough. `isEnough` is monotonic, so a binary search finds them. */
function fewest(robots: number, isEnough: (pads: number) => boolean): number | null {
  const max = Math.min(robots, MAX_PADS);
  if (!isEnough(max)) return null;
  return last(0, max, (pads) => pads === 0 || !isEnough(pads)) + 1;
}

/** Binary search for the last number up to `to` for which `holds` is true. It holds for `from`. */
function last(from: number, to: number, holds: (tried: number) => boolean): number {
  let [low, high] = [from, to + 1];
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2);
    if (holds(middle)) low = middle;
    else high = middle;
  }
  return low;
}
