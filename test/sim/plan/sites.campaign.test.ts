/** A part of the matrix of `npm run bench -- --only sites`. */
import { expect, test } from 'vitest';
import { batteryDay } from '../battery-day.ts';
import { SITE_FAILURES, type SiteFailure, siteOf } from './sites.ts';

const SITES = [
  { robots: 3, pads: 1, guard: 'robots' },
  { robots: 8, pads: 2, guard: 'robots' },
  { robots: 20, pads: 4, guard: 'controller' },
] as const;

test.each(Object.keys(SITE_FAILURES) as SiteFailure[])(
  'no battery runs empty with the failure: %s',
  (failure) => {
    for (const site of SITES) {
      const { outcomes } = batteryDay(siteOf({ ...site, seed: 2, restShare: 0.6 }, failure));
      expect(outcomes.ranEmpty, `${site.robots} robots`).toBe(0);
      expect(outcomes.chargesCompleted).toBeGreaterThan(3 * site.robots);
    }
  },
);

test('after a hold of all pads, low robots spread over the pads', () => {
  for (const [seed, restShare] of [
    [5201, 0.6],
    [5203, 0.6],
    [5208, 0.6],
    [5206, 0.8],
  ] as const) {
    const day = siteOf({ seed, robots: 20, pads: 4, guard: 'controller', restShare }, 'hold');
    const { outcomes } = batteryDay({ ...day, forMs: 11 * 3_600_000 });
    expect(outcomes.ranEmpty, `seed ${seed}`).toBe(0);
  }
});

test('a robot with a voltage gauge does not keep taking a pause of its charger for a full battery', () => {
  const site = siteOf(
    { seed: 5303, robots: 5, pads: 2, guard: 'controller', restShare: 0 },
    'none',
  );
  const own = { charging: { requestBelow: 18 } };
  const fleet = { r1: own, r2: own, r3: own, r4: own, r5: own };
  const { outcomes } = batteryDay({ ...site, bodies: null, faults: ['batteries'], fleet });
  expect(outcomes.interruptions.misjudged ?? 0).toBeLessThan(3);
});
