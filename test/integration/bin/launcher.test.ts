/** bin/roost and bin/roost.js start the real program. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { LAUNCHER, roost, run } from '../../bin/run-roost.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

test('the launcher runs from any folder, and through a chain of links', async () => {
  mkdirSync(join(folder, 'a folder'));
  symlinkSync(LAUNCHER, join(folder, 'a folder/one'));
  symlinkSync('a folder/one', join(folder, 'two'));
  const outcome = await roost(['--version'], { cwd: '/', command: join(folder, 'two') });
  expect(outcome).toEqual({
    code: 0,
    stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/),
    stderr: '',
  });
  expect(await run('./two', ['--version'], { cwd: folder })).toEqual(outcome);
  expect(await run('sh', ['one', '--version'], { cwd: join(folder, 'a folder') })).toEqual(outcome);
});

test('the launcher uses the pinned runtime, whichever node the PATH has', async () => {
  const { code, stdout } = await roost(['doctor'], {
    command: LAUNCHER,
    cwd: folder,
    env: { PATH: '/usr/bin:/bin' },
  });
  expect([code, stdout]).toEqual([0, expect.stringMatching(/^ok +node +26\./)]);
});

test('a start fills the compile cache', async () => {
  const env = { NODE_COMPILE_CACHE: undefined, TMPDIR: join(folder, 'compiled') };
  mkdirSync(env.TMPDIR);
  const { code } = await roost(['--version'], { command: LAUNCHER, env });
  const files = readdirSync(env.TMPDIR, { recursive: true });
  // Far more than the few modules that load the others.
  expect([code, files.length > 50]).toEqual([0, true]);
});

test("npm's launcher also starts the program", async () => {
  const { stdout, stderr } = await run(process.execPath, [`${LAUNCHER}.js`, '--version']);
  expect([stdout, stderr]).toEqual([expect.stringMatching(/^\d+\.\d+\.\d+\n$/), '']);
});

test('a closed pipe on stdout is not an error', () => {
  const script = '{ "$0" schema; echo "exit $?" >&2; } | true';
  const { stderr } = spawnSync('sh', ['-c', script, LAUNCHER], { encoding: 'utf8' });
  expect(stderr).toBe('exit 0\n');
});

test('the commands that init prints run as printed', async () => {
  const cwd = mkdtempSync(join(folder, 'init-'));
  const { stdout } = await run(LAUNCHER, ['init', "it's new"], { cwd });
  const lines = stdout.split('\n').filter((line) => line.includes(' check '));
  const { code, stdout: checked } = await run('sh', ['-c', lines[0]!], { cwd });
  expect([code, checked]).toEqual([0, expect.stringContaining("it's new/swarm.yaml")]);
});

test('a launcher in the PATH is named without its path', async () => {
  const cwd = mkdtempSync(join(folder, 'init-'));
  const bin = join(cwd, 'bin');
  mkdirSync(bin);
  symlinkSync(LAUNCHER, join(bin, 'roost'));
  const env = { PATH: `${bin}:/usr/bin:/bin` };
  const { stdout } = await run('sh', ['-c', 'roost init'], { cwd, env });
  expect(stdout).toContain('\n  roost check\n');
});
