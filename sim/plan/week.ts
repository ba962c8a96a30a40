/**
 * A busy week, with few pads for many robots, 10 % frame loss, and a daily crash of every member.
 * All guarantees are checked, as in any scenario.
 */

import type { Timing } from '../../src/protocol/index.ts';
import { LAN_TIMING } from '../../src/radio/timing.ts';
import type { ChargingSettings, PolicyName } from '../../src/roles/charging/index.ts';
import { CALM } from '../air/impairments.ts';
import type { TimedEvent } from '../faults/faults.ts';
import { scenarioWith } from '../scenario/defaults.ts';
import { memberIds, type Scenario } from '../scenario/scenario.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { Bodies } from '../world/swarm-options.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/**
 * Cold-store robots, which keep cooling their load while they wait. Some carry three times as much
 * as others. Without waiting, they would keep three pads busy 90 % of the time.
 */
const FLEET: Bodies = {
  workMs: 8 * HOUR_MS,
  chargeMs: 25 * MINUTE_MS,
  driveMs: MINUTE_MS,
  nearMs: 10_000,
  restShare: 0.8,
  differ: 0.5,
};
const LEVELS = { requestBelow: 20, chargeTo: 90, criticalBelow: 10 };

/**
 * A visit takes half an hour, so a pad may stay idle for minutes after a crash. Beats and leases on
 * that scale, and staggered answers, cut the frames of a week by a factor of a thousand.
 */
export const WEEK_TIMING: Timing = {
  ...LAN_TIMING,
  slotMs: 500,
  retryMs: 2000,
  staggerMs: 100,
  beatMs: 4 * MINUTE_MS,
  leaseMs: 12 * MINUTE_MS,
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
    seed,
    robots,
    pads,
    speed: 1,
    timing: WEEK_TIMING,
    bodies: FLEET,
    charging: { ...LEVELS, policy },
    // A full replacement would reward an empty battery with charge that no pad has delivered.
    rescuePercent: LEVELS.requestBelow,
    forMs: days * DAY_MS,
  });
  const weather = { ...CALM, loss: LOSS };
  const script = [{ do: 'weather', atMs: 0, weather, forMs: null } as const];
  return { ...scenario, script: [...script, ...crashes(scenario, days)] };
}

/** The same week, bodies and crashes under other charging settings. */
export function weekWith(charging: ChargingSettings, options: WeekOptions): Scenario {
  return withLevels(weekOf(charging.policy ?? 'level', options), charging);
}

/** The swarm's levels define the pace of the bodies, so each robot overrides them instead. */
export function withLevels(week: Scenario, levels: ChargingSettings): Scenario {
  const { requestBelow, topUpBelow, chargeTo, criticalBelow } = levels;
  const own = { charging: { requestBelow, topUpBelow, chargeTo, criticalBelow } };
  const robots = memberIds(week).slice(0, week.robots);
  return { ...week, fleet: Object.fromEntries(robots.map((id) => [id, own])) };
}

/** Downtime after a crash, from an automatic reboot to waiting for a person. */
const DOWN_MS = [MINUTE_MS, 30 * MINUTE_MS] as const;

/** Each member crashes once a day, at a random time. */
function crashes(scenario: Scenario, days: number): TimedEvent[] {
  const random = new RandomStream(scenario.seed, 'daily crashes');
  const found = Array.from({ length: days }, (_, day) =>
    memberIds(scenario).map((member): TimedEvent => {
      const atMs = Math.round((day + random.between(0, 1)) * DAY_MS);
      return {
        do: 'crash',
        atMs,
        member,
        forMs: Math.round(random.between(...DOWN_MS)),
        torn: false,
      };
    }),
  );
  return found.flat().sort((a, b) => a.atMs - b.atMs);
}
