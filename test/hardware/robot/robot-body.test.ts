/** What goes wrong with a robot's body, and what it makes of it; in the world of the virtual boards. */

import { describe, expect, it, vi } from 'vitest';
import type { RobotBoard } from '../../../hardware/board/board.ts';
import { openRobot, type RobotStage, shippedBoard } from './stage.ts';

// Emulated boards want a processor, which other tests may have.
vi.setConfig({ testTimeout: 60_000 });

const UNO = shippedBoard('robot-uno');
/** Approaches that miss are over soon. */
const QUICK: RobotBoard = { ...UNO, drive: { ...UNO.drive, approachMs: 3000 } };
const MEASURED: RobotBoard = {
  ...QUICK,
  drive: { ...QUICK.drive, current: shippedBoard('robot-uno-ina219').drive.current },
};

describe('the place at startup', () => {
  it('is docked if the robot was left on the pad, and it can undock', async () => {
    const stage = await openRobot({
      prepare: (stage) => stage.fault({ do: 'put', id: 'r1', pad: 'p1' }),
    });
    expect(stage.report).toMatchObject({ place: 'docked', fault: null });
    await stage.leave(1000);
  });

  it('is in the initial report, together with the battery level', async () => {
    const stage = await openRobot({ batteryPercent: 80 });
    expect(stage.reports).toEqual([]);
    expect(stage.report.place).toBe('away');
    expect(stage.report.gauge).toBe('voltage');
    expect(Math.abs(stage.report.batteryPercent! - 80)).toBeLessThan(10);
  });
});

describe('an approach', () => {
  it('that misses backs off and is away, and the next one can succeed', async () => {
    const stage = await openRobot({ board: QUICK });
    stage.fault({ do: 'miss', id: 'r1', times: 1 });
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.at('leaving', 4000);
    await stage.at('away', 1000);
    expect(stage.report.fault).toBeNull();
    await stage.dock();
  });

  it('into a fixed obstacle is stopped by motor overcurrent', async () => {
    const stage = await openRobot({
      board: MEASURED,
      others: ['r2'],
      prepare: (stage) => stage.fault({ do: 'put', id: 'r2', pad: 'p1' }),
    });
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.until('it bumps', () => stage.roster.world.bumps > 0);
    const bumpMs = stage.time.nowMs();
    await stage.until('a fault', () => stage.report.fault !== null, 2000);
    expect(stage.report.faultCode).toBe('motor-overcurrent');
    expect(stage.report.fault).toMatch(/2\.\d A.* 2 A/);
    expect(stage.report.place).toBe('approaching');
    expect(stage.motors).toBe('off');
    expect(stage.time.nowMs() - bumpMs).toBeLessThan(450);
    // As the role answers; then somebody takes the other robot away.
    stage.openBodyOrFail.command({ do: 'stop' });
    await stage.pass(1000);
    expect(stage.report.fault).not.toBeNull();
    await stage.until('it may try again', () => stage.report.fault === null, 31_000);
    await stage.leave(1000);
  });

  it('is not stopped by the motors’ inrush current', async () => {
    const stage = await openRobot({ board: MEASURED });
    for (let round = 0; round < 3; round += 1) {
      await stage.dock();
      await stage.leave(1000);
    }
    expect(stage.reports.every(({ fault }) => fault === null)).toBe(true);
  });
});

describe('the dock contact', () => {
  it('that stays closed keeps it docked, with a fault and the motors off', async () => {
    const stage = await openRobot();
    await stage.dock();
    stage.fault({ do: 'contact', id: 'r1', fault: 'closed' });
    stage.openBodyOrFail.command({ do: 'leave' });
    await stage.until('a fault', () => stage.report.fault !== null, 1000);
    expect(stage.report).toMatchObject({
      place: 'docked',
      fault: expect.stringContaining('800 ms'),
      faultCode: 'stuck-on-pad',
    });
    expect(stage.motors).toBe('off');
    stage.fault({ do: 'contact', id: 'r1', fault: null });
    await stage.until('it is well', () => stage.report.fault === null, 1000);
    expect(stage.report.place).toBe('leaving');
    await stage.leave(1000);
  });

  it('that stays open makes approaches miss', async () => {
    const stage = await openRobot({ board: QUICK });
    stage.fault({ do: 'contact', id: 'r1', fault: 'open' });
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.pass(2900);
    expect(stage.report.place).toBe('approaching');
    await stage.at('leaving', 200);
    await stage.at('away', 1000);
  });

  it('that is lost on the pad makes it push forward, and give up after a while', async () => {
    const stage = await openRobot();
    await stage.dock();
    stage.fault({ do: 'contact', id: 'r1', fault: 'open' });
    await stage.at('approaching', 200);
    expect(stage.motors).toBe('off');
    await stage.until('it pushes', () => stage.motors === 'forward', 1000);
    stage.fault({ do: 'contact', id: 'r1', fault: null });
    await stage.at('docked', 1000);
    stage.fault({ do: 'contact', id: 'r1', fault: 'open' });
    await stage.at('away', 3000);
    expect(stage.motors).toBe('off');
  });
});

