/** The shipped rosbridge unit under systemd, with a TurtleBot 4's setup script and a stand-in for ros2. */

import { expect, test } from 'vitest';
import { exampleFile } from '../../../tools/init/own-program.ts';
import { INSTALL_UNIT, ROSBRIDGE_UNIT } from '../../../tools/init/turtlebot4.ts';
import { makeMachine } from './machine.ts';

const SETUP = `export ROS_DISCOVERY_SERVER="127.0.0.1:11811;"
if [ -t 0 ]; then export ROS_SUPER_CLIENT=True; else export ROS_SUPER_CLIENT=False; fi
export PATH=/opt/ros:$PATH`;

const ROS2 = `#!/bin/sh
echo "$(id -un) $ROS_SUPER_CLIENT $ROS_DISCOVERY_SERVER $*" >>"$HOME/starts"
exec sleep infinity`;

test('rosbridge runs as a local super client, and starts again after an exit and a reboot', async () => {
  const robot = makeMachine({ nspawn: ['--private-network'] });
  await robot.boot();
  await robot.run('useradd -m ubuntu && mkdir /etc/turtlebot4 /opt/ros');
  await robot.run('cat >/etc/turtlebot4/setup.bash', { input: SETUP });
  await robot.run('cat >/opt/ros/ros2 && chmod +x /opt/ros/ros2', { input: ROS2 });
  robot.copyIn(exampleFile(ROSBRIDGE_UNIT), `/root/${ROSBRIDGE_UNIT}`);
  expect(await robot.run(`systemd-analyze verify /root/${ROSBRIDGE_UNIT} 2>&1`)).toBe('');

  const start = /^ubuntu True 127.0.0.1:11811; run rosbridge_server .* address:=localhost /;
  const expectStarts = (count: number) =>
    expect
      .poll(async () => (await robot.run('cat /home/ubuntu/starts')).split('\n'), {
        timeout: 30_000,
      })
      .toEqual(Array(count).fill(expect.stringMatching(start)));
  await robot.run(['cd /root', ...INSTALL_UNIT].join(' && '));
  await expectStarts(1);
  await robot.run('systemctl kill rosbridge');
  await expectStarts(2);
  await robot.reboot();
  await expectStarts(3);
});
