/** Stated and estimated charging times, judged by the true charge from the first visit on. */
import { describe, expect, test } from 'vitest';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { taperFactor } from '../../sim/world/battery-kinds.ts';
import { PACKS, type Pack, trialOf } from '../benchmarks/gauge-rig.ts';
import { sampled } from '../support/campaign.ts';
import { batteryDay, MINUTE_MS } from './battery-day.ts';

/** `factor` is the stated time relative to the true one, or null without a statement. */
function run(pack: Pack, factor: number | null, parts: Partial<Scenario> = {}) {
  const { scenario } = trialOf(pack, 'steady');
  const battery = factor ? ({ gauge: 'voltage', chargeMs: factor * pack.chargeMs } as const) : {};
  const charging = { ...scenario.charging, battery };
  const day = batteryDay({ ...scenario, forMs: scenario.forMs / 2, charging, ...parts });
  const ends = day.all('leave');
  const staysMs = day.all('dock').map(({ minute }, index) => {
    const endMs = (ends[index]?.minute ?? scenario.forMs / 2 / MINUTE_MS) * MINUTE_MS;
    return endMs - minute * MINUTE_MS;
  });
  expect(ends.length).toBeGreaterThan(2);
  return {
    ...day,
    lowestEnd: Math.min(...ends.map(({ percent }) => percent)),
    longestMs: Math.max(...staysMs),
  };
}

sampled(describe).each(Object.entries(PACKS).reverse())('the %s pack', (_, pack) => {
  test('is charged from the first visit on with a stated time', () => {
    const { lowestEnd, longestMs, alarms, outcomes } = run(pack, 1);
    expect(lowestEnd).toBeGreaterThanOrEqual(75);
    expect(longestMs).toBeLessThanOrEqual(1.3 * pack.chargeMs);
    expect([alarms, outcomes.ranEmpty]).toEqual([[], 0]);
  });

  test('reports a dead charger before it runs empty', () => {
    const script = [{ do: 'dead-charger', atMs: 0, pad: 'p1', forMs: null }] as const;
    expect(run(pack, 1, { script }).all('alarm no-charge')[0]?.percent).toBeGreaterThan(0);
  });
});

test('a charge with a stated time continues after relearn', () => {
  const { scenario } = trialOf({ ...PACKS.resistive, measured: true }, 'steady');
  const { all } = batteryDay({ ...scenario, forMs: 360 * MINUTE_MS }, (swarm) => ({
    onDock: (host) => void swarm.schedule.after(20 * MINUTE_MS, () => host.command('relearn')),
  }));
  expect(all('leave')[0]!.percent).toBeGreaterThanOrEqual(85);
});

test('a robot returns for a charge that an update has cut short', () => {
  const { scenario } = trialOf({ ...PACKS.resistive, measured: true }, 'steady');
  const day = { ...scenario, forMs: 360 * MINUTE_MS };
  const minute = batteryDay(day).all('dock')[1]!.minute + 5;
  const script = [{ do: 'update', robot: 'r1', atMs: minute * MINUTE_MS, forMs: 5000 }] as const;
  expect(batteryDay({ ...day, script }).all('dock')[2]!.minute).toBeLessThan(minute + 20);
});

test.each([0.45, 3])('a time that is wrong by a factor of %d causes one warning', (factor) => {
  const pack = { ...PACKS['light load'], sensor: true };
  expect(run(pack, factor).alarms).toEqual(['charge-time-wrong']);
});

sampled(test).each([0.35, 0.3, 0.25])(
  'a robot keeps getting ready, although a sag of %d V hides its need',
  (sagVolts) => {
    const pack = {
      ...PACKS.resistive,
      emptyVolts: 3.1,
      sagVolts,
      liftVolts: 0.45,
      settling: 0.4,
      workMs: 60 * MINUTE_MS,
      rest: 1,
    };
    const jobs = { jobMs: 15 * MINUTE_MS, idleMs: MINUTE_MS, reports: true, needPercent: 85 };
    const { all, outcomes } = run(pack, 1, { jobs, forMs: 1440 * MINUTE_MS });
    const late = (what: string) => all(what).filter(({ minute }) => minute > 720).length;
    expect(late('ready')).toBeGreaterThan(late('dock') / 4);
    expect(outcomes.falseReady).toBe(0);
  },
);

sampled(test).each([0.3, 0.25, 0.35])(
  'without a stated time, a battery that sags by %d V stays no longer than 1.5 whole charges',
  (sagVolts) => {
    const pack = {
      ...PACKS.resistive,
      emptyVolts: 3.1,
      liftVolts: 0.4,
      sagVolts,
      chargeMs: 60 * MINUTE_MS,
    };
    expect(run(pack, null).longestMs).toBeLessThanOrEqual(
      1.5 * pack.chargeMs * taperFactor(pack, 0, 100),
    );
  },
);
