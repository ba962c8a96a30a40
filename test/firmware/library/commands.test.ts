/** The role's commands as a user of the library hears them, and what becomes of the user's reports. */

import { expect, test } from 'vitest';
import { Robot } from '../../../firmware/library/robot.ts';
import { MIN_SILENCE_MS } from '../../../firmware/library/silence-watch.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { BAD_FIELD_GRACE_MS } from '../../../hardware/program/reported.ts';
import type { BodyCommand } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';

async function libraryRobot(getClear?: () => unknown) {
  const time = new FakeClock();
  const library = new Robot(getClear);
  const ports = {
    ...{ clock: time, makeTimer: time.makeTimer, pads: ['p1', 'p2'], crossingMs: 0 },
    ...{ leaveMs: 900, maxLeaveMs: 900, onReport() {} },
    memory: { remembered: null, store: { save: async () => {} } },
  };
  const watch = library.watchBattery(ports);
  const body = new OwnRobot(ports, (order) => library.obey(order), 'no program yet');
  library.reportTo(body);
  const robot = library.joined({ ended: new Promise(() => {}), close: async () => {} });
  await time.pass(1);
  const command = async (given: BodyCommand) => {
    body.command(given);
    await time.pass(1);
  };
  return { time, body, robot, command, watch };
}

test('stop goes to onStop only, also to a handler that is added later', async () => {
  const { robot, command } = await libraryRobot();
  const heard: unknown[] = [];
  await command({ do: 'stop' });
  robot.onTask((task) => heard.push(task.do));
  robot.onStop((stop) => heard.push(stop));
  robot.report({ battery: 50 });
  await command({ do: 'stop', resume: true });
  await command({ do: 'work' });
  expect(heard).toEqual([{ resume: false }, { resume: true }, 'work']);
});

test('a robot that is stopped on its way runs getClear only when it is told to leave', async () => {
  let calls = 0;
  const { body, robot, command } = await libraryRobot(() => calls++);
  robot.onTurn(({ signal }) => new Promise((_, reject) => (signal.onabort = reject)));
  await command({ do: 'approach', pad: 0 });
  await command({ do: 'stop' });
  expect([calls, body.report().place]).toEqual([0, 'approaching']);
  await command({ do: 'leave' });
  expect([calls, body.report().place]).toEqual([1, 'away']);
});

test('a turn that is stopped before onTurn is set never starts', async () => {
  const { body, robot, command } = await libraryRobot();
  let turns = 0;
  await command({ do: 'approach', pad: 0 });
  await command({ do: 'stop' });
  robot.onTurn(() => turns++);
  expect([turns, body.report().place]).toEqual([0, 'away']);
});

test('a robot docks by itself, charges where it stands, and repeats a failed getClear', async () => {
  let calls = 0;
  const { body, robot, command } = await libraryRobot(() => {
    if (calls++ === 0) throw new Error('the base refuses');
  });
  robot.report({ place: 'docked', pad: 'p2' });
  await command({ do: 'stop' });
  expect(body.report()).toMatchObject({ place: 'docked', pad: 1 });
  await command({ do: 'leave' });
  robot.report({ alarm: null });
  expect(body.report()).toMatchObject({
    ...{ place: 'leaving', fault: null },
    alarm: expect.stringContaining('the base refuses'),
  });
  await command({ do: 'leave' });
  expect(body.report()).toMatchObject({ place: 'away', alarm: null });
});

test('without getClear a robot that docked by itself has an alarm until it is away', async () => {
  const { body, robot, command } = await libraryRobot();
  robot.report({ place: 'docked' });
  await command({ do: 'leave' });
  expect(body.report()).toMatchObject({ fault: null, alarm: expect.stringContaining('getClear') });
  robot.report({ place: 'away' });
  expect(body.report()).toMatchObject({ place: 'away', alarm: null });
});

test.each([Number.NaN, -1, 255])(
  'a battery of %d does not throw, and is unknown',
  async (battery) => {
    const { time, body, robot } = await libraryRobot();
    robot.report({ battery: 101 });
    expect(body.report().batteryPercent).toBe(100);
    robot.report({ battery, at: [Number.NaN, 0], charging: true });
    await time.pass(BAD_FIELD_GRACE_MS);
    const alarm = expect.stringContaining('battery');
    expect(body.report()).toMatchObject({ batteryPercent: null, charging: true, alarm });
  },
);

test('a programming error throws after the valid fields are applied', async () => {
  const { body, robot } = await libraryRobot();
  const report = () => robot.report({ place: 'nowhere' as never, fault: 'stuck', battery: 40 });
  expect(report).toThrow(TypeError);
  expect(body.report()).toMatchObject({ place: 'away', fault: 'stuck', batteryPercent: 40 });
});

async function reportEachSecond(battery: (second: number) => number | null) {
  const stage = await libraryRobot();
  for (let second = 0; second < 30; second += 1) {
    stage.robot.report({ battery: battery(second), leaveMs: 900 });
    await stage.time.pass(1000);
  }
  return stage;
}

test('a battery that was reported on a timer is unknown while the timer has stopped', async () => {
  const { time, body, robot, watch } = await reportEachSecond(() => 60);
  await time.pass(MIN_SILENCE_MS + BAD_FIELD_GRACE_MS);
  expect(body.report()).toMatchObject({
    batteryPercent: null,
    alarm: expect.stringContaining('battery'),
  });
  robot.report({ battery: 59 });
  expect(body.report()).toMatchObject({ batteryPercent: 59, alarm: null });
  await time.pass(1);
  watch.close();
  expect(time.pending).toBe(0);
});

test.each([
  ['only changes', (second: number) => 89 - second, 60],
  ['no battery', () => null, null],
])('a program that reports %s may be silent for hours', async (_, battery, batteryPercent) => {
  const { time, body } = await reportEachSecond(battery);
  await time.pass(7_200_000);
  expect(body.report()).toMatchObject({ batteryPercent, alarm: null });
});

test('a program that reports from its work loop may be silent while it waits', async () => {
  const { time, body, command } = await reportEachSecond(() => 30);
  await command({ do: 'wait', pad: 0, ahead: 3 });
  await time.pass(7_200_000);
  expect(body.report()).toMatchObject({ batteryPercent: 30, alarm: null });
});

test.each([1, 0])('leave with undock runs %i getClear handlers, and ends away', async (count) => {
  let calls = 0;
  const { body, command } = await libraryRobot(count ? () => calls++ : undefined);
  await command({ do: 'leave', undock: true });
  expect({ ...body.report(), calls }).toMatchObject({ place: 'away', fault: null, calls: count });
});
