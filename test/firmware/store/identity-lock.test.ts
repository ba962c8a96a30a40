import { type ChildProcess, spawn } from 'node:child_process';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { acquireIdentity, IdentityTaken } from '../../../firmware/store/identity-lock.ts';
import { StoreError } from '../../../firmware/store/store-error.ts';
import { normalize } from '../../support/messages.ts';
import { inOwnTime } from '../../support/own-time.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
let folders = 0;
const newFolder = () => join(scratch, `state-${folders++}`);

const children: ChildProcess[] = [];
afterEach(() => {
  for (const child of children.splice(0)) child.kill('SIGKILL');
});

async function holder(
  folder: string,
  id: string,
  platform: NodeJS.Platform = 'linux',
): Promise<ChildProcess> {
  const script = join(import.meta.dirname, 'hold-identity.ts');
  const child = spawn(process.execPath, [script, folder, id, platform]);
  children.push(child);
  await new Promise((resolve, reject) => {
    child.stdout.once('data', resolve);
    child.once('close', (code) => reject(new Error(`the holder ended with ${code}`)));
  });
  return child;
}

async function refusal(folder: string, id: string): Promise<IdentityTaken> {
  // At once: it waits for nothing.
  const error = await inOwnTime(0, () =>
    acquireIdentity(folder, id).then(
      () => new Error('nobody refused'),
      (reason: unknown) => reason,
    ),
  );
  expect(error).toBeInstanceOf(IdentityTaken);
  return error as IdentityTaken;
}

test('a second process fails immediately with an error that names the lock holder', async () => {
  const folder = newFolder();
  const first = await holder(folder, 'r1');
  const error = await refusal(folder, 'r1');
  expect(error).toMatchObject({ id: 'r1', folder, pid: first.pid });
  expect(normalize(error.message, { folder, pid: `${first.pid}` })).toMatchInlineSnapshot(
    `"r1 is already running: process <pid> is using the state in <folder>; stop it (kill <pid>, or kill -9 <pid> if it is frozen), or use a different ID or state directory"`,
  );
});

test('the lock stays held while its process is frozen', async () => {
  const folder = newFolder();
  const first = await holder(folder, 'r1');
  first.kill('SIGSTOP');
  expect((await refusal(folder, 'r1')).pid).toBe(first.pid);
});

test('the lock is released immediately after kill -9', async () => {
  const folder = newFolder();
  for (let round = 0; round < 3; round++) {
    const first = await holder(folder, 'r1');
    first.kill('SIGKILL');
    await new Promise((resolve) => first.once('close', resolve));
    const identity = await acquireIdentity(folder, 'r1');
    await identity.release();
  }
});

test('on macOS, the lock is exclusive, and is freed by kill -9 or by release', async () => {
  const folder = newFolder();
  const first = await holder(folder, 'r1', 'darwin');
  first.kill('SIGSTOP');
  await expect(acquireIdentity(folder, 'r1', 'darwin')).rejects.toThrow(IdentityTaken);
  first.kill('SIGKILL');
  await new Promise((resolve) => first.once('close', resolve));
  for (let round = 0; round < 2; round++) {
    const identity = await acquireIdentity(folder, 'r1', 'darwin');
    await expect(acquireIdentity(folder, 'r1', 'darwin')).rejects.toThrow(IdentityTaken);
    await identity.release();
  }
});

test('on Windows, the error explains where a member can run', async () => {
  await expect(
    acquireIdentity(newFolder(), 'r1', 'win32'),
  ).rejects.toThrowErrorMatchingInlineSnapshot(
    `[StoreError: robots and pads cannot run on Windows; use WSL (https://learn.microsoft.com/windows/wsl/install)]`,
  );
});

test('a released lock can be acquired again, and release is idempotent', async () => {
  const folder = newFolder();
  const first = await acquireIdentity(folder, 'r1');
  expect((await refusal(folder, 'r1')).pid).toBe(process.pid);
  await first.release();
  await first.release();
  const second = await acquireIdentity(folder, 'r1');
  await second.release();
});

test('the lock does not affect other IDs or folders', async () => {
  const folder = newFolder();
  const held = [
    await acquireIdentity(folder, 'r1'),
    await acquireIdentity(folder, 'r2'),
    await acquireIdentity(newFolder(), 'r1'),
  ];
  for (const identity of held) await identity.release();
});

test('a symlink to the folder does not bypass the lock', async () => {
  const folder = newFolder();
  mkdirSync(folder);
  const link = newFolder();
  symlinkSync(folder, link);
  const identity = await acquireIdentity(folder, 'r1');
  await refusal(link, 'r1');
  await identity.release();
});

test('the error omits a stale, invalid or missing PID', async () => {
  const folder = newFolder();
  const identity = await acquireIdentity(folder, 'r1');
  for (const left of ['4194304999', 'nonsense', '']) {
    writeFileSync(join(folder, 'r1.pid'), left);
    const error = await refusal(folder, 'r1');
    expect(error.pid).toBeNull();
    expect(normalize(error.message, { folder })).toMatchInlineSnapshot(
      `"r1 is already running: another process is using the state in <folder>; stop it, or use a different ID or state directory"`,
    );
  }
  rmSync(join(folder, 'r1.pid'));
  expect((await refusal(folder, 'r1')).pid).toBeNull();
  await identity.release();
});

test('a folder that cannot be created causes a store error', async () => {
  const file = join(scratch, 'a-file');
  writeFileSync(file, '');
  await expect(acquireIdentity(file, 'r1')).rejects.toBeInstanceOf(StoreError);
});

test('the lock does not keep its process alive', async () => {
  const folder = newFolder();
  const module = join(import.meta.dirname, '../../../firmware/store/identity-lock.ts');
  const code = `const { acquireIdentity } = await import(${JSON.stringify(module)});
    await acquireIdentity(${JSON.stringify(folder)}, 'r1');`;
  const child = spawn(process.execPath, ['--input-type=module', '-e', code]);
  children.push(child);
  expect(await new Promise((resolve) => child.once('close', resolve))).toBe(0);
});
