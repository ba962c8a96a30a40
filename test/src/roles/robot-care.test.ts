/** A robot whose battery, gauge or pad is not as it should be: it parks, calls, leaves, and tells once what is wrong. */

import { describe, expect, it } from 'vitest';
import type { BodyReport } from '../../../src/roles/body.ts';
import { SETTLE_MS } from '../../../src/roles/charging/levels.ts';
import { ALARM, NO_CHARGE, NO_GAIN, NO_MAJORITY } from './alarms.ts';
import { AnsweredRobot, APPROACH, LEAVE, RobotActor, STOP, WAIT, WORK } from './stage.ts';

const MINUTE_MS = 60_000;
const SHOWN_OR_ASKED = /^(> request|phase|body|\* alarm)/;
const SHOWN = /^(phase|body|\* alarm)/;
const LOST: Partial<BodyReport> = {
  batteryPercent: null,
  alarm: 'the battery sensor does not answer',
  alarmCode: 'battery-sensor-failed',
};
const LOST_ALARM = '* alarm reason=the battery sensor does not answer';

/** The robot is alone here, so the alarm about the majority is left out. */
const takeOwn = (robot: RobotActor, pattern: RegExp): string[] =>
  robot.take(pattern).filter((line) => line !== ALARM + NO_MAJORITY);

/** Asks, is admitted and docks. */
function dock(robot: RobotActor, report: Partial<BodyReport> = {}): RobotActor {
  robot.admit();
  return robot.body({ place: 'approaching' }).body({ place: 'docked', ...report });
}

describe('a battery below the critical level', () => {
  it('makes a waiting robot raise one alarm and send an urgent request', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).forget();
    robot.body({ batteryPercent: 11 }).body({ batteryPercent: 10 }).body({ batteryPercent: 8 });
    const { alarm } = robot.role.describe();
    expect(alarm).toMatchInlineSnapshot(`"battery at 10 %: r1 has parked and is waiting for p1"`);
    expect(robot.take(/alarm|> request|body/)).toEqual([
      STOP,
      ALARM + alarm,
      WAIT,
      expect.stringContaining('urgency=3'),
    ]);
  });

  it('makes a robot on hold park and raise an alarm, without requesting a pad', () => {
    const robot = new RobotActor({ batteryPercent: 12 }).command('hold').forget();
    robot.body({ batteryPercent: 10 }).body({ batteryPercent: 9 }).wait(5000);
    const { alarm } = robot.role.describe();
    expect(alarm).toMatchInlineSnapshot(`"battery at 10 %: r1 has parked and needs help"`);
    expect(robot.take(/alarm|request|body|phase/)).toEqual([
      'phase parked 10',
      STOP,
      ALARM + alarm,
    ]);
    expect(robot.command('resume').take(/phase|> request|body|alarm/)).toEqual([
      'phase requesting 9',
      WAIT,
      expect.stringContaining('urgency=3'),
    ]);
  });

  it('is reported again when it recurs, but not for a change of one percent', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).command('hold');
    for (const batteryPercent of [10, 11, 12, 10, 9]) robot.body({ batteryPercent });
    expect(robot.take(/alarm|phase/)).toHaveLength(4);
    robot.body({ batteryPercent: 13 });
    expect(robot.take(/alarm|phase|body/)).toEqual([
      'phase working 13',
      'body {"do":"work","held":true}',
    ]);
    expect(robot.role.describe()).toMatchObject({ alarm: null });
    expect(robot.body({ batteryPercent: 10 }).take(/alarm/)).toHaveLength(1);
  });

  it.each([
    ['a voltage that recovers at rest', 30, false],
    ['a missing reading', null, false],
    ['a new battery', 31, true],
  ])('after %s (%s), the robot works again: %s', (_, batteryPercent, works) => {
    const robot = new RobotActor({ batteryPercent: 11 }, { settleMs: SETTLE_MS }).command('hold');
    robot.wait(MINUTE_MS).body({ batteryPercent: 10 }).body({ batteryPercent }).wait(MINUTE_MS);
    expect(robot.role.describe().phase).toBe(works ? 'working' : 'parked');
    const codes = robot.role.describe().alarms?.map(({ code }) => code) ?? [];
    expect(codes.includes('battery-critical')).toBe(!works);
  });

  it('still lets an admitted robot dock, and the alarm clears as it charges', () => {
    const robot = dock(new RobotActor({ batteryPercent: 8 }));
    expect(takeOwn(robot, SHOWN)).toEqual([
      'phase requesting 8',
      LEAVE,
      WAIT,
      STOP,
      expect.stringMatching(/^\* alarm .*\b8 %.*\bp1\b/),
      WAIT,
      'phase approaching 8',
      APPROACH,
      'phase charging 8',
    ]);
    robot.body({ batteryPercent: 13 });
    expect(robot.role.describe()).toMatchObject({ alarm: null });
  });

  it('does not move a robot that was commanded to stop', () => {
    const robot = new RobotActor({ batteryPercent: 5 }).command('hold').forget();
    robot.step({ type: 'stop', reason: 'SIGTERM', now: false });
    expect(robot.take()).toEqual(['finished']);
  });
});

