/** Fleets whose pads are scarce, at real speed. */

import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { avoidablyEmpty } from '../../../sim/plan/dispatcher.ts';
import { Run } from '../../../sim/run/run.ts';
import { sampled } from '../../support/campaign.ts';
import { batteryDay, HOUR_MS, LEVELS, MINUTE_MS } from '../battery-day.ts';
import { site } from './sites.ts';

sampled(test).each([15, 8])(
  'five robots that start at %i percent share one pad in short charges',
  (percent) => {
    const script = [{ do: 'set-batteries', atMs: 1000, percent }] as const;
    const { outcomes, all } = batteryDay({ ...site(5, 1, 'none', 8), script });
    expect(outcomes.ranEmpty).toBe(0);
    expect(all('dock')[4]!.minute).toBeLessThan(7 * percent);
  },
);

test('a low robot rests between its tries while the only charger is dead', () => {
  const script = [{ do: 'dead-charger', pad: 'p1', atMs: 0, forMs: null }] as const;
  const { all } = batteryDay({ ...site(1, 1, 'none', 9), charging: LEVELS, script });
  expect(all('stop')[0]!.percent).toBeGreaterThan(LEVELS.criticalBelow + 5);
});

test('a low robot rests while a pad without a controller is on hold', () => {
  const script = [{ do: 'hold-pad', pad: 'p1', atMs: HOUR_MS, forMs: null }] as const;
  const { all } = batteryDay({ ...site(3, 1, 'none', 5), guard: 'robots', script });
  expect(all('stop')[0]!.percent).toBeGreaterThanOrEqual(25);
});

sampled(test).each([
  [3, undefined],
  [40, HOUR_MS],
])('a drive of %i minutes raises no alarm', (minutes, approachMs) => {
  const day = site(1, 1, 'none', 10);
  const bodies = { ...day.bodies!, driveMs: minutes * MINUTE_MS };
  const { alarms, outcomes } = batteryDay({ ...day, bodies, charging: { ...LEVELS, approachMs } });
  expect(outcomes.dockings).toBeGreaterThan(0);
  expect(alarms).toEqual([]);
});

sampled(test).each([
  ['unavoidable if the charger is dead', { do: 'dead-charger', pad: 'p1' }, false],
  ['avoidable if only the network has failed', { do: 'router-restart' }, true],
  ['unavoidable if the approach is blocked', { do: 'block-approach', pad: 'p1' }, false],
] as const)('an empty battery is %s', (_, event, isAvoidable) => {
  const script = [{ ...event, atMs: 0, forMs: null }];
  const run = new Run(
    { ...site(2, 1, 'none', 14), script, rescueMs: 24 * HOUR_MS },
    { crypto: nodeCrypto },
  );
  run.advance();
  expect(run.result().outcomes.ranEmpty).toBe(2);
  expect(avoidablyEmpty(run)).toBe(isAvoidable ? 2 : 0);
});
