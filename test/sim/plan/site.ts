import { type SiteFailure, siteOf } from '../../../sim/plan/sites.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { HOUR_MS } from '../battery-day.ts';

export function site(robots: number, pads: number, failure: SiteFailure, hours = 28): Scenario {
  const day = siteOf({ seed: 1, robots, pads, guard: 'controller', restShare: 0.6 }, failure);
  return { ...day, forMs: hours * HOUR_MS };
}
