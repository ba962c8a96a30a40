// Follows docs/start/first-charge.md from the packed package, and then maintains the installation.
// The tests share the site and run in order.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { outdatedMembers } from '../../../monitor/view/outdated.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { expectPrivateButton } from '../../support/remote-browser.ts';
import { poll, TIMEOUT_MS } from './poll.ts';
import { ADDRESSES, type BoardId, NOTIFY_URL, useSite } from './site.ts';
import { expectTurns, prolong, recordCharges, visitsOf } from './site-charges.ts';
import { expectHealthy, expectWorkingPage, getJson, linksIn, pressResume } from './site-monitor.ts';

const readStep = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../../docs/start', name), 'utf8');
const page = readStep('first-charge.md');
/** The first step has built the package, which the site already has. */
const [install] = /^npm install -g .*/m.exec(readStep('floor.md'))!;
const commands = [...page.matchAll(/^```sh on your computer\n([^`]*)\n```$/gm)].flatMap(
  ([, text]) => text!.split('\n'),
);

const BOARDS = ['p1', 'r1', 'r2'] as const;
const R3 = '  - { id: r3, board: { program: [python3, ./drive.py], leaveMs: 10000 } }\n';
const BROKER = '-h p1.local -p 8883 --cafile broker/ca.crt';
const REFUSED = /not authori[sz]ed/i;

const site = useSite('trixie');
let printed: string;
let links: string[];
let notificationsBeforeAddition: number;

/** Returns the standard output of a command that must succeed without a warning. */
async function runCleanly(command: string): Promise<string> {
  const { stdout, stderr } = await site.run(command);
  expect.soft(stderr + stdout).not.toMatch(/\bwarn/i);
  return stdout;
}

/** The options with which Mosquitto's clients log in. */
function account(user: string): string {
  return `${BROKER} -u ${user} -P '${site.read(`broker/passwords/${user}.password`).trim()}'`;
}

function commandTopic(robot: BoardId, verb: string): string {
  return `roost/lab/robots/${robot}/cmd/${verb}`;
}

async function sendUnsigned(robot: BoardId, verb: string): Promise<unknown> {
  const topic = commandTopic(robot, verb);
  const request = `-t ${topic} -e ${topic}/reply -m '{"by":"the-monitor"}' -W 60`;
  return JSON.parse((await site.run(`mosquitto_rr ${account('monitor')} ${request}`)).stdout);
}

/** Whether a file on the board contains the secret from this file of the owner. */
async function holds(id: BoardId, file: string): Promise<boolean> {
  const words = site.read(file).match(/[\w+/-]{20,}/g)!;
  const secret = words.sort((a, b) => b.length - a.length)[0]!;
  const search = 'grep -rlFs -D skip -f - /etc /home /opt /root /run /tmp /var';
  return (await site.board(id).exec(search, { input: secret })).stdout !== '';
}

test('the page has two commands', () => {
  expect(commands.flatMap((line) => line.split(/[;&|]+/))).toHaveLength(2);
  expect(page).not.toMatch(/^```(?!sh on your computer$)(sh|conf)/m);
});

