/** Remembered addresses, changed host keys and commands for the board, against a real sshd. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { shellCommand } from '../../../tools/shell/board-shell.ts';
import { openSshShell } from '../../../tools/shell/ssh/ssh-shell.ts';
import { ROOST, roost, run } from '../../bin/run-roost.ts';
import { until } from '../../support/until.ts';
import { board, eachItsBoard, flash, orchard, release, TIMEOUT_MS } from './ssh-orchard.ts';

eachItsBoard();

const keyFile = (name: string): string => join(dirname(board.client), name);
const knownHosts = (): string => readFileSync(keyFile('known_hosts'), 'utf8');
const paste = (command: string) =>
  run('sh', ['-c', `ssh() { '${board.client}' "$@"; }; ${command}`]);

/** Runs `flash --yes` on a terminal, up to its question. */
async function askedAboutKey() {
  await board.changeHostKey();
  const command = shellCommand([ROOST, 'flash', 'r1', '--status', '--yes', '--ssh', board.address]);
  const env = { ...process.env, ROOST_SSH: board.client };
  const child = spawn('script', ['-qec', `exec ${command}`, '/dev/null'], { cwd: orchard, env });
  onTestFinished(() => void child.kill());
  let output = '';
  child.stdout.on('data', (chunk) => {
    output += chunk;
  });
  await until('flash asks', () => output.includes('[y/N]'), TIMEOUT_MS);
  return {
    question: output.slice(output.lastIndexOf('roost: ')),
    async answer(text: string): Promise<number> {
      child.stdin.write(text);
      return (await once(child, 'close'))[0];
    },
  };
}

test('a confirmed host key replaces the old one, and the command continues', async () => {
  await run('ssh-keygen', ['-H', '-f', keyFile('known_hosts')]);
  const { question, answer } = await askedAboutKey();
  const { stdout } = await run('ssh-keygen', ['-lf', keyFile('host.pub')]);
  expect(question).toContain(stdout.split(' ')[1]);
  expect(await answer('y\n')).toBe(0);
  expect(knownHosts().trim().split('\n')).toHaveLength(1);
});

test.each([
  ['an empty answer', '\n', 4],
  ['Ctrl-C', '\x03', 130],
  ['a second change during the question', 'y\n', 4],
])('the old host key stays after %s', async (_, text, code) => {
  const before = knownHosts();
  const { answer } = await askedAboutKey();
  if (text === 'y\n') await board.changeHostKey();
  expect([await answer(text), knownHosts(), board.commands()]).toEqual([code, before, []]);
});

test('without a terminal, --yes keeps the old host key, and the printed command replaces it', async () => {
  const client = readFileSync(board.client, 'utf8');
  writeFileSync(board.client, client.replace('-o StrictHostKeyChecking=yes', ''));
  await board.changeHostKey();
  const { code, stderr } = await flash('r1', '--status', '--yes');
  expect(code).toBe(4);
  await paste(/run: (.*)/.exec(stderr)![1]!);
  expect(await flash('r1', '--status')).toMatchObject({ code: 0 });
});

test('the folder remembers the address of a flashed board, but not of a dry run', async () => {
  const status = () =>
    roost(['flash', 'r1', '--status'], { cwd: orchard, env: { ROOST_SSH: board.client } });
  const id = release('one');
  await flash('r1', '--image', 'one', '--dry-run');
  expect(await status()).toMatchObject({ code: 2 });
  await flash('r1', '--image', 'one');
  expect(await status()).toMatchObject({ code: 0, stdout: expect.stringContaining(id) });
});

test('a printed command runs entirely on the board', async () => {
  const shell = await openSshShell({
    address: board.address,
    program: board.client,
    isInteractive: false,
    askSecret: async () => '',
    onStderr: () => {},
  });
  await shell.close();
  const { stdout } = await paste(shell.manualCommand(`echo 'a  b' && echo "$ROOST_ROOT"`));
  expect(stdout).toBe(`a  b\n${board.root}\n`);
});

test('flash --all needs --ssh only the first time', async () => {
  const client = readFileSync(board.client, 'utf8');
  writeFileSync(board.client, client.replace('-F none', '-F none -o HostName=127.0.0.1'));
  release('one');
  const all = ['--all', '--without', 'r2,p1', '--image', 'one'];
  await flash(...all, '--ssh', board.address.replace('127.0.0.1', '%id'));
  const again = await roost(['flash', ...all], { cwd: orchard, env: { ROOST_SSH: board.client } });
  expect(again).toMatchObject({ code: 0, stderr: 'roost: r1: up to date\n' });
});

test('a single board that hears no other member over UDP names the command that finds out why', async () => {
  release('one', { behaviour: 'radio=up' });
  const { code, stderr } = await flash(
    'r1',
    '--image',
    'one',
    '--set',
    'radio={udp: {r1: "127.0.0.1:7441", r2: "127.0.0.1:7442", p1: "127.0.0.1:7443"}}',
  );
  expect(code, stderr).toBe(0);
  expect(stderr).toMatch(/^roost: r1 .* roost doctor'?$/m);
});
