// A whole swarm is flashed over ssh while it shares its pad: real members, a real broker, a real sshd for each board.

import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { type Outcome, ROOST } from '../../bin/run-roost.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { writeKeys } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { startSshBoards, tracedMember } from '../../support/ssh-server.ts';
import { until } from '../../support/until.ts';
import { judge, readTraces } from './judge.ts';
import { finalError } from './stable-text.ts';
import {
  STEPPED_CHARGING,
  STEPPED_PROGRAM,
  STEPPED_TIMING,
  steppedBoard,
} from './stepped-robot.ts';

const scratch = scratchFolder();
const ROBOTS = ['r1', 'r2', 'r3'];
const MEMBERS = [...ROBOTS, 'p1'];
let boards: Awaited<ReturnType<typeof startSshBoards>>;
let mosquitto: Mosquitto;

/** The member of this checkout. `id` exits immediately. */
const member = (id = '') =>
  tracedMember(ROOST, scratch, `[ "$2" != '${id}' ] || { echo "no such pin" >&2; exit 7; }`);

beforeAll(async () => {
  mosquitto = await startMosquitto();
  // A board refuses an absolute path if the checkout is in a folder that the service cannot access.
  const program = './program/stepped_robot.py';
  cpSync(STEPPED_PROGRAM, join(scratch, program));
  // A robot stays on its pad during an update.
  const boardOf = (id: string) =>
    steppedBoard({ dockedFile: join(scratch, `${id}.docked`) }, program);
  const robots = ROBOTS.map((id) => `  - { id: ${id}, board: ${boardOf(id)} }\n`);
  writeFileSync(
    join(scratch, 'swarm.yaml'),
    `swarm: orchard\nzone: main\nkey: { file: ./swarm.key }\nradio: { mqtt: "${mosquitto.url}" }\n` +
      `timing: ${STEPPED_TIMING}\ncharging: ${STEPPED_CHARGING}\n` +
      `robots:\n${robots.join('')}pads:\n  - { id: p1, board: { virtual: {} }, waitUntilClear: true }\n`,
  );
  writeKeys(scratch, { master: true });
  boards = await startSshBoards(scratch, MEMBERS);
  makeRelease(join(scratch, 'one'), { program: member() });
  makeRelease(join(scratch, 'two'), { program: member(), version: '1.2.0' });
  makeRelease(join(scratch, 'bad'), { program: member('r2'), version: '1.3.0' });
});

afterAll(async () => {
  await boards.dispose();
  await mosquitto.dispose();
});

const flash = (...argv: string[]) => boards.flash('--all', ...argv);

function verdictsOf({ stdout }: Outcome): string[] {
  return JSON.parse(stdout).members.map(({ verdict }: { verdict: string }) => verdict);
}

const versions = () =>
  MEMBERS.map((id) => JSON.parse(boards.read(id, 'current/release/manifest.json')).version);

const lines = () => readTraces(MEMBERS.map((id) => join(scratch, `${id}.ndjson`)));

/** Waits until each robot has entered the pad after this time. */
function allCharge(sinceMs: number): Promise<void> {
  const haveEntered = () => {
    const entries = lines().filter(({ event, mono }) => event === 'enter' && mono > sinceMs);
    return ROBOTS.every((robot) => entries.some(({ from }) => from === robot));
  };
  return until('all robots charge', haveEntered, 120_000);
}

/** Who was away, from its stop to its next boot, after a time; by their stops. */
function absences(sinceMs: number): { from: string; stopMs: number; bootMs: number }[] {
  const found = lines().filter(({ event, mono }) => event === 'stop' && mono > sinceMs);
  return found.map(({ from, mono: stopMs }) => {
    const boot = lines().find(
      (line) => line.from === from && line.event === 'boot' && line.mono > stopMs,
    );
    return { from, stopMs, bootMs: boot?.mono ?? Number.POSITIVE_INFINITY };
  });
}

