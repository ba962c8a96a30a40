// First charge with only IP addresses, equal hostnames, sudo passwords, and no openssl on the computer.
// The tests share the site and run in order.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { poll } from './poll.ts';
import { ADDRESSES, useSite } from './site.ts';
import { expectTurns, prolong, recordCharges, visitsOf } from './site-charges.ts';
import {
  expectAlarms,
  expectHealthy,
  expectWorkingPage,
  getJson,
  linksIn,
} from './site-monitor.ts';

const BOARDS = ['p1', 'r1', 'r2'] as const;
const PASSWORD = 'acorn-7-under-oak';
const NEW_HUB_ADDRESS = '10.0.0.9';
const HOME = `-h ${ADDRESSES.computer}`;
const ON_TERMINAL = `python3 '${join(import.meta.dirname, 'type-password.py')}' ${PASSWORD}`;

const site = useSite('trixie');
let link: string;

const flash = async (options: string) =>
  (await site.run(`${ON_TERMINAL} roost flash ${options}`)).stdout;
const command = (name: string) =>
  site.run(`mosquitto_pub ${HOME} -t roost/lab/robots/r1/cmd/${name} -m '{"by":"home-${name}"}'`);
const firstAtHome = async (topic: string) =>
  JSON.parse((await site.run(`mosquitto_sub ${HOME} -t ${topic} -C 1 -W 120`)).stdout);

test('robots charge after one password prompt, although apt is busy on the hub', async () => {
  for (const id of BOARDS)
    await site.board(id).run(
      `set -e; systemctl mask --now avahi-daemon.socket avahi-daemon.service; rm -f /run/avahi-daemon/socket
       hostname raspberrypi; echo '127.0.1.1 raspberrypi' >>/etc/hosts
       chpasswd; echo 'pi ALL=(ALL) ALL' >/etc/sudoers.d/pi`,
      { input: `pi:${PASSWORD}\n` },
    );
  await site
    .board('r2')
    .run('echo Port 2222 >/etc/ssh/sshd_config.d/port.conf; systemctl restart ssh');
  // The lock is held until an apt-get has run into it.
  await site.board('p1').run(
    `cat >/usr/local/sbin/apt-get; chmod 755 /usr/local/sbin/apt-get
     systemd-run --unit busy python3 -c 'import fcntl, time; f = open("/var/lib/apt/lists/lock", "w"); fcntl.lockf(f, fcntl.LOCK_EX); time.sleep(900)'`,
    { input: '#!/bin/sh\n/usr/bin/apt-get "$@" || { systemctl stop busy; exit 100; }\n' },
  );
  await site.run(
    'while file=$(which openssl); do mount --bind /dev/null "$file" || exit; done; ! openssl version',
  );
  await site.run('npm install -g ~/roost-*.tgz');
  const { r1, r2, p1 } = ADDRESSES;
  await site.run(
    `roost init --robots 2 --board program --hub p1 --ssh r1=pi@${r1},r2=pi@${r2}:2222,p1=pi@${p1}`,
  );
  recordCharges(site);
  const output = await flash('--all');
  expect(output.match(/password for/g)).toHaveLength(1);
  expect(output).toMatch(/waiting .* apt/);
  expect(output).not.toMatch(/\bwarn/i);
  link = linksIn(output)[0]!;
  await expectTurns(site, 'r1', 'r2');
  await expectHealthy(site, link, 'r1', 'r2');
  expect(await site.board('p1').run('journalctl')).not.toContain(PASSWORD);
  expect((await site.exec(`grep -rlF ${PASSWORD} .`)).stdout).toBe('');
});

test('robots take turns while the broker is stopped', async () => {
  await site.board('p1').run('systemctl stop roost-broker');
  await expectTurns(site, 'r1', 'r2');
  await expectTurns(site, 'r1', 'r2');
  await site.board('p1').run('systemctl start roost-broker');
});

