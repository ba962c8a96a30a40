// The unchanged rover of `roost init --board johnny-five`, on a board with an emulated Arduino.

import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openTapeFloor } from '../../integration/floor/tape.ts';
import { watcherOf } from '../../integration/floor/watch.ts';
import { SEED } from '../../support/seed.ts';
import { useSite } from './site.ts';

/** Shows the bytes of a socket as a port, with the names and permissions that udev gives an Arduino. */
const USB_PORT = `
import os, select, shutil, socket, tty
near, far = os.openpty()
tty.setraw(far)
shutil.chown(os.ttyname(far), group="dialout")
os.fchmod(far, 0o660)
os.symlink(os.ttyname(far), "/dev/ttyACM0")
os.makedirs("/dev/serial/by-id")
os.symlink("../../ttyACM0", "/dev/serial/by-id/usb-Arduino__www.arduino.cc__0043_7573-if00")
cable = socket.create_server("/srv/usb", family=socket.AF_UNIX).accept()[0].detach()
while True:
    for end in select.select([near, cable], [], [])[0]:
        os.write(near + cable - end, os.read(end, 4096))
`;

const site = useSite('bookworm');

test('the rover is deployed without npm install, charges, and passes the bench', async () => {
  await site.run('npm install -g ~/roost-*.tgz');
  await site.run('roost init --robots 1 --board johnny-five --hub p1 --ssh pi@%id.local');
  site.append('swarm.yaml', 'battery: { gauge: voltage, charge: 120s, measured: true }\n');

  const options = { folder: site.home, seed: SEED, speed: 120, firstPercent: [40, 45] } as const;
  const floor = await openTapeFloor(options);
  onTestFinished(() => floor.close());
  const board = site.board('r1');
  await board.run('cat >/srv/usb.py && systemd-run python3 /srv/usb.py', { input: USB_PORT });
  const cable = spawn('socat', [
    `UNIX-CONNECT:${join(board.folder, 'srv/usb')},retry=60`,
    `FILE:${join(site.home, 'uno-r1')},rawer,b57600`,
  ]);
  onTestFinished(() => void cable.kill());
  await site.run('roost flash --all');

  const watch = watcherOf(floor);
  const { rover } = floor.rovers[0]!;
  expect(await watch(400, () => rover.pad)).toBe('p1');
  const { percent } = rover.pack;
  expect(await watch(400, () => rover.lanes.length === 0)).toBe(true);
  expect(rover.pack.percent).toBeGreaterThan(percent + 30);
  await site.run('roost bench r1 --check --ssh');
  expect(floor.judge.summary.contacts).toEqual({ inLanes: 0, elsewhere: 0, withWalls: 0 });
});
