import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();
const folder = scratchFolder();
const plan = (options: string) =>
  roostHere(`plan --robots 2 --pads 2 ${options}`.split(' '), { cwd });

test.each([
  '--work 20min --drive 15min',
  '--work 20min --drive 7min',
  '--work 20min --distance 2km',
  '--drive 10min --set charging.requestBelow=2 --set charging.criticalBelow=1',
])('warns that robots do not arrive with %s', async (options) => {
  const { code, stdout, stderr } = await plan(`${options} --json`);
  expect([code, JSON.parse(stdout).zones[0].isInReach]).toEqual([0, false]);
  expect(stderr).toMatchSnapshot();
});

test('the text starts with the problem', async () => {
  const { stdout } = await plan('--work 20min --drive 15min');
  expect(stdout.split('\n')[0]).toMatchInlineSnapshot(
    `"The robots run out of battery before they reach a pad. This estimate ignores that problem:"`,
  );
});

test('a pad just within reach gets no warning', async () => {
  const { stdout, stderr } = await plan('--work 20min --drive 6m59s --json');
  expect([stderr, JSON.parse(stdout).zones[0].isInReach]).toEqual(['', true]);
});

test('a misleading value in --set gets a warning', async () => {
  const { code, stderr } = await plan('--set charging.timeZone=Etc/GMT+2');
  expect([code, stderr]).toEqual([0, expect.stringMatching(/warning: .*UTC-2/)]);
});

test('--set changes the battery levels', async () => {
  const { stdout } = await plan('--charge 1h30m --set charging.chargeTo=80 --json');
  const { reckonedWith } = JSON.parse(stdout).zones[0];
  expect(reckonedWith).toMatchObject({ chargeTo: 80, requestBelow: 35, chargeMs: 5_400_000 });
});

test.each([
  ['charging.chargeTo=20', 3],
  ['charging.chargeTo=120', 3],
  ['charging.chargeto=80', 3],
  ['timing.leaseMs=3000', 2],
])('--set %s is refused with exit code %i', async (setting, expected) => {
  const { code, stderr } = await plan(`--set ${setting}`);
  expect([code, stderr]).toEqual([expected, expect.stringContaining(`--set ${setting}`)]);
});

test('a swarm file with top-ups, a schedule and robots that fit only one pad', async () => {
  const robots = [1, 2, 3].map((at) => `{ id: r${at}, board: virtual, pads: [p2] }`);
  writeFileSync(
    join(folder, 'swarm.yaml'),
    `swarm: farm
zone: east
radio: { mqtt: "mqtt://127.0.0.1:1883" }
key: { file: swarm.key }
charging: { topUpBelow: 50, schedule: [{ from: "05:00", to: "06:00", topUpBelow: 90, chargeTo: 100 }] }
robots: [${robots.join(', ')}, { id: r4, board: virtual, charging: { chargeTo: 80 } }]
pads: [{ id: p1, board: virtual }, { id: p2, board: virtual }]
`,
  );
  expect((await roostHere(['plan'], { cwd: folder })).stdout).toMatchSnapshot();
  const { code, stderr } = await roostHere(['plan', '--pads', '1'], { cwd: folder });
  expect([code, stderr]).toEqual([2, expect.stringContaining('r1 cannot use')]);
});

const withFile = scratchFolder();

test('an estimate that ignores the swarm file names the option that uses it', async () => {
  writeFileSync(join(withFile, 'swarm.yaml'), '');
  const ended = await roostHere(['plan', '--robots', '2', '--pads', '1'], { cwd: withFile });
  expect(ended).toMatchObject({ code: 0, stderr: expect.stringContaining('-c swarm.yaml') });
});
