import { execFileSync } from 'node:child_process';
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { affectedTests, changedFiles } from '../../scripts/affected.ts';
import { scratchFolder } from '../support/scratch.ts';

const scratch = scratchFolder();

const FILES: Readonly<Record<string, string>> = {
  'src/a.ts': "import './b.ts';",
  'src/b.ts': "import './a.ts';",
  'bin/main.ts': "await import('../tools/c.ts');",
  'test/src/a.test.ts': "import '../../src/a.ts';",
  'test/bin/c.test.ts': "spawn(join(import.meta.dirname, '../../bin/roost'));",
  'test/system/firmware/guard.test.ts': '',
  'test/docs/links.test.ts': '',
  'test/architecture.test.ts': '',
};
const TESTS = Object.keys(FILES).filter((path) => path.endsWith('.test.ts'));

test.each([
  ['src/b.ts', ['test/src/a.test.ts', 'test/architecture.test.ts']],
  ['tools/c.ts', ['test/bin/c.test.ts', 'test/architecture.test.ts']],
  ['test/docs/links.test.ts', ['test/docs/links.test.ts', 'test/architecture.test.ts']],
  ['firmware/guard/slots', ['test/system/firmware/guard.test.ts']],
  ['test/src/__snapshots__/a.test.ts.snap', ['test/src/a.test.ts']],
  ['README.md', ['test/docs/links.test.ts']],
  ['package.json', TESTS],
  ['LICENSE', []],
])('a change to %s affects %j', (changed, affected) => {
  expect(affectedTests([changed], TESTS, (path) => FILES[path] ?? '')).toEqual(affected);
});

test('edited, deleted and new files count as changed since a commit', () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.org', ...args], {
      cwd: scratch,
      env: { PATH: process.env.PATH },
      stdio: 'pipe',
    });
  const write = (name: string, text: string) => writeFileSync(join(scratch, name), text);
  for (const name of ['edited', 'deleted', 'kept']) write(name, name);
  git('init');
  git('add', '.');
  git('commit', '-m', 'first');
  write('edited', 'other');
  git('commit', '-am', 'second');
  rmSync(join(scratch, 'deleted'));
  write('née', '');
  expect(changedFiles(scratch, 'HEAD')).toEqual(['deleted', 'née']);
  expect(changedFiles(scratch, 'HEAD~')).toEqual(['deleted', 'edited', 'née']);
});
