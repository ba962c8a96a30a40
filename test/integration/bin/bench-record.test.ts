import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../../firmware/index.ts';
import { roost } from '../../bin/run-roost.ts';
import { serveRobot } from '../../hardware/ros2/serve-robot.ts';
import { DOCK_POSE, dock, openStage } from '../../hardware/ros2/stage.ts';
import { TurtleBot4 } from '../../hardware/ros2/turtlebot4.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test("bench --record replaces init's example with the pose of a docked TurtleBot 4", {
  timeout: 180_000,
}, async () => {
  await roost(['init', '--board', 'turtlebot4', '--robots', '2', '--pads', '2'], { cwd });
  const clock = monotonicClock();
  const robot = new TurtleBot4({
    clock,
    makeTimer: (fire) => clockTimer(clock, fire),
    batteryPercent: 50,
  });
  robot.placeOnDock();
  const port = await freePort();
  const server = await serveRobot(robot, port);
  onTestFinished(() => server.close().then(() => robot.end()));
  const address = `robots.r1.board.ros2=ws://127.0.0.1:${port}`;
  const record = (...args: string[]) =>
    roost(['bench', 'r1', '--set', address, '--record', ...args], { cwd });

  for (const args of [[], ['p3'], ['p1', '--check']]) expect((await record(...args)).code).toBe(2);
  const { code, stdout } = await record('p2', '--json');
  expect([code, JSON.parse(stdout)]).toMatchObject([0, { ok: true, savedFor: ['r1', 'r2'] }]);
  const config = loadSwarm(join(cwd, 'swarm.yaml'));
  expect(config.boards.get('r2')).toMatchObject({ dockPoses: { p2: DOCK_POSE } });
  expect(robot.where).toBe('docked');

  // The saved place is the one that a member saves after docking.
  const member = await openStage();
  await dock(member);
  expect(readFileSync(join(config.state, 'r1.pad'))[0]).toBe(member.saved.at(-1));
});
