// Moves an installation with an anonymous broker to a hub, on a network that blocks UDP except for
// mDNS. The tests share the site and run in order.

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ARCH, makeRelease } from '../../support/fake-release.ts';
import { fakeCard } from '../../tools/flash/sd/fake-card.ts';
import { execute } from './execute.ts';
import { poll } from './poll.ts';
import { type BoardId, useSite } from './site.ts';
import { expectTurns, recordCharges } from './site-charges.ts';
import { expectHealthy, expectWorkingPage, linksIn } from './site-monitor.ts';

const BOARDS = ['p1', 'r1', 'r2'] as const;
const NO_UDP = 'iif eth0 udp dport != 5353 drop';
const ANONYMOUS_CLIENT = 'mosquitto_pub -h p1.local -t test -n';

const site = useSite('bookworm');
let mosquittoBefore: string;
let messagesOfMove: string;

/** The files and the process of the owner's own broker. */
function ownersMosquitto(): Promise<string> {
  return site
    .board('p1')
    .run(
      'find /etc/mosquitto -name roost-broker -prune -o -type f -exec sha256sum {} + | sort; systemctl show -p MainPID mosquitto',
    );
}

function blockDuringTest(id: BoardId, rule: string): void {
  site.setFirewall(id, NO_UDP, rule);
  onTestFinished(() => site.setFirewall(id, NO_UDP));
}

/** Returns the messages of a flash that must fail, and change neither these boards nor the file. */
async function failHarmlessly(...ids: BoardId[]): Promise<string> {
  const snapshot = async () => [site.read('swarm.yaml'), await site.fingerprints(...ids)];
  const before = await snapshot();
  const { code, stderr } = await site.exec('roost flash --all');
  expect(code, stderr).toBeGreaterThan(1);
  expect(await snapshot()).toEqual(before);
  return stderr;
}

/** Flashes the swarm, checks that it works with this hub, and returns the messages. */
async function flashWithHub(hub: BoardId): Promise<string> {
  const { stdout, stderr } = await site.run('roost flash --all');
  const link = linksIn(stdout)[0]!;
  expect(link).toContain(`//${hub}.local:`);
  await expectTurns(site, 'r1', 'r2');
  await expectHealthy(site, link, 'r1', 'r2');
  await expectWorkingPage(site, link);
  return stderr;
}

test('robots charge through an anonymous broker, without a hub', async () => {
  for (const id of BOARDS) site.setFirewall(id, NO_UDP);
  await site.run('npm install -g ~/roost-*.tgz');
  await site.board('p1').run('apt-get update && apt-get install -y mosquitto');
  await site
    .board('p1')
    .run('cat >/etc/mosquitto/conf.d/roost.conf && systemctl restart mosquitto', {
      input: 'listener 1883\nallow_anonymous true\nset_tcp_nodelay true\n',
    });
  mosquittoBefore = await ownersMosquitto();
  await site.run('roost init --swarm lab --robots 2 --board program --broker mqtt://p1.local');
  recordCharges(site);
  await site.run('roost flash --all --ssh pi@%id.local');
  await expectTurns(site, 'r1', 'r2');
});

test('--dry-run announces the broker, and changes no file or board', async () => {
  site.append('swarm.yaml', 'hub: p1\nssh: pi@%id.local\n');
  const snapshot = () =>
    Promise.all([
      site.fingerprints(...BOARDS),
      site.run('find . -type f -exec sha256sum {} + | sort'),
    ]);
  const before = await snapshot();
  expect((await site.run('roost flash --all --dry-run')).stderr).toMatch(/broker/);
  expect(await snapshot()).toEqual(before);
});

test('an unreachable robot stops the move before any change', async () => {
  blockDuringTest('r2', 'tcp dport 22 reject with icmpx host-unreachable');
  expect(await failHarmlessly(...BOARDS)).toMatch(/--without r2/);
});

