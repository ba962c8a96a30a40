/** A role sees every change of place and fault, however soon the next change follows. */

import { describe, expect, onTestFinished, test } from 'vitest';
import { Robot, type Turn } from '../../firmware/library/robot.ts';
import { OwnRobot } from '../../hardware/program/own-robot.ts';
import { ReportQueue } from '../../hardware/report-queue.ts';
import type { BodyReport } from '../../src/roles/body.ts';
import { AWAY } from '../src/roles/stage.ts';
import { FakeClock } from '../support/clock.ts';
import { bodyOnStage } from './robot/stage.ts';
import { robotOnStage } from './ros2/stage.ts';

function delivered(...changes: Partial<BodyReport>[]) {
  const queue = new ReportQueue(AWAY);
  const reports: BodyReport[] = [];
  for (const change of changes) queue.add({ ...AWAY, ...change });
  queue.deliver((report) => reports.push(report));
  return reports;
}

test('only the latest battery level is delivered, and no report twice', () => {
  expect(delivered({ batteryPercent: 79 }, { batteryPercent: 78 })).toEqual([
    { ...AWAY, batteryPercent: 78 },
  ]);
  expect(delivered({ batteryPercent: 79 }, {})).toEqual([]);
});

test('a fault is delivered even if it has already cleared', () => {
  expect(delivered({ fault: 'stuck' }, {}).map(({ fault }) => fault)).toEqual(['stuck', null]);
});

describe('a turn of the library that ends before the report timer fires', () => {
  const fail = () => {
    throw new Error('a wheel is stuck');
  };
  const dockAndFail = (turn: Turn) => {
    turn.docked();
    fail();
  };

  test.each([
    ['throws', fail, ['approaching', 'away']],
    ['returns', () => {}, ['approaching', 'away']],
    ['docks and throws', dockAndFail, ['approaching', 'docked', 'away']],
  ])('is reported when it %s', async (_, take, expected) => {
    const time = new FakeClock();
    const places: string[] = [];
    const robot = new Robot(() => {});
    const ports = {
      ...{ clock: time, makeTimer: time.makeTimer, pads: ['p1'], crossingMs: 0 },
      ...{ leaveMs: 900, maxLeaveMs: 900 },
      memory: { remembered: null, store: { save: async () => {} } },
      onReport: ({ place }: BodyReport) => places.push(place),
    };
    const body = new OwnRobot(ports, (order) => robot.obey(order), 'no program yet');
    robot.reportTo(body);
    robot.joined({ ended: new Promise(() => {}), close: async () => {} }).onTurn(take);
    await time.pass(1);
    places.length = 0;

    body.command({ do: 'approach', pad: 0 });
    await time.pass(1);
    expect(places).toEqual(expected);
  });
});

test.each([
  ['a board', () => bodyOnStage({})],
  ['Nav2', () => robotOnStage()],
])('an approach on %s is reported even if it is called off immediately', async (_, open) => {
  const { body, reports, pass, end } = await open();
  onTestFinished(async () => {
    await body.close();
    await end();
  });
  await pass(100);
  const before = reports.length;
  body.command({ do: 'approach', pad: 0 });
  body.command({ do: 'leave' });
  await pass(1);
  expect(reports[before]?.place).toBe('approaching');
});
