// A whole swarm is flashed over ssh while it shares its pad: real members, a real broker, a real sshd for each board.

import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { newKeyText, writeNewSecret } from '../../../firmware/settings/key.ts';
import { newMasterText } from '../../../tools/keys/master.ts';
import { type Outcome, ROOST, roost } from '../../bin/run-roost.ts';
import { makeRelease } from '../../support/fake-release.ts';
import { type Mosquitto, startMosquitto } from '../../support/mosquitto.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { BOARD_SYSTEMCTL, endUnits } from '../../support/ssh-board-units.ts';
import { type SshBoard, startSshBoard } from '../../support/ssh-server.ts';
import { until } from '../../support/until.ts';
import { byTime, judge, type TraceLine } from './judge.ts';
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
const boards = new Map<string, SshBoard>();
const client = join(scratch, 'ssh');
const traces = join(scratch, 'traces');
let mosquitto: Mosquitto;

/** The member of this checkout, on the board that ROOST_ROOT is; `id` ends at once where it is to. */
function member(id = ''): string {
  return `#!/bin/sh
case $1 in robot | pad) ;; *) exit 0 ;; esac
[ "$2" != '${id}' ] || { echo "no such pin" >&2; exit 7; }
export ROOST_STATE="$ROOST_ROOT/var/lib/roost" ROOST_HEALTH="$ROOST_ROOT/run/roost/health"
mkdir -p "$ROOST_ROOT/run/roost"
exec ${ROOST} "$@" --trace "${traces}/$2.ndjson"
`;
}

beforeAll(async () => {
  mosquitto = await startMosquitto();
  mkdirSync(traces);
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
  writeNewSecret(join(scratch, 'swarm.key'), newKeyText());
  writeNewSecret(join(scratch, 'swarm.master'), newMasterText());
  const cases: string[] = [];
  for (const id of MEMBERS) {
    const board = await startSshBoard(join(scratch, id));
    board.program('systemctl', BOARD_SYSTEMCTL);
    mkdirSync(join(board.root, 'etc/systemd'), { recursive: true });
    boards.set(id, board);
    cases.push(`*@${id}.board*) exec ${board.client} -o HostName=127.0.0.1 "$@" ;;`);
  }
  writeFileSync(client, `#!/bin/sh\ncase "$*" in\n${cases.join('\n')}\nesac\n`, { mode: 0o755 });
  makeRelease(join(scratch, 'one'), { program: member() });
  makeRelease(join(scratch, 'two'), { program: member(), version: '1.2.0' });
  makeRelease(join(scratch, 'bad'), { program: member('r2'), version: '1.3.0' });
});

afterAll(async () => {
  for (const board of boards.values()) {
    await board.stop();
    endUnits(board.root);
  }
  await mosquitto.dispose();
});

function flash(...argv: string[]): Promise<Outcome> {
  const user = boards.get('r1')!.address.split('@')[0];
  const way = ['--all', '--ssh', `${user}@%id.board`];
  return roost(['flash', ...way, ...argv], { cwd: scratch, env: { ROOST_SSH: client } });
}

function verdictsOf({ stdout }: Outcome): string[] {
  return JSON.parse(stdout).members.map(({ verdict }: { verdict: string }) => verdict);
}

function versions(): string[] {
  return MEMBERS.map((id) => {
    const path = join(boards.get(id)!.root, 'opt/roost/current/release/manifest.json');
    return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).version : 'none';
  });
}

function lines(): TraceLine[] {
  const all = MEMBERS.flatMap((id) => {
    const text = readFileSync(join(traces, `${id}.ndjson`), 'utf8');
    // The last line may be half written.
    return text
      .split('\n')
      .slice(0, -1)
      .map((line) => JSON.parse(line) as TraceLine);
  });
  return byTime(all);
}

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

function installedFile(id: string, slot = 'current'): string {
  return readFileSync(join(boards.get(id)!.root, `opt/roost/${slot}/etc/swarm.yaml`), 'utf8');
}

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
  await boards.get('r3')!.stop();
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