describe('closing', () => {
  it('while the contact is bouncing leaves no pending timer', async () => {
    const stage = await openRobot();
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.until('it touches', () => stage.robot.track.touches !== null);
    await stage.pass(8);
    expect(stage.report.place).toBe('approaching');
    await stage.openBodyOrFail.close();
    expect(stage.time.pending).toBe(1);
    await stage.pass(100);
    expect(stage.motors).toBe('off');
  });
});

describe('the battery sensor', () => {
  it('of an empty battery shows little charge, and no alarm', async () => {
    const stage = await openRobot({ batteryPercent: 1 });
    await stage.pass(3000);
    expect(stage.report.batteryPercent).toBeLessThan(6);
    expect(stage.report.alarm).toBeNull();
  });

  it.each([
    ['off', / 0\.\d V.*4\.5.*9\.5 V/],
    ['jumping', /\d\.\d V.*\d\.\d V/],
  ] as const)('that is %s gives no level, and an alarm until it is fixed', async (fault, alarm) => {
    const stage = await openRobot();
    stage.fault({ do: 'battery', id: 'r1', fault });
    await stage.until('an alarm', () => stage.report.alarm !== null, 12_000);
    expect(stage.report).toMatchObject({ batteryPercent: null, charging: null, fault: null });
    expect(stage.report.alarm).toMatch(alarm);
    stage.fault({ do: 'battery', id: 'r1', fault: null });
    await stage.pass(5000);
    expect(stage.report.batteryPercent).toBeNull();
    await stage.until('percent again', () => stage.report.batteryPercent !== null, 20_000);
    expect(stage.report.alarm).toBeNull();
  });

  it('that is stuck is detected while the robot is driving', async () => {
    const stage = await openRobot({ driveMs: 10_000 });
    stage.fault({ do: 'battery', id: 'r1', fault: 'stuck' });
    await stage.pass(20_000);
    expect(stage.report.alarm).toBeNull();
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.until('an alarm', () => stage.report.alarm !== null, 10_000);
    expect(stage.report.alarm).toMatch(/ \d\.\d\d V/);
    expect(stage.report.batteryPercent).toBeNull();
  });

  it('that works raises no alarm through hours of work, approaches and charging', async () => {
    const stage = await openRobot();
    for (let round = 0; round < 4; round += 1) {
      await stage.dock();
      await stage.pass(20_000);
      await stage.leave();
      await stage.pass(20_000);
    }
    expect(stage.reports.filter(({ alarm }) => alarm !== null)).toEqual([]);
  });

  it('is not misled by the motors of a long approach', async () => {
    const stage = await openRobot({ driveMs: 12_000, speed: 1 });
    const before = stage.report.batteryPercent!;
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    await stage.pass(11_000);
    expect(Math.abs(stage.report.batteryPercent! - before)).toBeLessThanOrEqual(1);
  });
});

describe('the motor current sensor', () => {
  it('raises an alarm when it is disconnected, and the robot still drives', async () => {
    const stage = await openRobot({ board: MEASURED });
    await stage.dock();
    expect(stage.report.alarm).toBeNull();
    stage.io.removeAllListeners('analog-read-2');
    await stage.until('an alarm', () => stage.report.alarm !== null, 3000);
    await stage.leave(1000);
    expect(stage.report).toMatchObject({
      fault: null,
      alarm: expect.stringContaining('A2'),
    });
  });
});

