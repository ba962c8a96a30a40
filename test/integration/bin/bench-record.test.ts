import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { clockTimer, monotonicClock } from '../../../firmware/index.ts';
import { ROOST, roost, run } from '../../bin/run-roost.ts';
import { serveRobot } from '../../hardware/ros2/serve-robot.ts';
import { DOCK_POSE, dock, openStage } from '../../hardware/ros2/stage.ts';
import { TurtleBot4 } from '../../hardware/ros2/turtlebot4.ts';
import { writeTree } from '../../support/file-tree.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test("bench --record replaces init's example with the pose of a docked TurtleBot 4, also with --ssh", async () => {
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
    roost(['bench', 'r1', '--without-turn', 'r1', '--set', address, '--record', ...args], { cwd });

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

  // This board has no key, so its bench contacts no broker, and asks the owner instead.
  const root = writeTree(join(cwd, 'board'), {
    'etc/roost/swarm.yaml': readFileSync(config.file, 'utf8'),
    'etc/roost/member.env': 'ROOST_ROLE=robot\nROOST_ID=r1\n',
    'var/lib/roost/r1.state': '',
    'opt/roost/current/release/bin/roost': `#!/bin/sh\nexec ${ROOST} "$@"\n`,
    ssh: '#!/bin/sh\nfor last; do :; done\ncase $last in *"id -u"*|board) echo 0;; *) exec sh -c "$last";; esac\n',
  });
  const env = { ROOST_ROOT: root, ROOST_SSH: join(root, 'ssh'), ROOST_SYSTEMCTL: 'true' };
  const command = `${ROOST} bench r1 --set ${address} --record p1 --ssh board`;
  const answer = (text: string) =>
    run('sh', ['-c', `echo ${text} | script -qec '${command}' /dev/null`], { cwd, env });
  expect(await answer('n')).toMatchObject({ code: 2 });
  const script = (option: string) => run('sh', ['-c', `${command} ${option}`], { cwd, env });
  expect(await script('--yes')).toMatchObject({ code: 2 });
  expect(await script('--without-turn r1')).toMatchObject({ code: 0 });
  expect(await answer('y')).toMatchObject({ code: 0 });
  expect(loadSwarm(config.file).boards.get('r1')).toMatchObject({ dockPoses: { p1: DOCK_POSE } });
});
