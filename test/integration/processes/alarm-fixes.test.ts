/** An owner follows the fixes of alarms, with real members, a real monitor and Chromium. */

import { cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { answersTo } from '../../../monitor/page/swarm/command-options.ts';
import type { LogbookAnswer } from '../../../monitor/view/logbook.ts';
import type { SwarmView } from '../../../monitor/view/view.ts';
import type { CommandAnswer } from '../../../monitor/view/wire.ts';
import { ROOST, roost } from '../../bin/run-roost.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { axeFindings, launchChromium, openPage, picture, textOf } from '../../support/browser.ts';
import { freePort } from '../../support/free-port.ts';
import { loopbackAddresses } from '../../support/udp-ports.ts';
import { startWebhook } from '../../support/webhook-server.ts';
import { startMonitor, TOKEN } from './monitored.ts';
import { programOf } from './release-suite.ts';
import { killAll, run } from './run.ts';
import { type Launch, PATIENT, type Swarm, withSwarm } from './swarm.ts';

const OPTIONS = { name: 'alarm-fixes', robots: 2, telemetry: true, waitTimeoutMs: 120_000 };
const PHONE = { width: 390, height: 844 };

const launch: Launch = (id, args) => run(id, ['env', `TEST_ROBOT=${id}`, ROOST, ...args]);
const read = ({ folder }: Swarm, name: string): string => readFileSync(join(folder, name), 'utf8');
const isDocked = ({ folder }: Swarm, id: string): boolean =>
  existsSync(join(folder, `${id}.docked`));

function apiOf(url: string, token: string = TOKEN.secret) {
  const get = async <Answer>(path: string, init?: RequestInit): Promise<Answer> =>
    (await fetch(`${url}/api/${path}`, init)).json() as Answer;
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  return {
    view: () => get<SwarmView>('state'),
    logbook: (member: string, fromMs: number) =>
      get<LogbookAnswer>(`history/logbook?member=${member}&from=${fromMs}&to=${Date.now()}`),
    send: (request: unknown) =>
      get<CommandAnswer>('command', { method: 'POST', headers, body: JSON.stringify(request) }),
  };
}

/** Replaces the swarm's files with those of `roost init`, and its sample motors with file_motors.py. */
async function init(swarm: Swarm, ...options: string[]): Promise<void> {
  for (const file of [swarm.file, swarm.keyFile]) rmSync(file);
  const argv = ['init', '--swarm', 'yard', '--robots', `${swarm.robots.length}`, ...options];
  expect(await roost([...argv, '--board', 'program'], { cwd: swarm.folder })).toMatchObject({
    code: 0,
  });
  // The tests expect the last robot to lead.
  writeFileSync(swarm.file, read(swarm, 'swarm.yaml').replace(/id: r(\d),/g, '$& rank: $1,'));
  cpSync(join(import.meta.dirname, 'own/file_motors.py'), join(swarm.folder, 'motors.py'));
}

/** The broker and the monitor of `roost init --hub`, on loopback. Returns the page's address. */
async function startHub(swarm: Swarm, webhook: string): Promise<string> {
  const start = (...command: string[]) => {
    const child = run('hub', ['env', '-C', swarm.folder, ...command]);
    swarm.defer(() => killAll([child]));
    return child;
  };
  const write = (name: string, text: string) => writeFileSync(join(swarm.folder, name), text);
  await init(swarm, '--hub', 'p1', '--ssh', 'p1=pi@127.0.0.1,r1=pi@127.0.0.2,r2=pi@127.0.0.3');
  const [port, http] = [await freePort(), await freePort()];
  const mqtt = `mqtts://127.0.0.1:${port}`;
  write('notify.url', `${webhook}/topic${new URL(read(swarm, 'notify.url')).search}`);
  write(
    'swarm.yaml',
    `${read(swarm, 'swarm.yaml').replace(/^#notify:/m, 'notify:')}
radio: ${JSON.stringify([{ mqtt }, { udp: await loopbackAddresses(swarm.members) }])}
telemetry: ${JSON.stringify({ mqtt })}
`,
  );
  // A test must not resolve the boards' names.
  expect(read(swarm, 'swarm.yaml')).not.toMatch(/^[^#\n]*(\.local|%h)/m);
  const users = [...swarm.members, 'monitor', 'administrator'];
  write(
    'users',
    users.map((id) => `${id}:${read(swarm, `broker/passwords/${id}.password`).trim()}\n`).join(''),
  );
  await start('mosquitto_passwd', '-U', 'users').ended;
  write(
    'test.conf',
    `user root\nlistener ${port} 127.0.0.1\ncertfile broker/server.crt\nkeyfile broker/server.key\npassword_file users\n`,
  );
  start('/usr/sbin/mosquitto', '-c', 'test.conf');
  const monitor = start(ROOST, 'monitor', '--http', `${http}`);
  await swarm.until('the monitor listens', () => monitor.log().includes(`:${http}/`));
  return `http://127.0.0.1:${http}`;
}

test("two taps on a phone lead from a dead robot's notification to a charging robot", async () => {
  await withSwarm({ ...OPTIONS, launch }, async (swarm) => {
    const webhook = await startWebhook();
    const address = await startHub(swarm, webhook.url);
    const token = /^\w\S* (\S+)/m.exec(read(swarm, 'monitor.tokens'))![1]!;
    const api = apiOf(address, token);
    const reaches = (id: string, phase: string) =>
      swarm.until(`${id} is ${phase}`, async () => (await api.view()).robots[id]?.phase === phase);
    swarm.startAll();
    const browser = await launchChromium();
    swarm.defer(() => browser.close());
    const scanned = await openPage(browser, `${address}/#token=${token}`, PHONE);
    await scanned.page.getByText('Token set').waitFor();
    const page = await scanned.page.context().newPage();
    await scanned.page.close();

    for (const [member, phase] of [
      ['r2', 'charging'],
      ['r1', 'waiting'],
    ] as const) {
      await reaches(member, 'working');
      await api.send({ verb: 'charge', member });
      await reaches(member, phase);
    }
    // At its first start, the hub may be slower than the robots, and admit r2 only at a renewal.
    await swarm.until('the hub has admitted r2', () =>
      swarm.lines().some(({ event, from }) => event === 'admit' && from === 'p1'),
    );
    await swarm.kill('r2');
    const notified = () =>
      webhook.received.find(({ alarms }) => alarms[0]?.code === 'member-offline');
    await swarm.until('the owner is notified', () => notified() !== undefined);
    expect(JSON.stringify(webhook.received)).not.toContain(token);

    await page.goto(notified()!.url!);
    const card = page.locator('.alarm').first();
    const button = card.getByRole('button');
    await button.waitFor();
    expect(await card.locator('> div > p').count()).toBe(2);
    expect(await textOf(card)).not.toContain('roost');
    expect(await page.locator('main').textContent()).not.toMatch(/majority|leader|s left/i);
    await picture(page, 'phone-1-card', false);
    expect(isDocked(swarm, 'r1')).toBe(false);

    rmSync(join(swarm.folder, 'r2.docked'));
    const movedAtMs = Date.now();
    await button.click();
    await picture(page, 'phone-2-confirm', false);
    expect(await axeFindings(page)).toEqual([]);
    const sent = page.waitForRequest('**/api/command');
    await card.locator('[type="submit"]').click();
    await swarm.until('r1 docks', () => isDocked(swarm, 'r1'));
    await page.locator('table.robots .phase[data-phase="charging"]').waitFor();
    await picture(page, 'phone-3-charging', false);
    expect(swarm.lines().filter(({ reason }) => reason === 'lease-over')).toEqual([]);
    expect(JSON.stringify((await api.view()).alarms)).not.toMatch(/release|majority/);
    for (const id of ['r1', 'p1']) {
      const added = (await api.logbook(id, movedAtMs)).entries.filter(
        ({ atMs }) => atMs >= movedAtMs,
      );
      expect(added.map(({ text }) => text)).toEqual([...new Set(added.map(({ text }) => text))]);
    }

    // Another phone still shows the old card.
    expect(await api.send((await sent).postDataJSON())).toMatchObject({ ok: false });
    await card.getByRole('button', { name: 'Acknowledge' }).click();
    await card.getByRole('button', { name: 'Acknowledge r2' }).click();
    await page.getByText('no longer active').waitFor();
    await picture(page, 'phone-4-ended', false);
    expect(isDocked(swarm, 'r1')).toBe(true);
  });
});

test.for(['controller', 'robots'] as const)(
  'one statement frees the pad of a faulty or a dead robot, unless its contacts are closed (guard: %s)',
  async (guard) => {
    await withSwarm({ ...OPTIONS, robots: 3, guard, launch }, async (swarm) => {
      await init(swarm, '--broker', swarm.broker.url, '--guard', guard);
      const address = await startMonitor(swarm);
      const api = apiOf(address);
      const reaches = (id: string, phase: string) =>
        swarm.until(
          `${id} is ${phase}`,
          async () => (await api.view()).robots[id]?.phase === phase,
        );
      const charge = async (member: string, phase: string) => {
        await reaches(member, 'working');
        await api.send({ verb: 'charge', member });
        await reaches(member, phase);
      };
      swarm.startAll();
      await charge('r1', 'charging');
      await charge('r2', 'waiting');
      writeFileSync(join(swarm.folder, 'r1.stopped'), '');

      const browser = await launchChromium();
      swarm.defer(() => browser.close());
      const { page } = await openPage(browser, `${address}/#token=${TOKEN.secret}`, PHONE);
      await page.getByRole('button', { name: 'I have moved r1 off the pad' }).click();
      const confirm = page.getByRole('button', { name: /^Yes/ });
      await confirm.click();
      await page.locator('.outcome[data-ok="no"]').waitFor();
      expect(await textOf(page.locator('.outcome').first())).toContain('contacts');
      await picture(page, `moved-refused-${guard}`, false);
      expect(swarm.robots.filter((id) => isDocked(swarm, id))).toEqual(['r1']);

      rmSync(join(swarm.folder, 'r1.docked'));
      await swarm.until('r1 is off', async () => (await api.view()).robots.r1!.place !== 'docked');
      await confirm.click();
      await reaches('r2', 'charging');
      expect(JSON.stringify((await api.view()).alarms)).not.toContain('--moved');
      await picture(page, `moved-accepted-${guard}`, false);

      await charge('r3', 'waiting');
      await swarm.kill('r2');
      rmSync(join(swarm.folder, 'r2.docked'));
      await swarm.until('r2 is lost', async () => (await api.view()).pads.p1!.lost.length > 0);
      const release = ['release', 'p1', '--moved', 'r2', '--json', '--patience', '1min'];
      const { stdout } = await roost(release, { cwd: swarm.folder });
      expect(JSON.parse(stdout)).toMatchObject({ ok: true, moved: ['r2'] });
      await reaches('r3', 'charging');
      expect((await api.view()).pads.p1).toMatchObject({ lost: [], occupant: { robot: 'r3' } });
    });
  },
);

test('the buttons for a dead robot free the pad in a swarm of the latest release', async () => {
  const options = {
    pad: ', waitUntilClear: true',
    timing: PATIENT.replace(' }', ', dockedLeaseMs: 10000 }'),
    speed: 20,
  };
  await withSwarm(
    { ...OPTIONS, ...options, robots: 3, battery: () => 60, launch: programOf(LATEST_RELEASE) },
    async (swarm) => {
      const api = apiOf(await startMonitor(swarm));
      swarm.startAll();
      const phaseOf = async (id: string) => (await api.view()).robots[id]?.phase;
      for (const id of swarm.robots)
        await swarm.until(`${id} works`, async () => (await phaseOf(id)) === 'working');
      await api.send({ verb: 'charge', member: 'r2' });
      await swarm.until('r2 charges', async () => (await phaseOf('r2')) === 'charging');
      await swarm.kill('r2');
      await swarm.until('the lease has expired', async () => {
        const { pads, alarms } = await api.view();
        return (
          pads.p1!.occupant === null && alarms.some(({ code }) => code === 'robot-left-on-pad')
        );
      });

      const view = await api.view();
      const buttons = answersTo(view.alarms, view).map(([, text]) => text);
      expect(buttons[0]).toMatchObject({ title: 'I have moved r2 off the pad' });
      expect(await api.send(buttons[0]!.request)).toMatchObject({ ok: true });
      await api.send({ verb: 'charge', member: 'r1' });
      await swarm.until('r1 charges', async () => (await phaseOf('r1')) === 'charging');
    },
  );
});

const PRELUDE = `
import { existsSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
const library = () => import('roost');
function dock() {
  if (existsSync('r1.broken')) throw new Error('no beacon');
  writeFileSync('r1.docked', '');
}`;

/** Null is the Python program of `roost init`. */
const PROGRAMS: Record<string, string | null> = {
  Python: null,
  'JSON lines': `
    let place = 'away';
    const report = () => console.log(JSON.stringify({ place, battery: 60 }));
    report();
    for await (const line of createInterface({ input: process.stdin })) {
      if (JSON.parse(line).do === 'approach') dock(), (place = 'docked');
      report();
    }`,
  joinSwarm: `
    const robot = await (await library()).joinSwarm({ getClear() {} });
    robot.report({ battery: 60 });
    robot.onTurn(async (turn) => { dock(); turn.docked(); await turn.over; });`,
  runRobot: `
    const motors = { driveTo: async () => dock(), async backOff() {}, stop() {}, battery: () => 60 };
    await (await library()).runRobot(motors);`,
};

test.concurrent.for(Object.entries(PROGRAMS))(
  'after three crashes in an approach, a %s robot has an alarm until it docks',
  async ([name, program]) => {
    // `runRobot` raises its alarm with the first exception.
    const cause = name === 'runRobot' ? 'driveTo() failed at robot.mjs:6' : 'keeps failing';
    await withSwarm({ ...OPTIONS, robots: 1, launch }, async (swarm) => {
      await init(swarm, '--broker', swarm.broker.url);
      const command = [process.execPath, './robot.mjs'];
      if (program) {
        const board = `program: ${JSON.stringify(command)}`;
        writeFileSync(join(swarm.folder, 'robot.mjs'), PRELUDE + program);
        writeFileSync(
          swarm.file,
          read(swarm, 'swarm.yaml').replaceAll('program: [python3, ./drive.py]', board),
        );
      }
      writeFileSync(join(swarm.folder, 'r1.broken'), '');
      const api = apiOf(await startMonitor(swarm));
      swarm.start('p1');
      swarm.start('r1');
      /** Skips the pauses between turns. */
      const retryUntil = (what: string, isDone: (view: SwarmView) => boolean) =>
        swarm.until(what, async () => {
          const view = await api.view();
          if (isDone(view)) return true;
          if (view.robots.r1?.phase === 'working') await api.send({ verb: 'charge', member: 'r1' });
          return false;
        });

      await retryUntil(
        'the alarm outlasts the fault',
        ({ robots, alarms }) =>
          robots.r1?.fault === null && alarms.some(({ text }) => text.includes(cause)),
      );
      rmSync(join(swarm.folder, 'r1.broken'));
      await retryUntil('the alarm ends', ({ alarms }) => alarms.length === 0);
      expect(isDocked(swarm, 'r1')).toBe(true);
    });
  },
);

test('charge for a removed robot names the command after which it charges', async () => {
  await withSwarm({ ...OPTIONS, launch }, async (swarm) => {
    await init(swarm, '--broker', swarm.broker.url);
    const api = apiOf(await startMonitor(swarm));
    const type = (line: string) => roost(line.split(' '), { cwd: swarm.folder });
    swarm.startAll();
    await swarm.leads('r2');
    expect(await type('member remove r1')).toMatchObject({ code: 0 });
    await swarm.until('r1 is removed', async () => {
      const { member, phase } = (await api.view()).robots.r1!;
      return !member && phase === 'working';
    });
    const { code, stdout, stderr } = await type('charge r1');
    expect([code, stdout]).toEqual([0, 'r1 has accepted the command\n']);
    expect(await api.send({ verb: 'charge', member: 'r1' })).toMatchObject({
      ok: true,
      warning: expect.stringContaining('not a member'),
    });
    expect(await type(/roost (member .*)"/.exec(stderr)![1]!)).toMatchObject({ code: 0 });
    await swarm.until('r1 docks', () => isDocked(swarm, 'r1'));
  });
});
