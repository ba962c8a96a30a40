/** The arithmetic on the hardware pages comes out as they say, with the values that pictures and boards have. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { calibratedRatio } from '../../hardware/drivers/battery-calibration.ts';
import { percentOfVolts, voltsOfPercent } from '../../hardware/drivers/battery-curve.ts';
import { sensorRules } from '../../tools/flash/sd/system-setup.ts';

const root = join(import.meta.dirname, '../..');
const read = (file: string) => readFileSync(join(root, file), 'utf8');
const circuits = read('docs/reference/circuits.md');
const calibration = read('docs/start/hardware.md');
const board = (name: string) => parse(read(`hardware/boards/${name}.yaml`));

test('the timer of a Raspberry Pi outlasts the pulses and ends within 2.5 s, whichever chip it is', () => {
  const [, kiloOhms, microFarads] = /R = (\d+) kΩ and C = ([\d.]+) µF/.exec(circuits)!;
  const seconds = Number(kiloOhms) * 1e3 * Number(microFarads) * 1e-6;
  for (const name of ['pad-pi', 'robot-pi'])
    for (const label of [`R ${kiloOhms} kΩ`, `C ${microFarads} µF`])
      expect(read(`docs/pictures/wiring-${name}.svg`)).toContain(label);
  const rows = [...circuits.matchAll(/^\| *\w* \| ([\d.]+) \| ([\d.]+) s \| ([\d.]+) s \|$/gm)];
  expect(rows.map(([, k]) => Number(k))).toEqual([0.45, 0.55, 1]);
  const extremes = rows.map(([, k, typical, extreme]) => {
    const nominal = Number(k) * seconds;
    expect(Number(typical)).toBeCloseTo(nominal, 2);
    const worst = Number(k) < 0.5 ? nominal * 0.8 * 0.95 : nominal * 1.2 * 1.05;
    expect(Number(extreme)).toBeCloseTo(worst, 2);
    return worst;
  });
  for (const name of ['pad-pi', 'robot-pi']) {
    // A rising edge comes with every second change of the pin.
    const periodMs = 2 * board(name).deadMan.pulse.everyMs;
    expect(Math.min(...extremes) * 1000).toBeGreaterThan(2 * periodMs);
  }
  expect(Math.max(...extremes)).toBeLessThan(2.5);
});

test("the manual's example of a calibrated divider is correct", () => {
  const [, ratio, measuredVolts, readVolts, result] =
    /: ([\d.]+) x ([\d.]+) V \/ ([\d.]+) V = ([\d.]+)\./.exec(calibration)!.map(Number);
  expect(
    calibratedRatio({ ratio: ratio!, measuredVolts: measuredVolts!, readVolts: readVolts! }),
  ).toMatchObject({ ok: true, ratio: result });
});

test("the manual's charge errors for one ADC step and a USB voltage change are correct", () => {
  const { battery } = board('robot-uno');
  const perPercent = (voltsOfPercent(40, battery) - voltsOfPercent(30, battery)) / 10;
  const stepVolts = (5 / 1023) * battery.volts.divider.ratio;
  const [, step] = /= 4\.9 mV at the pin, or \*\*(\d+) mV\*\*/.exec(circuits)!;
  const [, rise, share] = /changes by ([\d.]+) mV per percent, so one step is ([\d.]+) %/.exec(
    circuits,
  )!;
  const [, drift] = /148 mV, or \*\*(\d+) %\*\*/.exec(circuits)!;
  expect(stepVolts * 1000).toBeCloseTo(Number(step), 0);
  expect(perPercent * 1000).toBeCloseTo(Number(rise), 1);
  expect(stepVolts / perPercent).toBeCloseTo(Number(share), 1);
  expect(0.148 / perPercent).toBeLessThan(Number(drift) + 1);
  expect(0.148 / perPercent).toBeGreaterThan(Number(drift) - 1);
  expect(percentOfVolts(battery.emptyVolts, battery)).toBe(0);
});

test('the pin of the divider stays below 5 V', () => {
  const { ratio } = board('robot-uno').battery.volts.divider;
  const wiring = read('docs/start/hardware.md');
  expect(wiring).toContain(`(8.4 V) give ${(8.4 / ratio).toFixed(1)} V at the pin`);
  expect(wiring).toContain(`up to ${5 * ratio} V stay within the pin's 5 V limit`);
});

test("the manual's sensor rules are those of a card, with a shunt of 0.1 Ω", () => {
  expect(read('docs/reference/boards.md')).toContain(sensorRules('ina219'));
  expect(sensorRules('ina219')).toContain(`{shunt_resistor}="${0.1 * 1e6}"`);
});
