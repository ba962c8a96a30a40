/** The errors of `roost build` that need no build. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { diskFullText } from '../../../tools/build/action.ts';
import { roostHere } from '../../bin/roost-here.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();

test('--out refuses a file, and a path below a file', async () => {
  writeFileSync(join(cwd, 'file'), '');
  const outcome = await roostHere(['build', '--out', 'file'], { cwd });
  expect(outcome).toMatchObject({ code: 3, stdout: '' });
  expect(outcome.stderr).toMatchInlineSnapshot(`
    "roost: --out file: not a directory; specify a directory for the packages
    "
  `);
  const below = await roostHere(['build', '--out', 'file/below'], { cwd });
  expect(below).toEqual({ ...outcome, stderr: outcome.stderr.replace('file', 'file/below') });
});

test('--arch refuses an unknown architecture, and lists the known ones', async () => {
  const { code, stderr } = await roostHere(['build', '--arch', 'riscv64'], { cwd });
  expect([code, stderr]).toEqual([2, expect.stringContaining('arm64, amd64')]);
});

test('a full disk is reported with the file and its size', () => {
  expect(diskFullText('out/roost.deb', 30_000_000)).toMatchInlineSnapshot(
    `"out/roost.deb: not enough disk space for this file (30.0 MB); free some space, or choose another directory with --out"`,
  );
});
