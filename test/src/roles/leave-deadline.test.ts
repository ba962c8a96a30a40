/** The leave deadline with the default debouncing, which delays every `away` by 500 ms. */

import { expect, test } from 'vitest';
import { SETTLE_MS } from '../../../src/roles/charging/levels.ts';
import { ALARM, BLOCKING } from './alarms.ts';
import { LEAVE, RobotActor, UNDOCK_MS } from './stage.ts';

/** A robot that was told to leave its pad just now, and has started to move. */
function leavingRobot(pads = 1) {
  const robot = new RobotActor({ batteryPercent: 30 }, { pads, settleMs: SETTLE_MS })
    .wait(100)
    .admit();
  robot.move('approaching', 'docked').wait(100).renew(180_000).wait(100);
  robot.command('release');
  expect(robot.take(/^body/).at(-1)).toBe(LEAVE);
  return robot.body({ place: 'leaving' });
}

test.each([0, 1, 10, 499])('leaving %i ms later than leaveMs raises no alarm', (lateMs) => {
  const robot = leavingRobot().wait(UNDOCK_MS + lateMs);
  robot.body({ place: 'away' }).wait(1000);
  expect(robot.take(/^(\* alarm|phase|body)/).slice(0, 1)).toEqual(['phase working 30']);
});

test('a robot that is still leaving after the margin raises an alarm', () => {
  const robot = leavingRobot().wait(UNDOCK_MS + 500);
  expect(robot.take(/^\* alarm/)).toEqual([ALARM + BLOCKING]);
});

test('a flickering away postpones the alarm only once', () => {
  const robot = leavingRobot();
  for (let flickers = 0; flickers < 3; flickers += 1)
    robot.body({ place: 'away' }).wait(400).body({ place: 'leaving' });
  expect(robot.take(/^\* alarm/)).toEqual([ALARM + BLOCKING]);
});

test.each([
  [['away', 'approaching', 'docked'], [[0, 1]]],
  [['approaching', 'docked'], [[0, 1]]],
  [['away', 'docked'], []],
] as const)('a leaving robot that reports %j in time announces the pads %j', (places, pads) => {
  const robot = leavingRobot(2);
  for (const place of places) robot.wait(50).body({ place });
  const announced = robot.outputs.flatMap((output) =>
    output.do === 'send' && output.message.kind === 'present' ? [output.message.pads] : [],
  );
  expect(announced).toEqual(pads);
});
