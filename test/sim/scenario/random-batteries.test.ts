import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/index.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { withDrawnFaults } from '../../../sim/scenario/everything.ts';
import { withRandomBatteries } from '../../../sim/scenario/random-batteries.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import type { Battery } from '../../../sim/world/battery-kinds.ts';
import { loneBody } from '../world/lone-body.ts';

const siteWith = (battery: Battery, seed = 1) =>
  withRandomBatteries(scenarioWith({ seed, robots: 20, faults: ['batteries'], battery }));
const batteriesWith = (given: Battery): Battery[] =>
  [1, 2, 3, 4, 5].flatMap((seed) =>
    Object.values(siteWith(given, seed).fleet!).map(({ battery }) => battery!),
  );

test('random voltage gauges cover each chemistry, formulas, peaks and shifts of up to 0.4 V', () => {
  const all = batteriesWith({ gauge: 'voltage' });
  expect(new Set(all.map(({ chemistry }) => chemistry)).size).toBe(4);
  expect(new Set(all.map((one) => `${!one.emptyVolts} ${!one.peakVolts}`)).size).toBe(4);
  expect(Math.max(...all.map((one) => one.liftVolts! + one.sagVolts!))).toBeCloseTo(0.35, 1);
});

test('a random formula shows a low level before the cut-off', () => {
  for (const battery of batteriesWith({ gauge: 'voltage' }).filter((one) => one.emptyVolts)) {
    const { after } = loneBody({ ...battery, workMs: 1e10 }, battery.emptyAt! + 2);
    expect(after(1800).reading).toBeLessThanOrEqual(2);
  }
});

test('drawing voltages leaves the other values of a seed unchanged', () => {
  const { fleet } = siteWith({ gauge: 'voltage' });
  for (const [id, robot] of Object.entries(siteWith({ gauge: 'smooth' }).fleet!)) {
    const { gauge, chemistry, ...battery } = robot.battery!;
    expect(battery).not.toHaveProperty('chargerVolts');
    expect(fleet![id]).toMatchObject({ ...robot, battery });
  }
});

test.each<Battery>([{}, { chemistry: 'lead-acid' }, { chemistry: 'li-ion', fullVolts: 3.4 }])(
  'random voltages fit the given properties %j, and form a valid scenario file',
  (given) => {
    const site = siteWith({ gauge: 'voltage', ...given });
    for (const { battery } of Object.values(site.fleet!)) expect(battery).toMatchObject(given);
    expect(parseScenario(scenarioText(site), 'a.yaml').fleet).toEqual(site.fleet);
  },
);

test('everything gives some whole fleets voltage gauges, unless a battery is specified', () => {
  const count = (parts: Partial<Scenario>): number =>
    Array.from({ length: 200 }, (_, seed) =>
      withRandomBatteries(
        withDrawnFaults(scenarioWith({ seed, robots: 8, faults: ['everything'], ...parts })),
      ),
    ).filter(({ fleet }) => fleet && Object.values(fleet).every((one) => one.battery?.settling))
      .length;
  expect(count({}) / 200).toBeCloseTo(0.15, 1);
  expect(count({ battery: { sensor: true } })).toBe(0);
  expect(count({ fleet: { r1: { battery: { sensor: true } } } })).toBe(0);
});
