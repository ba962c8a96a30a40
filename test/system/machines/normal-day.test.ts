// An owner's ordinary day, with a program that takes 25 s to start. Nothing in it is a problem.
// The tests share the site and run in order.

import { expect, test } from 'vitest';
import type { SwarmView } from '../../../monitor/view/view.ts';
import { poll } from './poll.ts';
import { type BoardId, NOTIFY_URL, useSite } from './site.ts';
import { expectTurns, prolong, recordCharges } from './site-charges.ts';
import { expectHealthy, getJson, linksIn } from './site-monitor.ts';

const EDITS = 20;
const ROBOTS = ['r1', 'r2'] as const;
const FALSE_MESSAGE = /warning|cannot|fail|not responding|disconnected|unreachable/i;

const site = useSite('trixie');
let link: string;

/** Returns the lines that name a board. */
async function flash(options = ''): Promise<string[]> {
  const { stdout, stderr } = await site.run(`roost flash --all ${options}`);
  expect(stderr).not.toMatch(FALSE_MESSAGE);
  link = linksIn(stdout)[0]!;
  return stderr.split('\n').filter((line) => /^roost: [rp]\d: /.test(line));
}

const view = () => getJson<SwarmView>(site, link, '/api/state');

async function alarmsSoFar() {
  const route = '/api/history/timeline';
  const { alarms } = await getJson<{ alarms: { severity: string }[] }>(site, link, route);
  return alarms;
}

async function expectQuiet(): Promise<void> {
  await expectHealthy(site, link, ...ROBOTS);
  expect(await alarmsSoFar()).toEqual([]);
  expect(site.notifications()).toEqual([]);
}

test('the first flash prints one line for each board, and raises no alarm', async () => {
  await site.run('npm install -g ~/roost-*.tgz');
  await site.run('roost init --robots 2 --board program --hub p1 --ssh pi@%id.local');
  site.editSwarmFile(/^#(?=notify:)/m, '');
  site.write('notify.url', `${NOTIFY_URL}\n`);
  recordCharges(site);
  site.write('drive.py', `import time\ntime.sleep(25)\n${site.read('drive.py')}`);
  expect(await flash()).toHaveLength(3);
  await expectTurns(site, ...ROBOTS);
  await expectQuiet();
});

test.each(Array.from({ length: EDITS / 4 }, (_, round) => round + 1))(
  'round %i of four edits raises no alarm',
  async (round) => {
    const edits = [
      () => site.editSwarmFile(/requestBelow: \d+/, `requestBelow: ${30 + round}`),
      () => site.editSwarmFile(/id: r1,( name: \w+,)?/, `id: r1, name: Rosie${round},`),
      () => site.editSwarmFile(/topUpBelow: \d+/, `topUpBelow: ${50 + round}`),
      // The first restarts only the program, and the second the whole member.
      round % 2
        ? () => site.append('motors.py', `# edit ${round}\n`)
        : () => site.editSwarmFile(/leaveMs: \d+/g, `leaveMs: ${10_000 + round}`),
    ];
    for (const edit of edits) {
      edit();
      await flash('--verbose');
    }
    await expectQuiet();
  },
  600_000,
);

test('an update with a docked robot raises no alarm, and keeps the time of its admission', async () => {
  // r1 would give way to r2 during a top-up.
  site.editSwarmFile(/topUpBelow: \d+/, 'topUpBelow: 0');
  await flash();
  const resume = await prolong(site, 'r1', 'charge');
  const { sinceMs } = (await view()).pads.p1!.occupant!;
  // A release is identified by its files.
  await site.run(
    `set -e; cd ~/npm/lib/node_modules/roost/dist/prebuilt; file=common/LICENSES; echo >>$file
     sed -i "s|.*  $file$|$(sha256sum $file)|" prebuilt.sha256`,
  );
  expect((await flash()).join('\n').match(/updated to Roost/g)).toHaveLength(3);
  const top: SwarmView = JSON.parse((await site.run('roost top --json')).stdout);
  for (const { pads } of [top, await view()]) {
    expect(pads.p1!.occupant).toMatchObject({ robot: 'r1' });
    expect(Math.abs(pads.p1!.occupant!.sinceMs - sinceMs)).toBeLessThan(2000);
  }
  expect(await site.board('r2').run('journalctl -q -u roost-robot')).not.toMatch(/p1 blocked/);
  resume();
  await expectTurns(site, ...ROBOTS);
  await expectQuiet();
}, 600_000);

test.each<BoardId>(ROBOTS)('a reboot of %s away from the dock is at most a warning', async (id) => {
  const resume = await prolong(site, id, 'work');
  await site.board(id).reboot();
  await poll(`${id} starts`, async () => (await view()).robots[id]!.isStarting === true);
  resume();
  await expectTurns(site, id);
  await expectHealthy(site, link, ...ROBOTS);
  expect((await alarmsSoFar()).filter(({ severity }) => severity === 'critical')).toEqual([]);
  const notified = site.notifications().flatMap(({ alarms }) => alarms.map(({ code }) => code));
  expect(notified.filter((code) => !/^member-(offline|stopped)$/.test(code))).toEqual([]);
});