describe('a gauge that is lost', () => {
  it('at work: the robot parks, reports it once, and requests no pad', () => {
    const robot = new RobotActor().forget();
    robot
      .body(LOST)
      .body(LOST)
      .wait(10 * MINUTE_MS);
    expect(takeOwn(robot, SHOWN_OR_ASKED)).toEqual([LOST_ALARM, 'phase parked null', STOP]);
    expect(robot.role.describe()).toMatchObject({
      phase: 'parked',
      battery: null,
      alarm: LOST.alarm,
    });
  });

  it('at startup: the robot also parks', () => {
    expect(new RobotActor(LOST).take(/phase|body|alarm|request/)).toEqual([
      LOST_ALARM,
      'phase parked null',
      LEAVE,
      STOP,
    ]);
  });

  it('while it waits: the robot stops, and keeps its request', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).forget();
    robot.body(LOST);
    expect(robot.take(/phase|body/)).toEqual([STOP]);
    expect(robot.admit().take(/^body/)).toEqual([APPROACH]);
  });

  it('on its way to the pad: the robot docks, charges for half an hour, and then parks', () => {
    const robot = new RobotActor({ batteryPercent: 30 }).admit();
    robot.body({ place: 'approaching' }).take();
    robot
      .body(LOST)
      .body({ place: 'docked' })
      .stay(30 * MINUTE_MS);
    expect(robot.take(/phase|body/)).toEqual(['phase charging null']);
    robot.stay(MINUTE_MS);
    expect(robot.take(/^body/)[0]).toBe(LEAVE);
    robot.move('leaving', 'away');
    expect(robot.take(/^body/).at(-1)).toBe(STOP);
  });

  it('on the pad: the robot stays until the current stops', () => {
    const robot = new AnsweredRobot({ batteryPercent: 30 }, { settleMs: SETTLE_MS });
    dock(robot.wait(2 * SETTLE_MS), { charging: true })
      .stay(2 * SETTLE_MS)
      .take();
    robot.body(LOST).stay(10 * MINUTE_MS);
    robot.body({ charging: false }).stay(MINUTE_MS - 1000);
    expect(robot.take(/^body/)).toEqual([]);
    robot.stay(1000);
    expect(robot.take(/^body/)).toEqual([LEAVE]);
  });

  it.each([true, null])(
    'on the pad: the time of a pause does not count (charging: %s)',
    (charging) => {
      const robot = new AnsweredRobot({ batteryPercent: 30 }, { settleMs: SETTLE_MS });
      dock(robot.wait(2 * SETTLE_MS), { charging })
        .stay(2 * SETTLE_MS)
        .take();
      robot.body(LOST).stay(5 * MINUTE_MS);
      robot.body({ paused: true, charging: charging && false }).stay(5 * MINUTE_MS);
      robot.body({ paused: false, charging }).stay(24 * MINUTE_MS);
      expect(robot.take(/^body/)).toEqual([]);
      expect(robot.stay(3 * MINUTE_MS).take(/^body/)[0]).toBe(LEAVE);
    },
  );

  it('and then recovers: the robot resumes, and requests a pad if necessary', () => {
    const robot = new RobotActor().body(LOST).forget();
    robot.body({ batteryPercent: 60, alarm: null });
    expect(robot.take()).toEqual(['phase working 60', WORK]);
    expect(robot.role.describe()).toMatchObject({ alarm: null });
    robot.body(LOST).take();
    robot.body({ batteryPercent: 20, alarm: null });
    expect(robot.take()).toEqual(['phase requesting 20', WAIT]);
  });

  it('prevents an operator from sending the robot to a pad', () => {
    const robot = new RobotActor().body(LOST).command('charge');
    expect(robot.take(/reply|request/)).toMatchInlineSnapshot(`
      [
        "reply 1 the robot cannot charge without a battery level: the battery sensor does not answer",
      ]
    `);
  });

  it('is not assumed before the first reading', () => {
    expect(new RobotActor({ batteryPercent: null }).take(/phase|body/)).toEqual([]);
  });
});

