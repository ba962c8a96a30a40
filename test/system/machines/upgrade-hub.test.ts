// Upgrades a hub that 0.7.0 has installed. The tests share the site and run in order.

import { expect, test } from 'vitest';
import { useSite } from './site.ts';
import { expectTurns, recordCharges } from './site-charges.ts';
import { expectHealthy, expectWorkingPage, linksIn } from './site-monitor.ts';

const SUMS = 'sha256sum swarm.yaml *.key *.master *.tokens broker/*.* broker/passwords/*';

const site = useSite('bookworm');
let links: string[];

const brokerFolder = () => site.board('p1').run('readlink /etc/roost-broker');

/** Omits the texts, which change when a charge in progress ends. */
async function logbook(roost = 'roost'): Promise<string[]> {
  const { stdout } = await site.run(`${roost} logs r1 --since yesterday --json`);
  const { entries } = JSON.parse(stdout);
  return entries.map(({ id, atMs }: { id: string; atMs: number }) => `${id} at ${atMs}`);
}

test('robots charge with 0.7.0', async () => {
  site.checkOutOldRelease();
  await site.run('~/old/bin/roost init --robots 2 --board program --hub p1 --ssh pi@%id.local');
  recordCharges(site, 'motors.py');
  links = linksIn((await site.run('~/old/bin/roost flash --all')).stdout);
  await expectTurns(site, 'r1', 'r2');
  await site.run('npm install -g ~/roost-*.tgz');
});

test('one flash upgrades the hub, and keeps its secrets, link and history', async () => {
  const [sums, entries] = [await site.run(SUMS), await logbook('~/old/bin/roost')];
  const { stdout, stderr } = await site.run('roost flash --all');
  expect(stderr).not.toMatch(/\bwarn/i);
  links = links.map((link) => link.replace('http:', 'https:'));
  expect(linksIn(stdout)).toEqual(links);
  // The account for the owner's software is new.
  expect(await site.run(`${SUMS} | grep -v /software.password`)).toEqual(sums);
  expect(entries).not.toEqual([]);
  expect(await logbook()).toEqual(expect.arrayContaining(entries));
  await expectTurns(site, 'r1', 'r2');
  await expectWorkingPage(site, links[0]!);
});

test("after a reboot, the broker runs beside the package's own, and keeps its data apart", async () => {
  const p1 = site.board('p1');
  await p1.reboot();
  await expectHealthy(site, links[0]!, 'r1', 'r2');
  expect(await brokerFolder()).toMatch(/^\/etc\/mosquitto\/conf\.d\//);
  await p1.run('test ! -e /etc/roost-broker.d && systemctl restart mosquitto roost-broker');
  expect(await p1.run('grep -rl roost/lab /var/lib/mosquitto /var/lib/roost-broker')).toBe(
    '/var/lib/roost-broker/mosquitto.db',
  );
});
