import { describe, expect, test } from 'vitest';
import type { AnalogCurrentBoard } from '../../../hardware/board/board.ts';
import { ampsOf, openAnalogCurrent } from '../../../hardware/drivers/current.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeIo } from '../fake-io.ts';

const ACS712: AnalogCurrentBoard = {
  kind: 'analog',
  pin: 'A2',
  zeroVolts: 2.5,
  voltsPerAmp: 0.185,
  referenceVolts: 5,
};

const open = () => {
  const time = new FakeClock();
  const io = new FakeIo();
  let readings = 0;
  const sensor = openAnalogCurrent({ io }, ACS712, { clock: time }, () => {
    readings += 1;
  });
  const measure = async (volts: number, samples = 3) => {
    for (let i = 0; i < samples; i++) {
      await time.pass(50);
      io.setVolts(2, volts);
    }
  };
  return { time, io, sensor, measure, readings: () => readings };
};

describe('ampsOf', () => {
  test.each([
    [2.5, 0],
    [2.685, 1],
    [2.315, -1],
    [3.425, 5],
  ])('converts %d V to %d A', (volts, amps) => {
    expect(ampsOf((volts / 5) * 1023, ACS712)).toBeCloseTo(amps, 6);
  });

  test('scales by the reference voltage, and applies the calibrated zero and slope', () => {
    const board = { zeroVolts: 1.65, voltsPerAmp: 0.1, referenceVolts: 3.3 };
    expect(ampsOf(1023, board)).toBeCloseTo(16.5, 6);
    expect(ampsOf(0, board)).toBeCloseTo(-16.5, 6);
  });
});

test('the current is unknown before the first sample', () => {
  const { sensor } = open();
  expect(sensor.amps()).toBeNull();
  expect(sensor.fault).toBeNull();
});

test('samples are averaged, and each one triggers a notification', async () => {
  const { sensor, measure, readings } = open();
  await measure(2.685);
  expect(sensor.amps()).toBeCloseTo(1, 1);
  await measure(3.24, 1);
  expect(sensor.amps()).toBeCloseTo(2, 1);
  await measure(3.24, 2);
  expect(sensor.amps()).toBeCloseTo(4, 1);
  expect(readings()).toBe(6);
});

test.each([0, 5])(
  'at %d V it knows nothing at once, and says why when that lasts',
  async (volts) => {
    const { sensor, measure } = open();
    await measure(2.685);
    await measure(volts, 1);
    expect(sensor.amps()).toBeNull();
    expect(sensor.fault).toBeNull();
    await measure(volts, 2);
    expect(sensor.fault).toMatchSnapshot();
    await measure(2.685, 3);
    expect(sensor.fault).toBeNull();
    expect(sensor.amps()).toBeCloseTo(1, 1);
  },
);

test('a sensor that stops delivering samples is a fault', async () => {
  const { time, sensor, measure } = open();
  await measure(2.685);
  await time.pass(2000);
  expect(sensor.amps()).not.toBeNull();
  await time.pass(1);
  expect(sensor.amps()).toBeNull();
  expect(sensor.fault).toMatchInlineSnapshot(`"the current sensor at A2 has stopped reporting"`);
});

test('a sensor that never delivers a sample is a fault', async () => {
  const { time, sensor } = open();
  await time.pass(2001);
  expect(sensor.fault).toMatchInlineSnapshot(`"the current sensor at A2 has stopped reporting"`);
});

test('a closed sensor ignores samples', async () => {
  const { io, sensor, readings } = open();
  sensor.close();
  io.setVolts(2, 3);
  expect(readings()).toBe(0);
});
