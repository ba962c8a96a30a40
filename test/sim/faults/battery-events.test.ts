import { expect, test } from 'vitest';
import { servedWithinMs } from '../../../sim/checks/eventual-admission.ts';
import { recordedBattery } from '../../../sim/world/battery-recording.ts';
import type { Swarm } from '../../../sim/world/swarm.ts';
import { batteryDay, HOUR_MS } from '../battery-day.ts';
import { loneBody } from '../world/lone-body.ts';

/** Both gain or lose one point a minute. */
const MODELED = { workMs: 6_000_000, chargeMs: 6_000_000 };
// biome-ignore format: one part per line is easier to read.
const RECORDED = recordedBattery({
  charges: [[[0, 0, 0], [6000, 100, 100]]],
  discharges: [[[0, 100, 100], [6000, 0, 0]]],
  followsVoltage: false,
});

test.each([
  ['modeled', MODELED],
  ['recorded', RECORDED],
])('a %s battery of half the size drains and charges twice as fast', (_, battery) => {
  const { body, after } = loneBody(battery, 50);
  body.swapBattery(0.5, 80);
  expect(after(590).level).toBe(60);
  body.putOnPad(0);
  expect(after(300).level).toBe(70);
});

test('a swap waits until the robot has left the pad', () => {
  const { body, after } = loneBody(MODELED, 50);
  body.putOnPad(0);
  body.swapBattery(2, 100);
  expect(after(610).level).toBe(60);
  body.command({ do: 'leave' });
  expect(after(1190).level).toBe(90);
});

test('a slow charger scales the rate of its pad until the event ends', () => {
  const { all } = batteryDay({
    battery: MODELED,
    padRates: [0.5],
    script: [{ do: 'slow-charger', pad: 'p1', share: 0.5, atMs: 0, forMs: 6 * HOUR_MS }],
    forMs: 16 * HOUR_MS,
  });
  const rates = all('leave').map(({ minute, percent }, visit) => {
    const start = all('dock')[visit]!;
    return (percent - start.percent) / (minute - start.minute);
  });
  expect(rates[0]! / rates.at(-1)!).toBeCloseTo(0.5, 1);
});

test.each([
  { do: 'slow-charger', pad: 'p1', share: 0.1, atMs: 0, forMs: null },
  { do: 'swap-battery', robot: 'r1', size: 10, percent: 100, atMs: 30_000 },
] as const)('the time limit of L1 grows with the charging time after $do', (event) => {
  const [usualMs, longerMs] = [[], [event]].map((script) => {
    let swarm!: Swarm;
    batteryDay({ battery: MODELED, script, forMs: 60_000 }, (one) => {
      swarm = one;
      return {};
    });
    return servedWithinMs(swarm);
  });
  expect(longerMs! / usualMs!).toBeCloseTo(10, 0);
});