test('both robots charge in turn after the owner has followed the page', async () => {
  for (const command of [install, ...commands.slice(0, -1)]) await runCleanly(command);
  site.editSwarmFile(/^#(?= ?notify:)/m, '');
  site.write('notify.url', `${NOTIFY_URL}\n`);
  await runCleanly(/`(roost [^`]+)` sends a test/.exec(page)![1]!);
  recordCharges(site);
  expect((await site.board('p1').exec('command -v mosquitto')).stdout).toBe('');
  printed = await runCleanly(commands.at(-1)!);
  links = linksIn(printed);
  await expectTurns(site, 'r1', 'r2');
});

test('the installation raises no alarm', async () => {
  await expectHealthy(site, links[0]!, 'r1', 'r2');
  expect(await getJson(site, links[0]!, '/api/history/timeline')).toMatchObject({ alarms: [] });
  expect(site.notifications()).toMatchObject([{ event: 'test' }]);
});

test('both printed links open the page, and only their token sends commands', async () => {
  expect(links.map((link) => new URL(link).hostname)).toEqual(['p1.local', ADDRESSES.p1]);
  for (const link of links) await expectWorkingPage(site, link);
  expect(await pressResume(site, `${links[0]}x`, 'r1')).toMatch(/ 401$/);
});

test('the link works in a browser, with the printed certificate and no token on the wire', async () => {
  const { stdout } = await site.run(
    `openssl s_client -connect ${ADDRESSES.p1}:8080 </dev/null | openssl x509 -noout -fingerprint -sha256`,
  );
  expect(printed).toContain(stdout.split('=')[1]!.trim());
  await expectPrivateButton(site.inComputersNetwork.bind(site), site.home, links[1]!, 'hold');
  expect(await pressResume(site, links[1]!, 'r1')).toMatch(/"ok":true.* 200$/s);
});

test.each([
  ['r1', ['broker/passwords/r1.password']],
  ['r2', ['broker/passwords/r2.password']],
  [
    'p1',
    [
      'broker/passwords/monitor.password',
      'broker/passwords/p1.password',
      'broker/server.key',
      'monitor.tokens',
    ],
  ],
] as const)('%s holds only the secrets that it needs', async (id, needed) => {
  const passwords = readdirSync(join(site.folder, 'broker/passwords'));
  const secrets = [
    'broker/ca.key',
    'broker/server.key',
    'swarm.master',
    'release.key',
    'monitor.tokens',
    ...passwords.map((name) => `broker/passwords/${name}`),
  ];
  const found: string[] = [];
  for (const file of secrets.sort()) if (await holds(id, file)) found.push(file);
  expect(found).toEqual(needed);
});

test('a client without credentials can neither read nor command', async () => {
  const read = "mosquitto_sub -t 'roost/lab/#' -C 1 -W 60";
  await site.run(`${read} ${account('monitor')}`);
  for (const client of [read, `mosquitto_pub -t ${commandTopic('r2', 'hold')} -m '{}'`]) {
    expect((await site.exec(`${client} ${BROKER}`)).stderr).toMatch(REFUSED);
    expect((await site.exec(`${client} -h p1.local -p 1883`)).stderr).toMatch(/refused/);
  }
});

test("r1's account cannot command r2", async () => {
  const request = `-V 5 -q 1 -t ${commandTopic('r2', 'resume')} -m '{"by":"the-neighbor"}'`;
  expect((await site.exec(`mosquitto_pub ${account('r1')} ${request}`)).stderr).toMatch(REFUSED);

  expect(await sendUnsigned('r2', 'resume')).toMatchObject({ status: 'ok' });
  const journal = () => site.board('r2').run('journalctl -u roost-robot');
  await poll('r2 logs the later command', async () => (await journal()).includes('the-monitor'));
  expect(await journal()).not.toContain('the-neighbor');
});

test("an unsigned stop is refused, even from the monitor's account", async () => {
  expect(await sendUnsigned('r2', 'stop')).toMatchObject({ code: 'signature-required' });
  await site.board('r2').run('systemctl is-active roost-robot');
});

test('a second flash changes nothing', async () => {
  const snapshot = () =>
    Promise.all([
      site.fingerprints(...BOARDS),
      site.run('find . -type f -exec sha256sum {} + | sort'),
    ]);
  const before = await snapshot();
  expect(linksIn(await runCleanly('roost flash --all'))).toEqual(links);
  expect(await snapshot()).toEqual(before);
});

test('robots take turns while the broker is stopped, and a flash starts it again', async () => {
  await site.board('p1').run('systemctl stop roost-broker');
  await expectTurns(site, 'r1', 'r2');
  await expectTurns(site, 'r1', 'r2');
  expect(await site.board('p1').run('ss -Htln sport = 8883')).toBe('');

  await runCleanly('roost flash --all');
  await site.board('p1').run('systemctl is-active roost-broker');
  await expectHealthy(site, links[0]!, 'r1', 'r2');
});

test('a robot charges after its line is added', async () => {
  await site.insertBlankCard('r3');
  notificationsBeforeAddition = site.notifications().length;
  site.editSwarmFile(/^robots:\n/m, `robots:\n${R3}`);
  await runCleanly('roost flash --all');
  await expectTurns(site, 'r1', 'r2', 'r3');
  await expectHealthy(site, links[0]!, 'r1', 'r2', 'r3');
});

test('the addition appears in the logbook, and sends no notification', async () => {
  const { entries } = JSON.parse((await site.run('roost logs r3 --since yesterday --json')).stdout);
  expect(entries).toContainEqual(expect.objectContaining({ kind: 'maintenance', code: 'added' }));
  expect(
    site
      .notifications()
      .slice(notificationsBeforeAddition)
      .filter(({ event }) => event === 'raised'),
  ).toEqual([]);
});

test('the monitor marks the robots that have missed a new program, until they are flashed', async () => {
  const outdated = async () => {
    const view = await getJson<SwarmView>(site, links[0]!, '/api/state');
    const { programAtMs = 0, settingsAtMs = 0 } = view.robots.r1!.software!;
    expect(Math.min(programAtMs, settingsAtMs)).toBeGreaterThan(0);
    return [...outdatedMembers(view)].map(([id, { part }]) => `${id} ${part}`).sort();
  };
  const polling = { timeout: TIMEOUT_MS, interval: 1000 };
  expect(await outdated()).toEqual([]);
  site.write('drive.py', `${site.read('drive.py')}\n# A new version.\n`);
  await site.run('roost flash r1');
  await expect.poll(outdated, polling).toEqual(['r2 program', 'r3 program']);
  await runCleanly('roost flash --all');
  await expect.poll(outdated, polling).toEqual([]);
});