test('another program on port 8883 stops the move before any change', async () => {
  const p1 = site.board('p1');
  await p1.run('systemd-run --unit other python3 -m http.server -d /mnt 8883');
  onTestFinished(async () => void (await p1.run('systemctl stop other')));
  await poll(
    'the other program listens',
    async () => (await p1.run('ss -Htln sport = 8883')) !== '',
  );
  expect(await failHarmlessly(...BOARDS)).toMatch(/8883.*stop/is);
});

test('a firewall in front of port 8883 stops the move before a robot changes', async () => {
  blockDuringTest('p1', 'iif eth0 tcp dport 8883 drop');
  expect(await failHarmlessly('r1', 'r2')).toMatch(/firewall/);
  await expectTurns(site, 'r1', 'r2');
});

test("one flash moves the swarm to the hub, and leaves the owner's Mosquitto unchanged", async () => {
  messagesOfMove = await flashWithHub('p1');
  expect(await ownersMosquitto()).toBe(mosquittoBefore);
  expect(await site.board('p1').run('ss -Htn state established sport = 1883')).toBe('');
});

test('the command in the warning closes the anonymous listener', async () => {
  const advice = /warning:.*\b1883\b.*?\b(ssh .+)/;
  expect(messagesOfMove).toMatch(advice);
  await site.run(ANONYMOUS_CLIENT);
  await site.run(advice.exec(messagesOfMove)![1]!);
  expect((await site.exec(ANONYMOUS_CLIENT)).stderr).toMatch(/refused/i);
  expect(await flashWithHub('p1')).not.toContain('1883');
});

test('one flash completes a hub that booted from a card written with --sd', async () => {
  const card = fakeCard(join(site.home, 'card'), 'bookworm');
  makeRelease(join(site.home, 'placeholder'), { arch: 'arm64' });
  await site.run('roost flash p1 --sd ~/card --image ~/placeholder');
  // --sd accepts only ARM packages, and the container needs one for this machine.
  const built = await site.run(`roost build --arch ${ARCH} --out ~/dist --json`);
  const { id } = JSON.parse(built.stdout).releases[0];
  await site.run(
    `set -e; cd ~/card/roost; rm *.deb; cp ~/dist/*.deb ${id}.deb
     sum=$(sha256sum ${id}.deb | cut -c -64)
     sed -i "/^RELEASE=/s/=.*/=${id}/; /^PACKAGE_SHA256=/s/=.*/=$sum/" first-boot.sh
     chmod -R 755 ~/card`,
  );
  const p1 = await site.replaceBoard('p1', `--bind=${card}:/boot/firmware`);
  // The container's init takes the kernel's arguments, and exits instead of rebooting.
  const init = site
    .read('../card/cmdline.txt')
    .replaceAll('=reboot', '=exit')
    .match(/systemd\.\S+/g)!;
  expect(await execute(...p1.command('--boot', init), {})).toMatchObject({ code: 0 });
  await p1.boot();
  await poll(
    'the first boot is complete',
    async () => (await p1.exec('test -e /etc/systemd/system/roost-first-boot.service')).code === 1,
  );
  await site.run('ssh-keygen -R p1.local');
  await flashWithHub('p1');
});

test('a new hub without access to apt changes nothing, and the error names the package', async () => {
  site.editSwarmFile(/^hub: p1/m, 'hub: r2');
  site.setFirewall('computer', 'tcp dport 80 reject with icmpx host-unreachable');
  onTestFinished(() => site.setFirewall('computer'));
  expect(await failHarmlessly(...BOARDS)).toMatch(/install.* mosquitto/);
});

test('the broker and the monitor move to the member that hub names', async () => {
  await flashWithHub('r2');
  const listeners = () => site.board('p1').run('ss -Htln sport = 8883 or sport = 8080');
  expect(await listeners()).toBe('');
  await site.board('p1').reboot();
  await expectTurns(site, 'r1', 'r2');
  expect(await listeners()).toBe('');
});

test("uninstalling removes a card's Debian package, and keeps the state", async () => {
  await site.run('roost flash --all --uninstall --yes');
  const p1 = site.board('p1');
  expect(await p1.run('find /opt /usr/lib /usr/bin -maxdepth 1 -name roost')).toBe('');
  expect(await p1.run('ls /var/lib/roost')).toContain('p1.state');
});