test('--all flashes one member at a time, the pad last, and stops at the first rollback', async () => {
  const first = await flash('--image', 'one', '--json');
  expect(first.code, first.stderr).toBe(0);
  expect(versions()).toEqual(['1.1.0', '1.1.0', '1.1.0', '1.1.0']);

  const began = Number(process.hrtime.bigint()) / 1e6;
  const second = await flash('--image', 'two', '--json');
  expect(second.code, second.stderr).toBe(0);
  expect(verdictsOf(second)).toEqual(MEMBERS.map(() => 'good'));
  expect(versions()).toEqual(['1.2.0', '1.2.0', '1.2.0', '1.2.0']);
  const away = absences(began);
  expect(away.map(({ from }) => from)).toEqual(MEMBERS);
  for (const [index, { stopMs }] of away.entries())
    if (index > 0) expect(stopMs).toBeGreaterThan(away[index - 1]!.bootMs);
  await allCharge(away.at(-1)!.bootMs);

  const bad = await flash('--image', 'bad', '--json');
  expect(bad.code, bad.stderr).toBe(5);
  expect(JSON.parse(bad.stdout)).toMatchObject({
    verdict: 'rolled-back',
    done: ['r1'],
    notDone: ['r2', 'r3', 'p1'],
  });
  expect(versions()).toEqual(['1.3.0', '1.2.0', '1.2.0', '1.2.0']);

  // Gone on with, it passes over those that are well with what they have.
  const again = await flash('--image', 'two', '--dry-run', '--json');
  expect(again.code, again.stderr).toBe(0);
  expect(verdictsOf(again)).toEqual(['planned', 'unchanged', 'unchanged', 'unchanged']);
  expect(judge(lines(), { robots: ROBOTS })).toEqual([]);
});

const installedFile = (id: string, slot = 'current') => boards.read(id, `${slot}/etc/swarm.yaml`);

test('--all leaves the swarm on its broker if the new one is unreachable', async () => {
  const wrong = await startMosquitto({ users: { other: 'secret' } });
  const { code, stderr } = await flash(
    '--image',
    'two',
    '--set',
    `radio.mqtt=${wrong.url}`,
    '--wait',
    '2s',
  );
  await wrong.dispose();
  expect(code, stderr).toBe(5);
  for (const id of MEMBERS) expect(installedFile(id)).toContain(mosquitto.url);
});

test('--all moves the swarm off a broker that is gone, and resumes after a failure', async () => {
  const old = mosquitto;
  mosquitto = await startMosquitto();
  await old.dispose();
  const file = join(scratch, 'swarm.yaml');
  writeFileSync(file, readFileSync(file, 'utf8').replace(old.url, mosquitto.url));
  const failed = await flash('--image', 'bad', '--json');
  expect(JSON.parse(failed.stdout), failed.stderr).toMatchObject({ done: ['r1'] });
  const resumed = await flash('--image', 'two');
  expect(resumed.code, resumed.stderr).toBe(0);
  await allCharge(lines().at(-1)!.mono);
  expect(judge(lines(), { robots: ROBOTS })).toEqual([]);
});

test('--all applies a level without a restart, and keeps the previous one for a rollback', async () => {
  const sinceMs = lines().at(-1)!.mono;
  const applied = await flash('--image', 'two', '--set', 'charging.chargeTo=70', '--json');
  expect(applied.code, applied.stderr).toBe(0);
  expect(verdictsOf(applied)).toEqual(MEMBERS.map(() => 'good'));
  expect(absences(sinceMs)).toEqual([]);
  expect(installedFile('r1')).toContain('chargeTo');
  expect(installedFile('r1', 'previous')).toBe(readFileSync(join(scratch, 'swarm.yaml'), 'utf8'));
});

test('--all flashes nothing while a board is unreachable, unless --without names it', async () => {
  await boards.get('r3').stop();
  const was = versions();
  const all = await flash('--image', 'one');
  expect(all.code).toBe(4);
  expect(all.stderr).toMatch(/r3\.board.*--without r3/s);
  expect(versions()).toEqual(was);
  const planned = await flash('--image', 'one', '--without', 'r3', '--dry-run', '--json');
  expect(planned.code, planned.stderr).toBe(0);
  expect(JSON.parse(planned.stdout).members.map(({ id }: { id: string }) => id)).toEqual([
    'r1',
    'r2',
    'p1',
  ]);
  expect(versions()).toEqual(was);
});

test('--without refuses an unknown member', async () => {
  const { code, stderr } = await flash('--without', 'r9');
  expect([code, finalError(stderr)]).toEqual([3, expect.stringMatching(/r9.*r1/)]);
});
