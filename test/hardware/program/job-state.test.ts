/** `activity`, `need`, `paused` and `roostGauge` in a program's reports, over JSON lines and through the library. */

import { expect, test } from 'vitest';
import { Robot } from '../../../firmware/library/robot.ts';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { readRobotLine } from '../../../hardware/program/read-report.ts';
import { Session } from '../../../hardware/program/session.ts';
import { OFF_PAD_MEMORY } from '../../contracts/supervision/world.ts';
import { FakeClock } from '../../support/clock.ts';

function openBody(time: FakeClock, send: (order: RobotOrder) => void = () => {}): OwnRobot {
  const ports = {
    ...{ clock: time, makeTimer: time.makeTimer, pads: ['p1'], memory: OFF_PAD_MEMORY },
    ...{ leaveMs: null, maxLeaveMs: 5000, onReport() {} },
  };
  return new OwnRobot(ports, send, 'no program yet');
}

/** Each returns a function that reports, and collects the warnings. */
const ADAPTERS = {
  lines(time: FakeClock, warnings: string[]) {
    const body = openBody(time);
    const session = new Session<RobotOrder, RobotFields>(
      readRobotLine,
      { clock: time, makeTimer: time.makeTimer, write() {} },
      {
        onReport: ({ values, bad }) => body.hear(values, bad),
        onIssue: ({ what }) => warnings.push(what),
        onHung() {},
      },
    );
    const report = (values: object) => session.hear(Buffer.from(`${JSON.stringify(values)}\n`));
    return { body, report };
  },
  library(time: FakeClock, warnings: string[]) {
    const robot = new Robot(undefined, (text) => warnings.push(text));
    const body = openBody(time, (order) => robot.obey(order));
    robot.reportTo(body);
    const { report } = robot.joined({ ended: new Promise(() => {}), close: async () => {} });
    return { body, report: report as (values: object) => void };
  },
};

const jobOf = (body: OwnRobot) => [body.report().activity, body.report().needPercent];

for (const [name, open] of Object.entries(ADAPTERS)) {
  test(`${name}: each key keeps its value until it is reported again`, () => {
    const warnings: string[] = [];
    const { body, report } = open(new FakeClock(), warnings);
    const after = (values: object) => {
      report(values);
      return jobOf(body);
    };
    expect(after({ place: 'away', activity: ' Idle', need: '60 %' })).toEqual(['idle', 60]);
    expect(after({ battery: 50 })).toEqual(['idle', 60]);
    expect(after({ activity: 'busy', need: 0 })).toEqual(['busy', undefined]);
    expect(after({ activity: null, need: 72.5 })).toEqual([undefined, 72.5]);
    expect(after({ activity: '', need: null })).toEqual([undefined, undefined]);
    expect(warnings).toEqual([]);
  });

  test(`${name}: roostGauge states the gauge, and an invalid one counts as null`, () => {
    const warnings: string[] = [];
    const { body, report } = open(new FakeClock(), warnings);
    const gauges = [' Voltage', null, 'fuel', 'adc'].map((roostGauge) => {
      report({ place: 'away', roostGauge });
      return body.report().gauge;
    });
    expect(gauges).toEqual(['voltage', undefined, 'fuel', undefined]);
    expect(warnings).toHaveLength(1);
  });

  test(`${name}: an invalid paused counts as null, with one warning and no alarm`, async () => {
    const time = new FakeClock();
    const warnings: string[] = [];
    const { body, report } = open(time, warnings);
    for (const paused of [true, 'by Roost', { since: 3 }]) report({ place: 'docked', paused });
    await time.pass(10_000);
    expect(body.report()).toMatchObject({ alarm: null, fault: null });
    expect(body.report()).not.toHaveProperty('paused');
    expect(warnings).toHaveLength(1);
  });

  test.each([
    { activity: 'mowing', need: 'water' },
    { activity: 3, need: true },
    { activity: { task: 1 }, need: 0.6 },
    { activity: ['idle'], need: 250 },
  ])(`${name}: %j counts as null, with one warning per key and no alarm`, async (values) => {
    const time = new FakeClock();
    const warnings: string[] = [];
    const { body, report } = open(time, warnings);
    report({ place: 'away', battery: 50, activity: 'idle', need: 60 });
    report(values);
    expect(jobOf(body)).toEqual([undefined, undefined]);
    report({ ...values, battery: 49 });
    await time.pass(10_000);
    expect(body.report()).toMatchObject({ batteryPercent: 49, alarm: null, fault: null });
    expect(warnings).toEqual([
      expect.stringContaining('activity is'),
      expect.stringContaining('need is'),
    ]);
  });
}

test("a logger's line with a key of the same name leaves the job unchanged", () => {
  const { body, report } = ADAPTERS.lines(new FakeClock(), []);
  report({ place: 'away', activity: 'busy' });
  report({ level: 'info', activity: 'planning' });
  expect(body.report().activity).toBe('busy');
});

test('the job of a hung program is suspended, and that of an exited one is forgotten', () => {
  const body = openBody(new FakeClock());
  body.hear({ place: 'away', activity: 'busy', need: 60 });
  body.lost('the program does not answer', 'hung');
  expect(jobOf(body)).toEqual([undefined, undefined]);
  body.hear({});
  expect(jobOf(body)).toEqual(['busy', 60]);
  body.lost('the program has exited', 'ended');
  body.hear({ place: 'away', battery: 50 });
  expect(jobOf(body)).toEqual([undefined, undefined]);
});
