/** Robot programs that need Debian's libraries in order to charge, deployed under the shipped unit. */

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LIBRARY_BOARD } from '../root.ts';
import { fromManual, type Lab, PACKAGE, useLabs } from './lab.ts';

const openLab = useLabs(LIBRARY_BOARD, 'r1');

async function openLabWithPrograms(): Promise<Lab> {
  const lab = await openLab();
  lab.machine.copyIn(join(import.meta.dirname, 'programs'), await lab.run('pwd'));
  await lab.startMosquitto();
  await lab.startMember('p1');
  return lab;
}

/** Flashes r1 with these `board` settings, and waits until it has charged. */
async function expectDeployedCharge(lab: Lab, settings: string): Promise<void> {
  lab.edit('swarm.yaml', 'program: [python3, ./drive.py]', settings);
  await lab.run('roost flash r1 --here --wait 4m');
  await lab.expectCharging();
  expect(await lab.run('journalctl -u roost-robot')).not.toContain('Traceback');
}

test("the manual's gpiozero program charges a robot on mock pins", async () => {
  const lab = await openLabWithPrograms();
  await lab.run(`cp ${PACKAGE}/examples/minimal.py .`);
  await expectDeployedCharge(lab, 'program: [python3, ./mock_pins.py, ./minimal.py]');
});

test('a program with OpenCV, pyserial, smbus2 and spidev charges a robot', async () => {
  await expectDeployedCharge(await openLabWithPrograms(), 'program: [python3, ./camera_robot.py]');
});

test("a program reaches another user's Fast DDS node through a discovery server", async () => {
  const lab = await openLabWithPrograms();
  const server = 'ROS_DISCOVERY_SERVER=127.0.0.1:11811';
  await lab.run('g++ -o /usr/local/bin/dds-node dds-node.cpp -lfastdds -lfastcdr; useradd ros');
  await lab.start('discovery', '--uid ros fast-discovery-server -i 0 -l 127.0.0.1 -p 11811');
  await lab.start('echo', `--uid ros env ${server} dds-node echo`);
  const transport = fromManual('reference/services.md', /FASTDDS_\w+=\w+/);
  await expectDeployedCharge(
    lab,
    `program: [env, "${server}", ${transport}, python3, ./dds_robot.py], allow: { devices: [netlink] }`,
  );
});
