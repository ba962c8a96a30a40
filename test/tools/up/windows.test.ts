/** Members cannot run on Windows, so the commands that supervise them must not start any. */

import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { roostHere } from '../../bin/roost-here.ts';
import { freePort } from '../../support/free-port.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();
const { platform } = process;

beforeEach(() => void Object.defineProperty(process, 'platform', { value: 'win32' }));
afterEach(() => void Object.defineProperty(process, 'platform', { value: platform }));

async function expectOnlyHint(...args: string[]): Promise<void> {
  const { code, stdout, stderr } = await roostHere([...args, '--for', '1s'], { cwd });
  expect(stderr).toMatch(/^roost: .*WSL.*\n$/);
  expect({ code, stdout }).toEqual({ code: 3, stdout: '' });
}

test('demo exits with the WSL hint before it starts a program or a member', async () => {
  await expectOnlyHint('demo', '--program', 'false');
  await expectOnlyHint('demo');
});

test('init and check work, and up exits with the WSL hint before it writes a file', async () => {
  const broker = `mqtt://127.0.0.1:${await freePort()}`;
  for (const args of [['init', '--broker', broker], ['check']])
    expect((await roostHere(args, { cwd })).code).toBe(0);
  const files = readdirSync(cwd, { recursive: true });
  await expectOnlyHint('up');
  expect(readdirSync(cwd, { recursive: true })).toEqual(files);
});
