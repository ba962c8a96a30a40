/** A robot whose map has two pads swapped, and which reports the pad that it is on. */

import { expect, test } from 'vitest';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { sampled } from '../support/campaign.ts';
import { batteryDay, HOUR_MS } from './battery-day.ts';

function swapped(parts: Partial<Scenario>) {
  const script = [
    {
      do: 'swap-pads',
      atMs: 1000,
      member: 'r1',
      pad: 'p1',
      otherPad: 'p2',
      named: true,
      forMs: null,
    },
  ] as const;
  let charges = 0;
  const day = batteryDay({ pads: 2, forMs: 8 * HOUR_MS, script, ...parts }, () => ({
    onEvent: ({ name }, event) => {
      if (name === 'r1' && event.event === 'body' && event.phase === 'charging') charges += 1;
    },
  }));
  return { ...day, charges };
}

test.each(['controller', 'robots'] as const)('charges at every docking, guard: %s', (guard) => {
  const { all, charges, alarms } = swapped({ guard });
  expect(charges).toBeGreaterThan(2);
  expect(all('dock')).toHaveLength(charges);
  expect(alarms).toContain('wrong-pad');
  expect(alarms).not.toContain('dock-missed');
});

sampled(test).each([1, 2, 3])('shares the pads with other robots, seed %i', (seed) => {
  expect(swapped({ seed, robots: 4 }).charges).toBeGreaterThan(2);
});

test('does not charge on a pad that it does not fit', () => {
  const { charges, alarms } = swapped({ fleet: { r1: { pads: [0] } }, forMs: 2 * HOUR_MS });
  expect([charges, alarms.includes('wrong-pad')]).toEqual([0, true]);
});
