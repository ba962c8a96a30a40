/** A voltage with white noise, five times a second, judged by the true charge. */
import { expect, test } from 'vitest';
import { batteryDay, MINUTE_MS, PACK } from './battery-day.ts';

/** The robot starts anew at this level, so its first reading is a single noisy one. */
const startsAt = (percent: number) =>
  [
    { do: 'set-batteries', atMs: 5000, percent },
    { do: 'crash', atMs: 5001, member: 'r1', forMs: 1000, torn: false },
  ] as const;
const noisy = (noiseVolts: number) => ({ ...PACK, gauge: 'voltage', noiseVolts }) as const;

test.each([0.005, 0.02, 0.05, 0.1, 0.15])('noise of %f V a cell ends no charge', (noiseVolts) => {
  for (const seed of [3, 16]) {
    const battery = noisy(noiseVolts);
    const { all, alarms } = batteryDay({
      seed,
      battery,
      forMs: 6 * MINUTE_MS,
      script: startsAt(14),
    });
    const leaves = all('leave').filter(({ minute }) => minute > all('dock')[0]!.minute);
    const blamed = alarms.filter((code) => !['gauge-erratic', 'battery-critical'].includes(code));
    expect([all('dock').length, leaves, blamed], `seed ${seed}`).toEqual([1, [], []]);
  }
});

test('noise does not hide a dead pad until the battery is empty', () => {
  const dead = { do: 'dead-charger', atMs: 0, pad: 'p1', forMs: null } as const;
  const script = [dead, ...startsAt(30)];
  const { alarms, outcomes } = batteryDay({
    battery: { ...noisy(0.1), rest: 0.3 },
    forMs: 120 * MINUTE_MS,
    script,
  });
  expect([alarms.includes('no-charge'), outcomes.ranEmpty]).toEqual([true, 0]);
});
