/**
 * A week of a busy fleet: few pads for many robots, a tenth of all frames lost, and every member crashes once a day. It is a scenario
 * like any other, so every promise is watched in it, too.
 */
import type { Timing } from '../../src/protocol/index.ts';
import { LAN_TIMING } from '../../src/radio/timing.ts';
import type { PolicyName } from '../../src/roles/charging/policy.ts';
import { CALM } from '../air/weather.ts';
import type { TimedEvent } from '../faults/faults.ts';
import { scenarioWith } from '../scenario/defaults.ts';
import { type Bodies, memberIds, type Scenario } from '../scenario/scenario.ts';
import { Chance } from '../world/chance.ts';
import type { RobotLife } from './plan.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/**
 * Robots of a cold store, which cool their load while they wait, too. Some carry three times as much as others. If none ever waited, they
 * would keep three pads busy for nine tenths of the time.
 */
const FLEET: Bodies = {
  workMs: 8 * HOUR_MS,
  chargeMs: 25 * MINUTE_MS,
  driveMs: MINUTE_MS,
  restShare: 0.8,
  differ: 0.5,
};
const LEVELS = { requestBelow: 20, chargeTo: 90, criticalBelow: 10 };

/**
 * A visit takes half an hour, so nobody minds if a pad stands empty for some minutes after a crash. With beats and leases that fit
 * that, and answers one after the other, a week has a thousandth of the frames.
 */
const TIMING: Timing = {
  ...LAN_TIMING,
  ...{ slotMs: 500, retryMs: 2000, staggerMs: 100, beatMs: 4 * MINUTE_MS, leaseMs: 12 * MINUTE_MS },
};

const LOSS = 0.1;

export interface WeekOptions {
  readonly seed: number;
  readonly robots: number;
  readonly pads: number;
  readonly days: number;
}

export function weekOf(policy: PolicyName, { seed, robots, pads, days }: WeekOptions): Scenario {
  const scenario = scenarioWith({
    ...{ seed, robots, pads, speed: 1, timing: TIMING, bodies: FLEET },
    charging: { ...LEVELS, policy },
    forMs: days * DAY_MS,
  });
  const weather = { ...CALM, loss: LOSS };
  const script = [{ do: 'weather', atMs: 0, weather, forMs: null } as const];
  return { ...scenario, script: [...script, ...crashes(scenario, days)] };
}

/** A week without faults of robots that are as `roost plan` takes them; each works a fifth longer on a charge than usual, or less. */
export function calmWeekOf(life: RobotLife, options: WeekOptions): Scenario {
  const { seed, robots, pads, days } = options;
  const { batteryMs, chargeMs, wayMs: driveMs, requestBelow, chargeTo } = life;
  const used = (chargeTo - requestBelow) / 100;
  const times = { workMs: used * batteryMs, chargeMs: used * chargeMs, driveMs };
  return scenarioWith({
    ...{ seed, robots, pads, speed: 1, timing: TIMING, forMs: days * DAY_MS },
    bodies: { ...times, restShare: 0.1, differ: 0.2 },
    charging: { requestBelow, chargeTo, criticalBelow: LEVELS.criticalBelow },
  });
}

/** How long a member that has crashed is down: its board starts again by itself, or somebody has to come. */
const DOWN_MS = [MINUTE_MS, 30 * MINUTE_MS] as const;

/** Each member crashes once on each day, at any time of it. */
function crashes(scenario: Scenario, days: number): TimedEvent[] {
  const chance = new Chance(scenario.seed, 'daily crashes');
  const found = Array.from({ length: days }, (_, day) =>
    memberIds(scenario).map((member): TimedEvent => {
      const atMs = Math.round((day + chance.between(0, 1)) * DAY_MS);
      return {
        do: 'crash',
        atMs,
        member,
        forMs: Math.round(chance.between(...DOWN_MS)),
        torn: false,
      };
    }),
  );
  return found.flat().sort((a, b) => a.atMs - b.atMs);
}
