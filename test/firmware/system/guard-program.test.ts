/** The messages with which the guard refuses a program. Whole deployments are integration tests. */

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';

const GUARD = join(import.meta.dirname, '../../../firmware/system/guard');
const scratch = scratchFolder();

/** The program is already unpacked in `sent`, and pip fails. */
const SCRIPT = `
UNFINISHED=$PWD CURRENT=$PWD/current OPT=$PWD ROOT=$PWD
eval "$(sed -n '/^\\(plain\\|program_paths\\|in_folder\\)() {/,/^}/p' "$0/slots")"
. "$0/program.sh"
refuse_deployment() { echo "$*"; exit 1; }
unpack() { :; }
python3() { :; }
as_member() { :; }
run_installer() { echo 'no such package' >said; [ "$1" = python3 ]; }
"$1"`;

const listOf = (path: string) => `${'0'.repeat(64)}  ${path}\n`;

test.each<[what: string, step: string, files: Record<string, string>]>([
  ['a reserved name', 'take_program', { 'sent/program.list': listOf('swarm.key') }],
  ['a path outside the program', 'take_program', { 'sent/program.list': listOf('../a') }],
  ['an unlisted file', 'take_program', { 'sent/program.list': '', 'sent/a': '' }],
  [
    'the name of a configuration file',
    'take_program',
    { 'sent/program.list': listOf('login'), 'etc/program.list': '', 'etc/login': '' },
  ],
  [
    'a path below a configuration file',
    'take_program',
    {
      'sent/program.list': listOf('login/a'),
      'sent/login/a': '',
      'etc/program.list': '',
      'etc/login': '',
    },
  ],
  ['a corrupted file', 'complete_program', { 'etc/program.list': listOf('a'), 'etc/a': '' }],
  ['unknown requirements', 'install_requirements', { 'etc/program.requirements': 'needs.txt\n' }],
])('the guard refuses a program with %s', (_what, step, files) => {
  const cwd = mkdtempSync(join(scratch, 'deployment-'));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text);
  }
  const env = { PATH: process.env.PATH, LC_ALL: 'C' };
  const { status, stdout } = spawnSync('sh', ['-c', SCRIPT, GUARD, step], {
    cwd,
    env,
    encoding: 'utf8',
  });
  expect(status).toBe(1);
  expect(stdout.trim()).toMatchSnapshot();
});