describe('a pad that gives no charge', () => {
  it('is left within a minute if a sensor detects that, and retried later', () => {
    const robot = dock(new RobotActor({ batteryPercent: 30 }), { charging: false }).forget();
    robot.stay(MINUTE_MS - 10);
    expect(takeOwn(robot, SHOWN)).toEqual([]);
    robot.stay(20);
    expect(takeOwn(robot, SHOWN)).toEqual([ALARM + NO_CHARGE, 'phase leaving 30', LEAVE]);
    const leftAtMs = robot.now;
    robot.body({ place: 'leaving', charging: null }).body({ place: 'away' });
    expect(robot.take(/phase|body/)).toEqual(['phase working 30', WORK]);
    expect(robot.role.describe()).toMatchObject({ alarm: NO_CHARGE });
    robot.wait(leftAtMs + MINUTE_MS - 30 - robot.now);
    expect(robot.take(/request/)).toEqual([]);
    robot.wait(30);
    expect(robot.take(/phase|> (request|enter)/)).toEqual([
      'phase requesting 30',
      expect.stringContaining('> enter'),
    ]);
  });

  it('is retried with a growing backoff', () => {
    const robot = new RobotActor({ batteryPercent: 30 });
    const waits: number[] = [];
    dock(robot, { charging: false });
    for (let visit = 0; visit < 3; visit += 1) {
      robot.stay(MINUTE_MS + 10);
      robot.body({ place: 'leaving', charging: null }).body({ place: 'away' }).take();
      const leftAtMs = robot.now;
      for (let waited = 0; waited < 20 && robot.take(/phase requesting/).length === 0; waited += 1)
        robot.wait(MINUTE_MS / 4);
      waits.push(Math.round((robot.now - leftAtMs) / (MINUTE_MS / 4)) / 4);
      robot.renew();
      robot.body({ place: 'approaching' }).body({ place: 'docked', charging: false }).take();
    }
    expect(waits).toEqual([1, 2, 4]);
  });

  it('is left after 20 minutes by a new robot that has only its gauge', () => {
    const robot = dock(new RobotActor({ batteryPercent: 31 })).forget();
    robot.stay(20 * MINUTE_MS - 10);
    expect(takeOwn(robot, /^(phase|\* alarm)/)).toEqual([]);
    robot.stay(20);
    expect(takeOwn(robot, /^(phase|\* alarm)/)).toEqual([ALARM + NO_CHARGE, 'phase leaving 31']);
  });

  it('is not blamed if current flows until the battery is full, and the gauge is stuck', () => {
    const robot = dock(new RobotActor({ batteryPercent: 31 }), { charging: true });
    expect(takeOwn(robot.stay(40 * MINUTE_MS), /alarm|leave/).slice(1)).toEqual([]);
    robot.body({ charging: false }).stay(MINUTE_MS + 1000);
    expect(takeOwn(robot, /alarm/)).toEqual([ALARM + NO_GAIN]);
  });

  it('has its alarm cleared when it charges the robot again', () => {
    const robot = dock(new RobotActor({ batteryPercent: 30 }), { charging: false });
    robot.stay(MINUTE_MS + 10);
    robot.body({ place: 'leaving', charging: null }).body({ place: 'away' }).wait(MINUTE_MS);
    robot.renew();
    robot.body({ place: 'approaching' }).body({ place: 'docked', charging: true });
    robot.body({ batteryPercent: 31 });
    expect(robot.role.describe()).toMatchObject({ alarm: NO_CHARGE });
    robot.body({ batteryPercent: 32 });
    expect(robot.role.describe()).toMatchObject({ alarm: null });
  });

  it('can still be requested by an operator', () => {
    const robot = dock(new RobotActor({ batteryPercent: 30 }), { charging: false });
    robot.stay(MINUTE_MS + 10);
    robot.body({ place: 'leaving', charging: null }).body({ place: 'away' }).take();
    expect(robot.command('charge').take(/phase|reply/)).toEqual([
      'reply 1 ok',
      'phase requesting 30',
    ]);
  });
});