test("the hub's services keep their broker at a new address", async () => {
  site.setAddress('p1', NEW_HUB_ADDRESS);
  await site.board('p1').run('systemctl restart roost-broker roost-monitor');
  link = link.replace(ADDRESSES.p1, NEW_HUB_ADDRESS);
  await poll(
    'the page shows p1',
    async () => (await getJson<SwarmView>(site, link, '/api/state')).pads.p1?.online === true,
  );
});

test('one flash applies the new address, and robots charge while a new bridge is down', async () => {
  site.editSwarmFile(ADDRESSES.p1, NEW_HUB_ADDRESS);
  site.append('swarm.yaml', `bridge: mqtt://${ADDRESSES.computer}\n`);
  const output = await flash('--all');
  expect(output).toMatch(/warning: the bridge/);
  expect(linksIn(output)).toEqual([link]);
  await expectTurns(site, 'r1', 'r2');
  await expectAlarms(site, link, ['bridge-down'], 'r1', 'r2');
  await expectWorkingPage(site, link);
});

test('a client of a second Mosquitto discovers and parks a robot, but cannot administer it', async () => {
  site.write(
    '../home.conf',
    `listener 1883 ${ADDRESSES.computer}\nallow_anonymous true\nuser root\n`,
  );
  site.start('mosquitto -c ~/home.conf');
  await poll(
    'the second broker runs',
    async () => (await site.exec(`mosquitto_pub ${HOME} -t test -n`)).code === 0,
  );
  await expectHealthy(site, link, 'r1', 'r2');
  expect(await firstAtHome('homeassistant/device/lab_r1/config')).toHaveProperty('components');
  const password = site.read('broker/passwords/monitor.password').trim();
  const atHub = site.start(
    `mosquitto_sub -h ${NEW_HUB_ADDRESS} -p 8883 --cafile broker/ca.crt -u monitor -P '${password}' -F %t -t 'roost/lab/robots/r1/cmd/+' -t roost/lab/robots/r1/availability`,
  );
  await poll("a client watches the hub's broker", () => atHub.output().length > 0);
  for (const name of ['stop', 'member', 'lead', 'quiesce', 'park']) await command(name);
  await poll(
    'r1 is parked',
    async () => (await firstAtHome('roost/lab/robots/r1/state')).parkedBy === 'operator',
  );
  expect(atHub.output().slice(1)).toEqual(['roost/lab/robots/r1/cmd/park']);
  await command('resume');
});

test('--status shows the link and the bridge', async () => {
  const output = await flash('p1 --status');
  expect(linksIn(output)).toEqual([link]);
  expect(output).toMatch(/^bridge +connected/m);
});

test('a controller is not uninstalled while robots need it', async () => {
  expect(await site.exec(`${ON_TERMINAL} roost flash p1 --uninstall --yes`)).toMatchObject({
    code: 3,
  });
  await site.board('p1').run('systemctl is-active roost-pad');
});

test('a docked robot leaves before it is uninstalled, and the other one charges', async () => {
  await prolong(site, 'r2', 'charge');
  const dockedAtMs = Date.now();
  await flash('r2 --uninstall --yes');
  expect(visitsOf(site, 'r2').at(-1)!.untilMs).toBeGreaterThan(dockedAtMs);
  await site.board('r2').run('test ! -e /opt/roost');
  await expectTurns(site, 'r1');
});

test('an uninstalled robot charges again after a flash', async () => {
  await flash('r2');
  await expectTurns(site, 'r1', 'r2');
});

test('uninstalling all boards leaves only their data', async () => {
  await flash('--all --uninstall --yes');
  for (const id of BOARDS) {
    expect(await site.board(id).run("find /etc /opt /usr/bin -name '*roost*'")).toBe('');
    expect(await site.board(id).run("systemctl list-units -q --state=active 'roost*'")).toBe('');
    expect(await site.board(id).run('ls /var/lib/roost')).toContain(`${id}.state`);
  }
});
