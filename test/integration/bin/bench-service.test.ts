/** `roost bench` on a flashed board, with a systemctl that records its calls. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { cleanEnvironment, ROOST } from '../../bin/run-roost.ts';
import { writeTree } from '../../support/file-tree.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();
const RESTARTED = ['stop', 'reset-failed', 'start'];
const WITHIN_MS = 90_000;

const BOARDS = {
  program: '{ program: [./drive] }',
  socket: '{ socket: ./r1.sock }',
  ros2: `{ ros2: "ws://127.0.0.1:${await freePort()}", leaveMs: 900, dockPoses: { p1: { x: 1, y: 0, yaw: 0 } }, waitingPose: { x: 5, y: 5, yaw: 0 } }`,
  wired: `{ johnny-five: firmata, port: ${scratch}/unplugged }`,
} as const;

interface Setup {
  readonly board?: keyof typeof BOARDS;
  readonly onTerminal?: boolean;
}

function bench(
  args: string[],
  files: Record<string, string> = {},
  { board = 'program', onTerminal = false }: Setup = {},
) {
  const root = mkdtempSync(join(scratch, 'board-'));
  writeTree(root, {
    'etc/roost/swarm.yaml': `swarm: farm
zone: main
key: { file: ./swarm.key }
radio: { mqtt: "mqtt://127.0.0.1:1883" }
robots: [{ id: r1, board: ${BOARDS[board]} }]
pads: [{ id: p1, board: { johnny-five: firmata, port: ${root}/unplugged } }]`,
    'etc/roost/drive': `#!/bin/sh\necho "$ROOST_DATA" >${root}/started\necho '{"battery":50,"place":"away"}'\nexec cat >/dev/null\n`,
    'etc/roost/member.env': 'ROOST_ROLE=robot\nROOST_ID=r1\n',
    'var/lib/roost/r1.state': '',
    systemctl: `#!/bin/sh\ncd ${root}\n[ $1 != show ] || exec cat unit\n[ ! -e denied ] && echo $1 >>calls\n`,
    unit: 'ActiveState=active\n',
    calls: '',
    screen: '',
    started: '',
    ...files,
  });
  const command = [ROOST, 'bench', ...args];
  const [file, ...rest] = onTerminal
    ? ['script', '-qfec', `exec ${command.join(' ')}`, 'screen']
    : command;
  const child = spawn(file!, rest, {
    cwd: root,
    env: { ...cleanEnvironment(), ROOST_ROOT: root, ROOST_SYSTEMCTL: join(root, 'systemctl') },
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const words = (name: string): string[] =>
    readFileSync(join(root, name), 'utf8').match(/\S+/g) ?? [];
  return { root, child, words, code: once(child, 'exit').then(([code]) => code) };
}

test.each(['SIGHUP', 'SIGKILL'] as const)('the service restarts after %s', async (signal) => {
  const { root, child, words } = bench(['r1', '--without-turn', 'r1']);
  await until('the program has started', () => words('started').length > 0, WITHIN_MS);
  expect(words('started')).toEqual([`${root}/var/lib/roost-data`]);
  child.kill(signal);
  await until('the service starts', () => words('calls').includes('start'), WITHIN_MS);
  expect(words('calls')).toEqual(RESTARTED);
});

const PAD = { 'etc/roost/member.env': 'ROOST_ROLE=pad\nROOST_ID=p1\n' };

test('the service restarts after a failed test', async () => {
  const { code, words } = bench(['p1', 'read'], PAD);
  expect(await code).toBe(4);
  await until('the service starts', () => words('calls').includes('start'), WITHIN_MS);
  expect(words('calls')).toEqual(RESTARTED);
});

test.each([
  ['it was stopped', 4, { ...PAD, unit: 'ActiveState=inactive\n' }],
  ['it runs another member', 4, {}],
  ['an update is on trial', 3, { ...PAD, 'opt/roost/trial': '' }],
  ['the user may not stop it', 3, { ...PAD, denied: '' }],
])('the service is left alone if %s', async (_, expected, files) => {
  const { code, words } = bench(['p1', 'read'], files);
  expect([await code, words('calls')]).toEqual([expected, []]);
});

// Here the service cannot be stopped, so a bench that gets that far exits with 3.
test.each([
  ['program', 'r1 --check', true],
  ['program', 'r1 --check --json', true],
  ['socket', 'r1', true],
  ['ros2', 'r1 --check', true],
  ['ros2', 'r1 --record', true],
  ['wired', 'r1 dock', true],
  ['wired', 'r1', true],
  ['program', 'r1 --check --yes', true],
  ['program', 'r1 --check --without-turn r1', false],
  ['ros2', 'r1 --record waitingPose', false],
  ['wired', 'r1 read', false],
  ['wired', 'r1 --json', false],
  ['wired', 'p1 dock', false],
] as const)('at a terminal, a %s board with "%s" asks first: %s', async (board, line, asks) => {
  const files = { denied: '', ...(line.startsWith('p1') && PAD) };
  const { child, code, words } = bench(line.split(' '), files, { board, onTerminal: true });
  child.stdin.write('\n');
  expect(await code).toBe(asks ? 2 : 3);
  expect(words('screen').includes('[y/N]')).toBe(asks);
  expect(words('started')).toEqual([]);
});

test('after a yes, the bench stops the service and reads commands', async () => {
  const { child, code, words } = bench(['r1'], {}, { onTerminal: true });
  await until('the bench asks', () => words('screen').includes('[y/N]'), WITHIN_MS);
  expect(words('calls')).toEqual([]);
  child.stdin.write('y\n');
  await until('the program has started', () => words('started').length > 0, WITHIN_MS);
  child.stdin.write('quit\n');
  expect(await code).toBe(0);
  await until('the service starts', () => words('calls').includes('start'), WITHIN_MS);
});
