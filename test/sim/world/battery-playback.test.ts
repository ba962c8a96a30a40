import { expect, test } from 'vitest';
import { parseScenario } from '../../../sim/file/index.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { scenarioText } from '../../../sim/scenario/write.ts';
import { taperFactor } from '../../../sim/world/battery-kinds.ts';
import { type BatteryRecording, recordedBattery } from '../../../sim/world/battery-recording.ts';
import { loneBody } from './lone-body.ts';

// biome-ignore format: one part per line is easier to read.
const RECORDING: BatteryRecording = {
  charges: [[[0, 0, 30], [3600, 60, 90], [10800, 100, 110]]],
  discharges: [
    [[0, 100, 90], [1200, 90, 80], [1201, 90, 50], [1319, 89, 49], [1320, 89, 79], [12000, 0, -10]],
    [[0, 80, 70], [2400, 40, 30]],
  ],
  followsVoltage: false,
};
const BATTERY = recordedBattery(RECORDING);

test('the times and the taper derive from the recording', () => {
  expect(BATTERY).toMatchObject({ workMs: 9_000_000, chargeMs: 6_000_000 });
  expect(taperFactor(BATTERY, 30, 90)).toBeCloseTo(2);
});

test.each([1, 60, 6000])('parts play in rotation from the true level at speed %i', (speed) => {
  const { body, after } = loneBody({ ...BATTERY, sensor: true }, 100, speed);
  expect(after(7190)).toMatchObject({ level: 40, reading: 30, charging: false });
  body.putOnPad(0);
  expect(after(600)).toMatchObject({ level: 50, reading: 80, charging: true });
  expect(after(2400)).toMatchObject({ level: 70, reading: 95 });
  expect(after(6000)).toMatchObject({ level: 100, reading: 100, charging: false });
  body.command({ do: 'leave' });
  expect(after(2990)).toMatchObject({ level: 50, reading: 40 });
  after(3100);
  expect(body.isEmpty).toBe(true);
});

test('a recorded load peak ends when the robot stops working', () => {
  const { body, after } = loneBody({ ...BATTERY, rest: 0.5 }, 100);
  expect(after(1210).reading).toBe(50);
  body.command({ do: 'wait', pad: 0, ahead: 1 });
  expect(after(1).reading).toBe(79);
  expect(after(2400).level).toBe(79);
});

test('a recorded voltage settles over minutes', () => {
  const { body, after } = loneBody(recordedBattery({ ...RECORDING, followsVoltage: true }), 20);
  body.putOnPad(0);
  const lifts = [1, 120, 1800].map(after).map(({ level, reading }) => reading - level);
  expect(lifts).toEqual([14, 25, 30]);
});

test('a scenario file keeps a recording', () => {
  const text = scenarioText(scenarioWith({ battery: BATTERY }));
  expect(parseScenario(text, 'a.yaml').battery).toEqual(BATTERY);
});

test.each([
  '[]',
  '[[]]',
  '[[[0,0,0]]]',
  '[[[0,9,0],[5,1,0]]]',
  '[[[0,0,0],[0,9,0]]]',
  '[[[0,0],[5,9]]]',
  '[[[0,0,0],[5,101,0]]]',
])('a scenario file rejects the charges %s', (charges) => {
  const recording = { ...RECORDING, charges: JSON.parse(charges) };
  const read = () => parseScenario(JSON.stringify({ battery: { recording } }), 'a.yaml');
  expect(read).toThrow('battery.recording.charges');
});
