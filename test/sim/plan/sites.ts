/** Ordinary sites at real speed, and the single failures that make their pads scarce. */

import type { TimedEvent } from '../../../sim/faults/faults.ts';
import { bodiesOf } from '../../../sim/plan/plan.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { robotsAccept } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { RECOMMENDED_CHARGING } from '../../../src/roles/charging/index.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/** Heartbeats are nearly all of a day's events. Slow ones only delay the news of a failure. */
const TIMING = { ...LAN_TIMING, beatMs: MINUTE_MS, leaseMs: 4 * MINUTE_MS, dockedLeaseMs: HOUR_MS };

export interface Site extends Pick<Scenario, 'seed' | 'robots' | 'pads' | 'guard'> {
  readonly restShare: number;
}

/** A failure begins after four hours. The only pad of a site is repaired three hours later. */
function during({ pads }: Site): { atMs: number; forMs: number | null } {
  return { atMs: 4 * HOUR_MS, forMs: pads === 1 ? 3 * HOUR_MS : null };
}

export const SITE_FAILURES = {
  none: () => [],
  // A pad without wiring cannot report a fault, so its owner takes it out of service.
  'dead pad': (site) => [
    robotsAccept(site)
      ? { do: 'hold-pad', pad: 'p1', ...during(site) }
      : { do: 'break-pad', member: 'p1', ...during(site) },
  ],
  'dead charger': (site) => [{ do: 'dead-charger', pad: 'p1', ...during(site) }],
  'blocked approach': (site) => [{ do: 'block-approach', pad: 'p1', ...during(site) }],
  hold: (site) =>
    Array.from({ length: site.pads }, (_, pad) => ({
      do: 'hold-pad',
      pad: `p${pad + 1}`,
      ...during({ ...site, pads: 1 }),
    })),
  'all low': () => [{ do: 'set-batteries', atMs: 1000, percent: 15 }],
} satisfies Record<string, (site: Site) => TimedEvent[]>;

export type SiteFailure = keyof typeof SITE_FAILURES;

/** 28 hours with the default robots of `roost plan`, which wait where they work. */
export function siteOf(site: Site, failure: SiteFailure): Scenario {
  const { restShare, ...swarm } = site;
  const times = { batteryMs: 8 * HOUR_MS, chargeMs: 90 * MINUTE_MS, wayMs: MINUTE_MS };
  return scenarioWith({
    ...swarm,
    speed: 1,
    timing: TIMING,
    forMs: 28 * HOUR_MS,
    leaveMs: 10_000,
    charging: RECOMMENDED_CHARGING,
    bodies: { ...bodiesOf({ ...times, ...RECOMMENDED_CHARGING }), restShare, differ: 0.15 },
    script: SITE_FAILURES[failure](site),
  });
}

const stuckAt = (percent: number) => ({ do: 'freeze-gauge', percent, forMs: null }) as const;

export const ROBOT_DEFECTS = {
  'gauge at 0': stuckAt(0),
  'gauge at 8': stuckAt(8),
  'gauge at 25': stuckAt(25),
  'gauge at 45': stuckAt(45),
  'gauge at 70': stuckAt(70),
  'gauge at 100': stuckAt(100),
  'slips once': { do: 'slip-off', afterMs: 5 * MINUTE_MS },
  'always slips': { do: 'loosen-contacts', afterMs: 5 * MINUTE_MS, forMs: null },
  'never conducts': { do: 'loosen-contacts', afterMs: 0, forMs: null },
} as const;

export type RobotDefect = keyof typeof ROBOT_DEFECTS;

export interface FaultySite extends Site {
  /** The robots report whether current flows. */
  readonly sensor: boolean;
  /** The defect begins after r1's first charge, instead of at the start. */
  readonly hasCharged: boolean;
}

/** A site that runs for 20 hours after r1 gets a defect. */
export function faultySiteOf(
  { sensor, hasCharged, ...site }: FaultySite,
  defect: RobotDefect,
): Scenario {
  const atMs = hasCharged ? 8 * HOUR_MS : 1000;
  return {
    ...siteOf(site, 'none'),
    forMs: atMs + 20 * HOUR_MS,
    battery: { chemistry: 'li-ion', sensor },
    script: [{ ...ROBOT_DEFECTS[defect], member: 'r1', atMs }],
  };
}

export const BATTERY_SIZES = {
  small: { workMs: 2 * HOUR_MS, chargeMs: HOUR_MS },
  large: { workMs: 10 * HOUR_MS, chargeMs: 3 * HOUR_MS },
} as const;

/** The size of the robot at `position` of a mixed site, counted from 0. */
export function sizeAt(position: number): keyof typeof BATTERY_SIZES {
  return position % 2 === 0 ? 'small' : 'large';
}

/** Three days of a site with small and large batteries. Four such robots overload a pad. */
export function mixedSiteOf(site: Site): Scenario {
  const robots = Array.from({ length: site.robots }, (_, at) => [
    `r${at + 1}`,
    { battery: BATTERY_SIZES[sizeAt(at)] },
  ]);
  return {
    ...siteOf(site, 'none'),
    forMs: 72 * HOUR_MS,
    battery: { chemistry: 'li-ion' },
    rescuePercent: RECOMMENDED_CHARGING.criticalBelow,
    fleet: Object.fromEntries(robots),
  };
}

export function site(robots: number, pads: number, failure: SiteFailure, hours = 28): Scenario {
  const day = siteOf({ seed: 1, robots, pads, guard: 'controller', restShare: 0.6 }, failure);
  return { ...day, forMs: hours * HOUR_MS };
}
