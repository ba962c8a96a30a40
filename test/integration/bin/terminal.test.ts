/** Commands that behave differently on a terminal, which `script` provides. */

import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadSwarm } from '../../../firmware/config/index.ts';
import { saveLock, storedStates } from '../../../firmware/member/index.ts';
import { localLock, planForBoards } from '../../../tools/members/plan.ts';
import { ROOST, roost, run } from '../../bin/run-roost.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const scratch = scratchFolder();

async function newSwarm(...options: string[]): Promise<string> {
  const cwd = mkdtempSync(join(scratch, 'swarm-'));
  expect((await roost(['init', '--swarm', 'orchard', ...options], { cwd })).code).toBe(0);
  return cwd;
}

/** The arguments of `script`. */
function onTerminal(columns: number, command: string): string[] {
  return ['-qec', `stty cols ${columns} rows 24; '${ROOST}' ${command}`, '/dev/null'];
}

test('roost up shows the robots, and q stops the swarm', async () => {
  const url = `mqtt://127.0.0.1:${await freePort()}`;
  const cwd = await newSwarm('--robots', '1', '--broker', url);
  const env = { ...process.env, TERM: 'xterm', NO_COLOR: '1' };
  const child = spawn('script', onTerminal(100, 'up'), { cwd, env });
  // The swarm stops when its terminal is closed.
  onTestFinished(() => void child.kill('SIGKILL'));
  let screen = '';
  child.stdout.setEncoding('utf8').on('data', (chunk) => {
    screen += chunk;
  });
  const ended = new Promise((resolve) => child.once('close', resolve));
  await until('the battery of r1 is shown', () => /r1 .* \d+ %/.test(screen), 60_000);
  child.stdin.write('q');
  expect(await ended).toBe(0);
});

test('roost join shows a QR code on a terminal that is wide enough', async () => {
  const cwd = await newSwarm();
  await roost(['keygen', '--master'], { cwd });
  const { stdout, code } = await run('script', onTerminal(100, 'join r1'), { cwd });
  expect(code).toBe(0);
  const lines = stdout.trim().split('\r\n');
  const text = lines.filter((line) => !line.startsWith('\x1b[40;97m'));
  expect(lines.length - text.length).toBeGreaterThan(24);
  expect(text.join('\n')).toContain('join --accept');
  expect(stdout).not.toContain('roost-key-1');

  const narrow = await run('script', onTerminal(40, 'join r1'), { cwd });
  expect(narrow.code).toBe(2);
  expect(narrow.stdout).toMatch(/\b53\b.*\b40\b.*--out/);
});

test.each([
  ['n', 'n\r', 3],
  ['an empty answer', '\r', 3],
  ['Ctrl-D', '\x04', 3],
  ['Ctrl-C', '\x03', 130],
])('roost up starts and records nothing if a removal gets %s', async (_, keys, code) => {
  const cwd = await newSwarm('--robots', '2', '--broker', `mqtt://127.0.0.1:${await freePort()}`);
  const file = join(cwd, 'swarm.yaml');
  const config = loadSwarm(file, { env: {} });
  saveLock(planForBoards(config, []));
  writeFileSync(file, readFileSync(file, 'utf8').replace('id: r2', 'id: r3'));
  const stored = () => [readdirSync(cwd, { recursive: true }), localLock(config)];
  const before = stored();
  const child = spawn('script', onTerminal(100, 'up'), { cwd });
  onTestFinished(() => void child.kill('SIGKILL'));
  let screen = '';
  child.stdout.setEncoding('utf8').on('data', (chunk) => {
    screen += chunk;
  });
  const ended = new Promise((resolve) => child.once('close', resolve));
  await until('the question is shown', () => screen.includes('[y/N]'), 60_000);
  child.stdin.write(keys);
  expect(await ended).toBe(code);
  expect(stored()).toEqual(before);
});

test('roost up asks about a repair before its screen takes the keyboard', async () => {
  const cwd = await newSwarm('--robots', '2', '--broker', `mqtt://127.0.0.1:${await freePort()}`);
  const file = join(cwd, 'swarm.yaml');
  const states = () => storedStates(loadSwarm(file, { env: {} }));
  let screen = '';
  const up = () => {
    const child = spawn('script', onTerminal(100, 'up'), { cwd });
    onTestFinished(() => void child.kill('SIGKILL'));
    child.stdout.setEncoding('utf8').on('data', (chunk) => {
      screen += chunk;
    });
    return { keys: child.stdin, ended: new Promise((resolve) => child.once('close', resolve)) };
  };
  const first = up();
  const votes = (id: string): boolean => states().get(id)?.standing === 'member';
  await until('both robots vote', () => votes('r1') && votes('r2'), 60_000);
  first.keys.write('q');
  await first.ended;

  writeFileSync(file, readFileSync(file, 'utf8').replace(/.*id: r2.*\n/, ''));
  const second = up();
  for (const question of ['no longer lists r2', 'r2 must be switched off']) {
    await until(question, () => screen.includes(question), 60_000);
    second.keys.write('y\r');
  }
  await until('r2 is removed', () => states().get('r1')!.changes?.length === 1, 60_000);
  second.keys.write('q');
  expect(await second.ended).toBe(0);
});
