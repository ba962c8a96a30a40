/**
 * The same mishaps with StandardFirmata 2.3, and one way to the pad and back. The whole contract of bodies is kept with
 * RoostFirmata (contract-roost.test.ts), which starts at once; this one takes two seconds, also where it is emulated.
 */

import { describe, expect, it } from 'vitest';
import { noiseWhileItDrives, resetInTheMiddle } from '../../../hardware/robot/mishaps.ts';
import { openRobot, shippedBoard } from '../../../hardware/robot/stage.ts';

const UNO = shippedBoard('robot-uno');

describe('a robot with StandardFirmata 2.3', { timeout: 600_000 }, () => {
  it('stops immediately at a reset, and then charges, leaves and works', async () => {
    const stage = await openRobot({ wire: 'StandardFirmata', board: UNO });
    await resetInTheMiddle(stage);
    const charge = () => stage.report.batteryPercent!;
    const before = charge();
    await stage.until('more charge', () => charge() >= before + 10);
    expect(stage.motors).toBe('off');
    const filled = charge();
    stage.openBodyOrFail.command({ do: 'leave' });
    await stage.pass(20);
    expect(stage.motors).toBe('backward');
    await stage.at('away');
    stage.openBodyOrFail.command({ do: 'work' });
    await stage.until('less charge', () => charge() <= filled - 3);
    expect(stage.report).toMatchObject({ place: 'away', fault: null });
  });

  it('stops its motors after noise on the line, and recovers', async () =>
    noiseWhileItDrives(await openRobot({ wire: 'StandardFirmata', board: UNO, driveMs: 10_000 })));

  it('raises an alarm for a missing INA219, although the firmware sends a reply', async () => {
    const board = { ...UNO, battery: shippedBoard('robot-uno-ina219').battery };
    const stage = await openRobot({ wire: 'StandardFirmata', board });
    expect(stage.report.batteryPercent).not.toBeNull();
    stage.fault({ do: 'ina219', id: 'r1', isThere: false });
    await stage.until('an alarm', () => stage.report.alarm !== null, 3000);
    expect(stage.report.alarm).toMatch(/INA219.*0x40/);
    stage.fault({ do: 'ina219', id: 'r1', isThere: true });
    await stage.until('its charge', () => stage.report.batteryPercent !== null, 15_000);
  });
});
