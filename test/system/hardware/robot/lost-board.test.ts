/** A robot whose board goes away, comes back, or stops answering; on emulated Arduinos with real firmware. */

import { describe, expect, it } from 'vitest';
import { noiseWhileItDrives, resetInTheMiddle } from '../../../hardware/robot/mishaps.ts';
import {
  faulty,
  openRobot,
  RobotStage,
  type StageOptions,
  shippedBoard,
  well,
} from '../../../hardware/robot/stage.ts';

const GUARDED = shippedBoard('robot-uno-ina219');
const ROOST: StageOptions = { wire: 'RoostFirmata', board: GUARDED };

describe('a missing board', () => {
  it('is a fault after the startup timeout, with the robot assumed to be docked', async () => {
    const stage = await RobotStage.open({ ...ROOST, prepare: (fresh) => fresh.unplug() });
    expect(stage.time.nowMs()).toBeGreaterThanOrEqual(4000);
    expect(stage.time.nowMs()).toBeLessThan(5000);
    expect(stage.report).toMatchObject({ place: 'docked', batteryPercent: null, alarm: null });
    expect(stage.report.fault).toContain('/dev/ttyACM0');
    expect(stage.reports).toEqual([]);
    stage.plug();
    await well(stage);
    expect(stage.report.place).toBe('away');
    await stage.until('its charge', () => stage.report.batteryPercent !== null, 1000);
    await stage.end();
  });
});

describe('a board that is unplugged', () => {
  it('while the robot is away is a fault, which clears when the board is back', async () => {
    const stage = await openRobot(ROOST);
    stage.unplug();
    await faulty(stage);
    expect(stage.report).toMatchObject({ place: 'away', batteryPercent: null, charging: null });
    stage.openBodyOrFail.command({ do: 'stop' });
    stage.plug();
    await well(stage);
    expect(stage.report.place).toBe('away');
    await stage.dock();
  });

  it('while the robot is docked keeps it docked, also after the board is back', async () => {
    const stage = await openRobot(ROOST);
    await stage.dock();
    stage.unplug();
    await faulty(stage);
    expect(stage.report.place).toBe('docked');
    stage.openBodyOrFail.command({ do: 'stop' });
    stage.plug();
    await well(stage);
    expect(stage.report.place).toBe('docked');
    await stage.leave(2000);
  });

  it('during an approach stops the motors, and the robot must back off to be away', async () => {
    const stage = await openRobot(ROOST);
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.pass(500);
    expect(stage.motors).toBe('forward');
    stage.unplug();
    await faulty(stage);
    expect(stage.report.place).toBe('approaching');
    expect(stage.motors).toBe('off');
    stage.openBodyOrFail.command({ do: 'stop' });
    stage.plug();
    await well(stage);
    expect(stage.report.place).toBe('approaching');
    await stage.pass(2000);
    expect(stage.motors).toBe('off');
    await stage.leave(1000);
  });
});

describe('a board that resets during a drive', () => {
  it('stops the motors immediately, and is configured again', async () =>
    resetInTheMiddle(await openRobot(ROOST)));
});

describe('the dead-man of the firmware', () => {
  it('does not trip during a long drive', async () => {
    const stage = await openRobot({ ...ROOST, driveMs: 8000, speed: 1 });
    await stage.dock();
    expect(stage.reports.every(({ fault }) => fault === null)).toBe(true);
    expect(stage.changes.filter(({ event }) => event === 'motors').length).toBeLessThanOrEqual(4);
  });

  it('stops the motors when the process freezes, which is a fault afterwards', async () => {
    const stage = await openRobot({ ...ROOST, driveMs: 10_000 });
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.pass(1000);
    const frozenMs = stage.time.nowMs();
    await stage.freeze(4000);
    expect(stage.motors).toBe('off');
    expect(stage.motorsSinceMs - frozenMs).toBeGreaterThan(200);
    expect(stage.motorsSinceMs - frozenMs).toBeLessThan(600);
    await faulty(stage);
    expect(stage.report.fault).toContain('500 ms');
    expect(stage.report.place).toBe('approaching');
    await stage.pass(5000);
    expect(stage.motors).toBe('off');
    await stage.leave(1000);
  });

  it('stops the motors when the line is cut', async () => {
    const stage = await openRobot({ ...ROOST, driveMs: 10_000 });
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.pass(1000);
    const cutMs = stage.time.nowMs();
    stage.cut();
    await stage.pass(1500);
    expect(stage.motors).toBe('off');
    expect(stage.motorsSinceMs - cutMs).toBeLessThan(600);
    expect(stage.report.fault).not.toBeNull();
  });
});

describe('a board that hangs', () => {
  it('is a fault within two seconds, and is configured again when it resumes', async () => {
    const stage = await openRobot(ROOST);
    await stage.dock();
    stage.virtualBoard.hang();
    await stage.until('a fault', () => stage.report.fault !== null, 2500);
    expect(stage.report.faultCode).toBe('board-unavailable');
    expect(stage.report.place).toBe('docked');
    stage.openBodyOrFail.command({ do: 'stop' });
    stage.virtualBoard.resume();
    await well(stage);
    await stage.leave(1000);
  });
});

describe('a missing INA219', () => {
  it('raises an alarm with its address, which clears when it is back', async () => {
    const stage = await openRobot(ROOST);
    stage.fault({ do: 'ina219', id: 'r1', isThere: false });
    await stage.until('an alarm', () => stage.report.alarm !== null, 3000);
    expect(stage.report).toMatchObject({
      batteryPercent: null,
      charging: null,
      fault: null,
      alarm: expect.stringMatching(/INA219.*0x40/),
    });
    stage.fault({ do: 'ina219', id: 'r1', isThere: true });
    await stage.until('its charge', () => stage.report.batteryPercent !== null, 15_000);
    expect(stage.report.alarm).toBeNull();
  });

  it('also raises an alarm at startup', async () => {
    const stage = await RobotStage.open({
      ...ROOST,
      prepare: (fresh) => fresh.fault({ do: 'ina219', id: 'r1', isThere: false }),
    });
    await stage.until('an alarm', () => stage.report.alarm !== null, 3000);
    expect(stage.report).toMatchObject({ place: 'away', batteryPercent: null, fault: null });
    await stage.end();
  });
});

describe('charging, where it is measured', () => {
  it('is true while charge flows, and false when the pad has no power', async () => {
    const stage = await openRobot(ROOST);
    expect(stage.report.charging).toBe(false);
    await stage.dock();
    await stage.until('charging', () => stage.report.charging === true, 5000);
    stage.fault({ do: 'power', id: 'p1', on: false });
    await stage.until('no more charging', () => stage.report.charging === false, 5000);
    expect(stage.report).toMatchObject({ place: 'docked', fault: null, alarm: null });
  });
});

describe('noise on the line', () => {
  it('during a drive stops the motors, and the robot recovers', async () =>
    noiseWhileItDrives(await openRobot({ ...ROOST, driveMs: 10_000 })));
});