describe('the status LED', () => {
  const litShare = async (stage: RobotStage): Promise<number> => {
    let lit = 0;
    for (let i = 0; i < 200; i += 1) {
      await stage.pass(20);
      if (stage.io.level(13) === 'high') lit += 1;
    }
    return lit / 200;
  };

  it('distinguishes working, idle, approaching, charging and a fault', async () => {
    const stage = await openRobot({ driveMs: 6000 });
    const body = stage.openBodyOrFail;
    body.command({ do: 'work' });
    expect(await litShare(stage)).toBeCloseTo(0.05, 1);
    body.command({ do: 'wait', pad: 0, ahead: 1 });
    expect(await litShare(stage)).toBeCloseTo(0.1, 1);
    body.command({ do: 'approach', pad: 0 });
    expect(await litShare(stage)).toBeCloseTo(0.5, 1);
    await stage.at('docked');
    expect(await litShare(stage)).toBe(1);
    stage.fault({ do: 'contact', id: 'r1', fault: 'closed' });
    body.command({ do: 'leave' });
    await stage.pass(1000);
    const share = await litShare(stage);
    expect(share).toBeGreaterThan(0.3);
    expect(share).toBeLessThan(0.7);
  });
});

it('a LiFePO4 battery without a current sensor gets one notice that names the fix', async () => {
  const board = shippedBoard('robot-uno');
  const battery = {
    ...board.battery,
    chemistry: 'lifepo4',
    emptyVolts: 6,
    fullVolts: 6.8,
  } as const;
  const stage = await openRobot({ board: { ...board, battery } });
  await stage.pass(1000);
  expect(stage.notices.filter((text) => text.includes('battery.current'))).toHaveLength(1);
});

describe('without a dead-man', () => {
  it('the robot warns once that the motors could keep running', async () => {
    const stage = await openRobot();
    const warnings = stage.notices.filter((text) => text.includes('deadMan'));
    expect(warnings).toMatchInlineSnapshot(`
      [
        "no dead-man switch: the motors keep running if this process dies or freezes; install RoostFirmata with roost flash --arduino, and set deadMan: firmware",
      ]
    `);
  });
});

describe('a stall', () => {
  it.each([
    { wire: 'RoostFirmata', board: UNO },
    { wire: 'RoostFirmata', board: { ...UNO, deadMan: { kind: 'none' } } },
    { wire: 'GPIO', board: shippedBoard('robot-pi') },
  ] as const)(
    'fails the undocking that it cuts: $wire, deadMan $board.deadMan.kind',
    async (options) => {
      const stage = await openRobot(options);
      await stage.dock();
      stage.openBodyOrFail.command({ do: 'leave' });
      await stage.until(
        'the contact is open',
        () => !stage.changes.findLast((change) => change.event === 'contact')?.closed,
      );
      await stage.pass(60);
      await stage.freeze(1200);
      await stage.pass(1000);
      expect(stage.report).toMatchObject({ place: 'leaving', faultCode: 'dead-man-tripped' });
      expect(stage.motors).toBe('off');
    },
  );
});

it('a reset fails the undocking, although it shows only after the time for that has passed', async () => {
  const stage = await openRobot({ wire: 'RoostFirmata', board: UNO });
  await stage.dock();
  stage.openBodyOrFail.command({ do: 'leave' });
  await stage.until(
    'the contact is open',
    () => !stage.changes.findLast((change) => change.event === 'contact')?.closed,
  );
  await stage.pass(Math.max(60, UNO.drive.clearMs - 500));
  stage.brownOut();
  await stage.pass(3000);
  expect(stage.report).toMatchObject({ place: 'leaving', faultCode: 'board-unavailable' });
});

describe('a pulse dead-man switch', () => {
  const changes = async (stage: RobotStage): Promise<number> => {
    let seen = 0;
    let before = stage.gpio.level(23);
    for (let i = 0; i < 100; i += 1) {
      await stage.pass(10);
      const level = stage.gpio.level(23);
      if (level !== before) seen += 1;
      before = level;
    }
    return seen;
  };

  it('is fed only while the motors should run, and is idle afterwards', async () => {
    const stage = await openRobot({ wire: 'GPIO', board: shippedBoard('robot-pi'), speed: 1 });
    expect(await changes(stage)).toBe(0);
    stage.openBodyOrFail.command({ do: 'approach', pad: 0 });
    expect(await changes(stage)).toBeGreaterThanOrEqual(9);
    await stage.at('docked');
    await stage.pass(100);
    expect(await changes(stage)).toBe(0);
    expect(stage.gpio.level(23)).toBe('low');
  });
});

describe('a board that does not support the settings in its board file', () => {
  it('is a fault with a clear message, and causes no crash', async () => {
    const drive = { ...UNO.drive, left: { ...UNO.drive.left, pwm: 'D77' } };
    const stage = await openRobot({ board: { ...UNO, drive } });
    expect(stage.report.place).toBe('docked');
    expect(stage.report.fault).toMatchInlineSnapshot(
      `"cannot configure the board as its board file specifies: the fake board has no pin 77"`,
    );
  });
});
