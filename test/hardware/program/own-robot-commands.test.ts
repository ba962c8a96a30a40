/** How the role's commands reach a robot's own program, and what it reports about a pad. */

import { expect, test } from 'vitest';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import type { BodyCommand } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';

const APPROACH: BodyCommand = { do: 'approach', pad: 0 };

async function workingRobot() {
  const time = new FakeClock();
  const orders: string[] = [];
  const saved: number[] = [];
  const robot = new OwnRobot(
    {
      ...{ clock: time, makeTimer: time.makeTimer, onReport() {}, pads: ['p1', 'p2'] },
      ...{ leaveMs: 5000, maxLeaveMs: 5000 },
      memory: { remembered: null, store: { save: async ([byte]) => void saved.push(byte!) } },
    },
    (order) => orders.push('resume' in order ? 'stop and resume' : order.do),
    'no program yet',
  );
  robot.hear({ place: 'away' });
  expect(orders.splice(0)).toEqual(['work']);
  const command = async (given: BodyCommand) => {
    robot.command(given);
    await time.pass(1);
  };
  return { time, robot, orders, saved, command };
}

test.each<BodyCommand>([{ do: 'work' }, { do: 'wait', pad: 0, ahead: 0 }])(
  'an approaching robot leaves the pad before it follows the command $do',
  async (next) => {
    const { robot, orders, command } = await workingRobot();
    await command(APPROACH);
    await command(next);
    expect(orders).toEqual(['approach', 'leave']);
    robot.hear({ place: 'leaving' });
    robot.hear({ place: 'away' });
    expect(orders).toEqual(['approach', 'leave', next.do]);
  },
);

test('an approach is dropped while the program is lost, and is not made up for later', async () => {
  const { robot, orders, command } = await workingRobot();
  robot.lost('hung', 'hung');
  await command(APPROACH);
  expect(robot.report()).toMatchObject({ place: 'away', fault: 'hung' });
  robot.hear({ place: 'away' });
  expect(orders).toEqual([]);
});

test('a repeated work calls back a robot that has set out by itself', async () => {
  const { robot, orders, command } = await workingRobot();
  robot.hear({ place: 'approaching' });
  await command({ do: 'work' });
  robot.hear({ place: 'leaving' });
  robot.hear({ place: 'away' });
  expect(orders).toEqual(['leave', 'work']);
});

test('a docked robot is not told to approach again', async () => {
  const { robot, orders, command } = await workingRobot();
  await command(APPROACH);
  robot.hear({ place: 'docked' });
  await command(APPROACH);
  expect(orders).toEqual(['approach']);
  expect(robot.report().place).toBe('docked');
});

test('a repeated leave reaches the program, and the adapter raises no alarm of its own', async () => {
  const { time, robot, orders, command } = await workingRobot();
  await command(APPROACH);
  robot.hear({ place: 'docked' });
  await command({ do: 'leave' });
  robot.hear({ place: 'leaving' });
  robot.hear({ place: 'docked' });
  await time.pass(60_000);
  await command({ do: 'leave' });
  expect(orders).toEqual(['approach', 'leave', 'leave']);
  expect(robot.report()).toMatchObject({ place: 'docked', alarm: null });
});

test('stop holds through later reports, and is passed on each time', async () => {
  const { robot, orders, command } = await workingRobot();
  await command({ do: 'stop' });
  robot.hear({ place: 'away', battery: 50 });
  await command({ do: 'stop' });
  await command({ do: 'stop', resume: true });
  robot.hear({ place: 'away' });
  await command({ do: 'work' });
  expect(orders).toEqual(['stop', 'stop', 'stop and resume', 'work']);
});

test.each([
  ['restart', 'ended'],
  ['hang', 'hung'],
] as const)('after a %s the program is told the latest command', async (_, loss) => {
  const { robot, orders, command } = await workingRobot();
  const ordersAfterOutage = async (during?: BodyCommand) => {
    robot.lost('gone', loss);
    if (during) await command(during);
    orders.length = 0;
    robot.hear({ place: 'away' });
    robot.hear({ place: 'away' });
    return orders;
  };
  expect(await ordersAfterOutage()).toEqual(['work']);
  expect(await ordersAfterOutage({ do: 'stop', resume: true })).toEqual(['stop']);
  expect(await ordersAfterOutage()).toEqual(['stop']);
  expect(await ordersAfterOutage({ do: 'wait', pad: 0, ahead: 1 })).toEqual(['wait']);
});

test('a program that returns with a fault is not told to work', async () => {
  const { robot, orders } = await workingRobot();
  robot.lost('gone', 'ended');
  robot.hear({ place: 'away', fault: 'a wheel is stuck' });
  expect(orders).toEqual([]);
});

test('a repeated approach is sent once, and again after a stop', async () => {
  const { robot, orders, command } = await workingRobot();
  robot.command(APPROACH);
  await command(APPROACH);
  await command({ do: 'stop' });
  await command(APPROACH);
  expect(orders).toEqual(['approach', 'stop', 'approach']);
});

test('a robot is still away if its approach is called off before the program hears of it', async () => {
  const { robot, orders, saved, command } = await workingRobot();
  robot.command(APPROACH);
  await command({ do: 'leave' });
  expect([orders, saved, robot.report().place]).toEqual([[], [1, 0], 'away']);
});

test('a robot that docks by itself is remembered on disk, and names its pad until it is away', async () => {
  const { robot, saved } = await workingRobot();
  robot.hear({ place: 'docked', pad: 'p2', paused: true });
  robot.hear({ place: 'docked' });
  expect(robot.report()).toMatchObject({ place: 'docked', pad: 1, paused: true });
  expect(saved).toEqual([1]);
  robot.hear({ place: 'away', pad: 'p2', paused: false });
  robot.hear({ place: 'docked' });
  expect(robot.report()).not.toHaveProperty('pad');
  expect(robot.report()).not.toHaveProperty('paused');
});
