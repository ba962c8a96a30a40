/** `roost init` and then `roost test`, from the installed package, as docs/start/test.md describes them. */

import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { run } from '../../bin/run-roost.ts';
import { makeProject } from '../../sim/testing/project.ts';
import { installPackage } from '../../support/installed-package.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
let roost: string;
beforeAll(async () => {
  roost = await installPackage(join(scratch, 'installed'));
}, 600_000);

test.each(['typescript', 'johnny-five', 'program', 'rover', 'python rover', 'readme'] as const)(
  'the program %s passes without an edit',
  async (name) => {
    const project = await makeProject(scratch, name, '', roost);
    const { code, stdout } = await project.run('test --report run.html');
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^\d passed, 0 failed/)]);
    expect(readFileSync(join(project.cwd, 'run.html'), 'utf8')).toContain('>Passed<');
  },
  1_200_000,
);

test.each(['typescript', 'johnny-five'] as const)('npm test runs the test of %s', async (name) => {
  const { cwd } = await makeProject(scratch, name, '', roost);
  const { code, stdout } = await run('npm', ['test'], { cwd });
  expect([code, stdout]).toEqual([0, expect.stringContaining('pass 1')]);
});

test('an exception in Python fails with its line', async () => {
  const project = await makeProject(scratch, 'program', '', roost);
  const line = project.edit('motors.py', 'hardware.drive_to(pad)', 'hardware.drvie_to(pad)');
  const { code, stdout } = await project.run('test --seeds 1');
  expect([code, stdout]).toEqual([
    6,
    expect.stringContaining(`dock() failed at motors.py:${line}: AttributeError`),
  ]);
});

test('a Python program whose hardware is not replaced is never told to move', async () => {
  const project = await makeProject(scratch, 'program', '', roost);
  rmSync(join(project.cwd, 'hardware_floor.py'));
  project.edit(
    'hardware.py',
    '    global direction, load',
    '    global direction, load\n    if new_load == ACTIVE: open("moved", "w")',
  );
  const { code, stdout } = await project.run('test --seeds 1');
  expect([code, existsSync(join(project.cwd, 'moved')), stdout]).toEqual([
    6,
    false,
    expect.stringContaining('hardware module'),
  ]);
});
