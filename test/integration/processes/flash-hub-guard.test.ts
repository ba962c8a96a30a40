// A swarm of release 0.7.0 is updated, and adopts `guard: hub` over ssh, while r1 is on the dock and r2 waits for it.

import { cpSync, existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { GuardName } from '../../../src/protocol/index.ts';
import { type Outcome, ROOST, roost } from '../../bin/run-roost.ts';
import { installMember } from '../../released/install-member.ts';
import { LATEST_RELEASE } from '../../released/releases.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { writeKeys } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { startSshBoards, tracedMember } from '../../support/ssh-server.ts';
import { until } from '../../support/until.ts';
import { readTraces, stays } from './judge.ts';
import { LEASE_MS, STEPPED_CHARGING, STEPPED_PROGRAM, steppedBoard } from './stepped-robot.ts';

const scratch = scratchFolder();
const MEMBERS = ['r1', 'r2', 'p1'];
const PROGRAM = './program/stepped_robot.py';
/** Outlasts any restart, also on a busy machine. */
const DOCKED_LEASE_MS = 90_000;
const WAIT_MS = 2 * DOCKED_LEASE_MS;
let boards: Awaited<ReturnType<typeof startSshBoards>>;
const at = (name: string): string => join(scratch, name);
let mosquitto: Mosquitto;

/** While `ID.fails` exists, that member exits if its swarm file has the new guard. */
const FAILS = `if [ -e "${at('$2.fails')}" ] && grep -q 'guard: hub' "$4"; then exit 7; fi`;
const member = (command: string) => tracedMember(command, scratch, FAILS);

function writeSwarm(guard: GuardName): void {
  const robot = (id: string, steps: object): string =>
    `  - { id: ${id}, board: ${steppedBoard({ dockedFile: at(`${id}.docked`), ...steps }, PROGRAM)} }`;
  const lines = [
    'swarm: orchard\nzone: main\nkey: { file: ./swarm.key }',
    `radio: { mqtt: "${mosquitto.url}" }\ntelemetry: { mqtt: "${mosquitto.url}" }`,
    `timing: { profile: lan, leaseMs: ${LEASE_MS}, dockedLeaseMs: ${DOCKED_LEASE_MS} }`,
    `charging: ${STEPPED_CHARGING}\nrobots:`,
    robot('r1', { battery: 30, holdFile: at('r1.hold') }),
    robot('r2', {}),
    `pads:\n  - { id: p1, board: virtual, guard: ${guard}, waitUntilClear: true }\n`,
  ];
  writeFileSync(at('swarm.yaml'), lines.join('\n'));
}

beforeAll(async () => {
  mosquitto = await startMosquitto();
  cpSync(STEPPED_PROGRAM, at(PROGRAM));
  writeKeys(scratch, { master: true });
  boards = await startSshBoards(scratch, MEMBERS);
  const old = installMember(LATEST_RELEASE, at('released'));
  makeRelease(at('old'), { program: member(`${process.execPath} ${old}`), version: '0.7.0' });
  makeRelease(at('new'), { program: member(ROOST), version: '0.8.0' });
  makeRelease(at('too-old'), { version: '0.6.0' });
});

afterAll(async () => {
  await boards.dispose();
  await mosquitto.dispose();
});

async function flash(code: number, ...argv: string[]): Promise<Outcome> {
  const outcome = await boards.flash(...argv);
  expect(outcome.code, outcome.stderr).toBe(code);
  return outcome;
}

/** For each board, the version and guard that it runs. */
function deployed(): string[] {
  return MEMBERS.map((id) => {
    const read = (path: string) => boards.read(id, `current/${path}`);
    const { version } = JSON.parse(read('release/manifest.json'));
    return `${version} ${/guard: (\w+)/.exec(read('etc/swarm.yaml'))![1]}`;
  });
}

const lines = () => readTraces(MEMBERS.map((id) => join(scratch, `${id}.ndjson`)));

function mandateArrives(): Promise<void> {
  const isGiven = async (): Promise<boolean> => {
    const { rows } = JSON.parse((await roost(['doctor', '--json'], { cwd: scratch })).stdout);
    return rows.some(
      ({ check, status }: Record<string, string>) => `${check}: ${status}` === 'without hub: ok',
    );
  };
  return until('the robots hold the mandate', isGiven, WAIT_MS);
}

let dockedAtMs = 0;

function expectUndisturbedCharge(): void {
  const since = lines().filter(({ mono }) => mono > dockedAtMs);
  expect(since.filter(({ event, from }) => event === 'enter' && from === 'r2')).toEqual([]);
  expect(since.filter(({ phase }) => phase === 'leaving' || phase === 'approaching')).toEqual([]);
  expect(existsSync(at('r1.docked'))).toBe(true);
}

const OLD = '0.7.0 controller';
const UPDATED = '0.8.0 controller';
const ADOPTED = '0.8.0 hub';

/** Waits until r1 is charging, which it then keeps doing. */
async function awaitCharge(): Promise<void> {
  const last = () => lines().findLast(({ from, phase }) => from === 'r1' && phase !== undefined);
  await until('r1 is charging', () => last()?.phase === 'charging', WAIT_MS);
  dockedAtMs = last()!.mono;
}

test('r1 docks under release 0.7.0, and an earlier one is refused', async () => {
  writeSwarm('controller');
  writeFileSync(at('r1.hold'), '');
  await flash(0, '--all', '--image', 'old');
  await awaitCharge();
  expect((await flash(3, '--all', '--image', 'too-old')).stderr).toContain('0.7.0');
  expect(deployed()).toEqual([OLD, OLD, OLD]);
});

test('each board is updated, rolled back and updated again while r1 charges', async () => {
  await flash(0, '--all', '--image', 'new');
  for (const id of ['p1', 'r2']) await flash(0, id, '--rollback');
  expectUndisturbedCharge();
  // A robot leaves its pad for its own rollback.
  await flash(0, 'r1', '--rollback');
  expect(deployed()).toEqual([OLD, OLD, OLD]);
  await awaitCharge();
  await flash(0, '--all', '--image', 'new');
  expect(deployed()).toEqual([UPDATED, UPDATED, UPDATED]);
  expectUndisturbedCharge();
});

test('a robot that fails with the new guard rolls back, and the hub waits', async () => {
  writeSwarm('hub');
  writeFileSync(at('r2.fails'), '');
  const { stdout } = await flash(5, '--all', '--image', 'new', '--json');
  expect(JSON.parse(stdout)).toMatchObject({ done: ['r1'], notDone: ['r2', 'p1'] });
  expect(deployed()).toEqual([ADOPTED, UPDATED, UPDATED]);
  await flash(0, 'p1', '--image', 'new');
  expect(deployed()).toEqual([ADOPTED, UPDATED, UPDATED]);
  expectUndisturbedCharge();
});

test('the next run completes the adoption', async () => {
  rmSync(at('r2.fails'));
  await flash(0, '--all', '--image', 'new');
  expect(deployed()).toEqual([ADOPTED, ADOPTED, ADOPTED]);
  await mandateArrives();
  expectUndisturbedCharge();
});

test('the hub rolls back after it has given its mandate, and the robots return to the old guard', async () => {
  await flash(0, 'p1', '--rollback');
  expect(deployed()).toEqual([ADOPTED, ADOPTED, UPDATED]);
  writeSwarm('controller');
  await flash(0, '--all', '--image', 'new');
  expect(deployed()).toEqual([UPDATED, UPDATED, UPDATED]);
  expectUndisturbedCharge();
});

test('both robots then charge, one at a time', async () => {
  const sinceMs = lines().at(-1)!.mono;
  rmSync(at('r1.hold'));
  const hasEntered = (id: string): boolean =>
    lines().some(({ event, from, mono }) => event === 'enter' && from === id && mono > sinceMs);
  await until('both robots charge', () => hasEntered('r1') && hasEntered('r2'), WAIT_MS);
  const all = stays(lines());
  expect(all.filter((stay, index) => stay.fromMs < (all[index - 1]?.untilMs ?? 0))).toEqual([]);
});
