// `roost bench --ssh` on the site of First charge. The tests share the site and run in order.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { poll } from './poll.ts';
import { ADDRESSES, useSite } from './site.ts';
import { expectTurns, prolong, recordCharges, visitsOf } from './site-charges.ts';

const page = readFileSync(join(import.meta.dirname, '../../../docs/start/first-charge.md'), 'utf8');
const CHECK = 'roost bench r1 --check --ssh';
const PASSWORD = 'acorn-7-under-oak';

const site = useSite('trixie');
const isServiceActive = async (): Promise<boolean> =>
  (await site.board('r1').exec('systemctl is-active roost-robot')).code === 0;

test('before the first flash, the command of First charge says to flash', async () => {
  expect(page).toContain(`\`${CHECK}\``);
  await site.run('npm install -g ~/roost-*.tgz');
  await site.run('roost init --robots 2 --board program --hub p1 --ssh pi@%id.local');
  expect(await site.exec(CHECK)).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('roost flash r1'),
  });
  recordCharges(site);
  await site.run('roost flash --all');
  await expectTurns(site, 'r1', 'r2');
});

test("the check waits for r2, and saves leaveMs in the owner's file", async () => {
  site.editSwarmFile('leaveMs: 10000', 'leaveMs: 200');
  const before = site.read('swarm.yaml');
  await prolong(site, 'r2', 'charge');
  const visits = visitsOf(site, 'r1').length;
  const bench = site.start(`${CHECK} --json --save`);
  await poll('the bench waits', () => !bench.isAlive() || bench.log().includes('waiting for p1'));
  await site.run('roost release r2');
  expect(await bench.ended, bench.log()).toMatchObject({ code: 0 });
  expect(bench.log()).not.toContain('without a turn');
  expect(visitsOf(site, 'r1').length).toBeGreaterThan(visits);
  const { leave } = JSON.parse(bench.output().join('\n'));
  expect(site.read('swarm.yaml')).toBe(
    before.replace('leaveMs: 200', `leaveMs: ${leave.recommendedMs}`),
  );
  await expectTurns(site, 'r1', 'r2');
});

test("a script without --ssh stays on the owner's computer, and another member's board is refused", async () => {
  const before = await site.fingerprints('r1', 'r2');
  expect(await site.exec('roost bench r1 </dev/null')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('add --ssh'),
  });
  expect(await site.exec(`${CHECK} pi@r2.local`)).toMatchObject({ code: 3 });
  expect(await site.fingerprints('r1', 'r2')).toEqual(before);
});

test.each(['Ctrl-C', 'a lost connection'])(
  'after %s on the dock, the robots take turns again',
  async (end) => {
    const bench = site.start(
      end === 'Ctrl-C' ? "script -qfec 'exec roost bench r1' /dev/null" : 'roost bench r1 --ssh',
    );
    const shows = (text: string) =>
      poll(text, () => bench.output().some((line) => line.includes(text)));
    if (end === 'Ctrl-C') bench.send('y');
    await shows('type approach');
    bench.send('approach');
    await poll('r1 docks', () => existsSync(join(site.dataFolder('r1'), 'on-pad')));
    expect(await isServiceActive()).toBe(false);
    const dockedAtMs = Date.now();
    if (end === 'Ctrl-C') bench.send('\x03');
    else site.setFirewall('r1', `ip saddr ${ADDRESSES.computer} tcp dport 22 drop`);
    await poll('the service runs again', isServiceActive);
    expect(await bench.ended, bench.log()).toMatchObject({ code: end === 'Ctrl-C' ? 0 : 4 });
    site.setFirewall('r1');
    await expectTurns(site, 'r1', 'r2');
    const [left, next] = (['r1', 'r2'] as const).map(
      (id) => visitsOf(site, id).find(({ untilMs }) => untilMs > dockedAtMs)!,
    );
    expect(next!.fromMs).toBeGreaterThan(left!.untilMs);
  },
);

test('the check asks for the sudo password', async () => {
  await site
    .board('r1')
    .run(`echo 'pi ALL=(ALL) ALL' >/etc/sudoers.d/pi && echo pi:${PASSWORD} | chpasswd`);
  const typist = `python3 '${join(import.meta.dirname, 'type-password.py')}' ${PASSWORD}`;
  const { stdout } = await site.run(`${typist} ${CHECK} --yes`);
  expect(stdout).toContain('r1 passed all checks');
  expect(stdout).not.toContain(PASSWORD);
  await expectTurns(site, 'r1', 'r2');
});
