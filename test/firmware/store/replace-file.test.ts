import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  constants,
  lstatSync,
  openSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { writeAtomically } from '../../../firmware/store/replace-file.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

test('a file keeps its mode, and its neighbours are left alone', () => {
  const path = join(folder, 'report');
  writeFileSync(path, 'old', { mode: 0o600 });
  writeFileSync(`${path}.next`, 'mine');
  writeAtomically(path, 'new');
  expect([readFileSync(path, 'utf8'), lstatSync(path).mode & 0o777]).toEqual(['new', 0o600]);
  expect(readFileSync(`${path}.next`, 'utf8')).toBe('mine');
});

test('a replaced file keeps its mode under a strict umask', () => {
  const umask = process.umask(0o077);
  onTestFinished(() => void process.umask(umask));
  const path = join(folder, 'swarm.yaml');
  writeFileSync(path, 'old');
  chmodSync(path, 0o664);
  writeAtomically(path, 'new');
  expect([readFileSync(path, 'utf8'), lstatSync(path).mode & 0o777]).toEqual(['new', 0o664]);
});

test('writing to a symlink updates its target', () => {
  writeFileSync(join(folder, 'target'), 'old');
  symlinkSync('target', join(folder, 'link'));
  writeAtomically(join(folder, 'link'), 'new');
  expect(readFileSync(join(folder, 'target'), 'utf8')).toBe('new');
});

test('a named pipe is written to, not replaced', () => {
  const path = join(folder, 'pipe');
  execFileSync('mkfifo', [path]);
  const reader = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  onTestFinished(() => closeSync(reader));
  writeAtomically(path, 'new');
  expect([lstatSync(path).isFIFO(), readFileSync(reader, 'utf8')]).toEqual([true, 'new']);
});
