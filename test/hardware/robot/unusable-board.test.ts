/** A robot whose board is silent from the start, or runs the wrong firmware. */

import { expect, it } from 'vitest';
import { openRobotBody } from '../../../hardware/robot-body.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeArduino, STANDARD } from '../fake-arduino.ts';
import { shippedBoard } from './stage.ts';

const GUARDED = shippedBoard('robot-uno-ina219');

it('a silent board is a fault after the startup timeout, and later gets a hint', async () => {
  const time = new FakeClock();
  const arduino = new FakeArduino(time, STANDARD);
  arduino.hang();
  const reports: BodyReport[] = [];
  const opening = openRobotBody(
    { kind: 'firmata', port: '/dev/ttyACM0' },
    shippedBoard('robot-uno'),
    {
      clock: time,
      makeTimer: time.makeTimer,
      onReport: (report) => reports.push(report),
      onNotice: () => {},
      openPort: arduino.openPort,
    },
  );
  await time.pass(4100);
  const body = await opening;
  expect(body.report()).toMatchObject({
    place: 'docked',
    isPlaceGuessed: true,
    batteryPercent: null,
  });
  expect(body.report().fault).toMatchInlineSnapshot(`"the board has not responded yet"`);
  await time.pass(5000);
  expect(reports).toHaveLength(1);
  expect(reports[0]!.fault).toMatchInlineSnapshot(
    `"the board at /dev/ttyACM0 is not responding; check the port, or install the firmware with: roost flash --arduino /dev/ttyACM0"`,
  );
  await body.close();
  expect(time.pending).toBe(0);
});

it('a firmware without the required dead-man switch is a fault that names both firmwares', async () => {
  const time = new FakeClock();
  const arduino = new FakeArduino(time, STANDARD);
  const opening = openRobotBody({ kind: 'firmata', port: '/dev/ttyACM0' }, GUARDED, {
    clock: time,
    makeTimer: time.makeTimer,
    onReport: () => {},
    onNotice: () => {},
    openPort: arduino.openPort,
  });
  await time.pass(4100);
  const body = await opening;
  expect(body.report().place).toBe('docked');
  expect(body.report().fault).toMatch(/StandardFirmata.*RoostFirmata/);
  await body.close();
});