test('a docked robot is locked out after its line is deleted, and the others charge', async () => {
  const publish = `mosquitto_pub ${account('r3')} -t roost/lab/doctor/r3/test -n`;
  // With the owner's broker account, only the key decides whether a signed command is accepted.
  const commandWithOldKey = 'roost lead r2 --set key.file=../r3.key';
  site.write('../r3.key', await site.board('r3').run('cat /etc/roost/swarm.key'));
  await site.run(publish);
  await site.run(commandWithOldKey);

  await prolong(site, 'r3', 'charge');
  const dockedAtMs = Date.now();
  site.editSwarmFile(R3, '');
  await runCleanly('roost flash --all --yes');
  const lastVisit = visitsOf(site, 'r3').at(-1)!;
  expect(lastVisit.untilMs, 'r3 has left the dock').toBeGreaterThan(dockedAtMs);
  expect((await site.exec(publish)).stderr).toMatch(REFUSED);
  await expectTurns(site, 'r1', 'r2');
  await expectHealthy(site, links[0]!, 'r1', 'r2');

  expect(JSON.parse((await site.run('roost clean --dry-run --json')).stdout).topics).toEqual([]);

  const refusal = await site.exec(commandWithOldKey);
  expect(refusal.code).not.toBe(0);
  expect(refusal.stderr).toMatch(/rotat/);
  expect(visitsOf(site, 'r3').at(-1)).toEqual(lastVisit);
});

test('a removed robot charges again after its line is restored', async () => {
  site.editSwarmFile(/^robots:\n/m, `robots:\n${R3}`);
  await runCleanly('roost flash --all --yes');
  await expectTurns(site, 'r1', 'r2', 'r3');
  await expectHealthy(site, links[0]!, 'r1', 'r2', 'r3');
});

test('one flash restores charging, the page and notifications on an empty hub', async () => {
  await site.insertBlankCard('p1');
  // On a terminal, flash asks whether to trust the new card's SSH host key.
  const { stdout } = await site.run("echo y | script -qec 'roost flash --all' /dev/null");
  expect(stdout).toContain('host key of p1.local has changed');
  expect(linksIn(stdout)).toEqual(links);
  await expectTurns(site, 'r1', 'r2', 'r3');
  await expectHealthy(site, links[0]!, 'r1', 'r2', 'r3');
  await expectWorkingPage(site, links[0]!);

  const known = site.notifications().length;
  await site.board('r1').powerCut();
  await poll('the owner is notified that r1 is offline', () =>
    site
      .notifications()
      .slice(known)
      .some(
        ({ event, alarms }) => event === 'raised' && alarms.some(({ member }) => member === 'r1'),
      ),
  );
  // A phone keeps its token for one address.
  expect(links.map((link) => new URL(link).origin)).toContain(
    new URL(site.notifications().at(-1)!.url!).origin,
  );
});
