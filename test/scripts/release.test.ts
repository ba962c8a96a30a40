/** The release script, in a temporary repository whose slow steps are stubs. */

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { version } from '../../firmware/platform/manifest.ts';
import { scratchFolder } from '../support/scratch.ts';

const ROOT = join(import.meta.dirname, '../..');
const scratch = scratchFolder();
const env = {
  ...{ PATH: process.env.PATH, HOME: scratch, GIT_CONFIG_NOSYSTEM: '1' },
  ...{ GIT_AUTHOR_NAME: 'Test', GIT_AUTHOR_EMAIL: 'test@example.org' },
  ...{ GIT_COMMITTER_NAME: 'Test', GIT_COMMITTER_EMAIL: 'test@example.org' },
};
const json = (value: object) => `${JSON.stringify(value, null, 2)}\n`;
const lockOf = (own: string) =>
  json({
    version: own,
    packages: { '': { version: own }, 'node_modules/a': { version: '1.4.0' } },
  });
const changelogOf = (newest: string, older = '1.3.0') =>
  `# Changelog\n\n${newest}\n## ${older} (2026-01-01)\n\n- Old.\n`;
const FILES = {
  '.gitignore': '*.key\n',
  '.ci/run': '#!/bin/sh\n',
  '.ci/full': '#!/bin/sh\n',
  'package.json': json({ version: '1.4.0', type: 'module' }),
  'package-lock.json': lockOf('1.4.0'),
  'CHANGELOG.md': changelogOf('## 1.4.0 (unreleased)\n\n- New.\n'),
  'scripts/promised/list.txt': 'old\n',
  'scripts/promised.ts': `import { appendFileSync } from 'node:fs';
    if (process.argv[2] === '--write') appendFileSync('scripts/promised/list.txt', 'new\\n');`,
  'scripts/test.ts': '',
  'test/released/make.ts': `import { cpSync } from 'node:fs';
    const [checkout, name] = process.argv.slice(2);
    cpSync(checkout + '/scripts/promised/list.txt', 'test/released/' + name + '/swarm.key');`,
};

let cwd = '';
const git = (...args: string[]) =>
  execFileSync('git', args, { cwd, env, encoding: 'utf8', stdio: 'pipe' });
const snapshot = () => git('show-ref') + git('status', '--porcelain', '--ignored');
const undated = (text: string) => text.replaceAll(/(?<=1\.4\.0 \()\d{4}-\d\d-\d\d/g, 'DATE');

function commit(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, path)), { recursive: true });
    writeFileSync(join(cwd, path), text, { mode: 0o755 });
  }
  git('add', '.');
  git('commit', '-m', 'change');
}

function release(...args: string[]) {
  const command = [join(ROOT, 'scripts/release.ts'), ...args];
  return spawnSync(process.execPath, command, { cwd, env, encoding: 'utf8' });
}

beforeEach(() => {
  cwd = mkdtempSync(join(scratch, 'repository-'));
  git('init', '--initial-branch=main');
  commit(FILES);
});

test('a release tags the baseline and the dated changelog, then starts the next version', () => {
  expect(release()).toMatchObject({ status: 0, stderr: '' });
  expect(git('log', '--format=%s')).toBe('release: start 1.5.0\nrelease: 1.4.0\nchange\n');
  expect(git('rev-parse', 'v1.4.0^{commit}')).toBe(git('rev-parse', 'HEAD^'));
  expect(git('status', '--porcelain', '--ignored')).toBe('');

  const dated = '## 1.4.0 (DATE)\n\n- New.\n';
  expect(git('show', 'v1.4.0:package.json')).toBe(FILES['package.json']);
  expect(git('show', 'v1.4.0:scripts/promised/list.txt')).toBe('old\nnew\n');
  expect(git('show', 'v1.4.0:test/released/1.4.0/swarm.key')).toBe('old\nnew\n');
  expect(undated(git('show', 'v1.4.0:CHANGELOG.md'))).toBe(changelogOf(dated));

  expect(git('show', 'HEAD:package.json')).toBe(json({ version: '1.5.0', type: 'module' }));
  expect(git('show', 'HEAD:package-lock.json')).toBe(lockOf('1.5.0'));
  expect(undated(git('show', 'HEAD:CHANGELOG.md'))).toBe(
    changelogOf(`## 1.5.0 (unreleased)\n\n${dated}`),
  );
});

test('a dry run prints the steps and changes nothing', () => {
  const before = snapshot();
  const { status, stdout } = release('--dry-run', '--next', '2.0.0');
  expect(status).toBe(0);
  expect(undated(stdout)).toMatchInlineSnapshot(`
    "1. run the gate: .ci/run
    2. run every other test: .ci/full
    3. update the list of public names: node scripts/promised.ts --write
    4. record the baseline: node test/released/make.ts . 1.4.0
    5. test the baselines: node scripts/test.ts test/released
    6. date the changelog: ## 1.4.0 (DATE)
    7. commit and tag v1.4.0
    8. move main to 2.0.0 and commit
    Dry run: nothing was changed.
    "
  `);
  expect(snapshot()).toBe(before);
});

test.each<[what: string, prepare: () => unknown, args?: string[]]>([
  ['an untracked file', () => writeFileSync(join(cwd, 'notes'), '')],
  ['another branch', () => git('switch', '-c', 'topic')],
  ['a prerelease', () => commit({ 'package.json': json({ version: '1.4.0-rc.1' }) })],
  ['a stale lock file', () => commit({ 'package-lock.json': lockOf('1.3.0') })],
  ['a missing section', () => commit({ 'CHANGELOG.md': changelogOf('## Unreleased\n\n- New.\n') })],
  ['an empty section', () => commit({ 'CHANGELOG.md': changelogOf('## 1.4.0 (unreleased)\n') })],
  [
    'a version below the last release',
    () => commit({ 'CHANGELOG.md': changelogOf('## 1.4.0 (unreleased)\n\n- New.\n', '1.10.0') }),
  ],
  ['an existing tag', () => git('tag', 'v1.4.0')],
  ['an existing baseline', () => commit({ 'test/released/1.4.0/frames.txt': '' })],
  ['a next version that is not newer', () => {}, ['--next', '1.4.0']],
  ['a next version that is invalid', () => {}, ['--next', 'soon']],
])('%s is refused before anything changes', (_what, prepare, args = []) => {
  prepare();
  const before = snapshot();
  const { status, stdout, stderr } = release(...args);
  expect({ status, stdout }).toEqual({ status: 1, stdout: '' });
  expect(stderr).toMatchSnapshot();
  expect(snapshot()).toBe(before);
});

test('a mistyped option does not start a release', () => {
  const before = snapshot();
  expect(release('--dryrun').status).toBe(2);
  expect(snapshot()).toBe(before);
});

test.each(['.ci/run', '.ci/full'])('a failure of %s prevents the release', (script) => {
  commit({ [script]: '#!/bin/sh\nexit 1\n' });
  const before = snapshot();
  expect(release()).toMatchObject({ status: 1, stderr: expect.stringContaining(script) });
  expect(snapshot()).toBe(before);
});

test('a failed step stops the release, and the printed command undoes it', () => {
  commit({ 'scripts/test.ts': 'process.exit(1);' });
  const before = snapshot();
  const { status, stderr } = release();
  expect(status).toBe(1);
  expect(stderr).toContain('scripts/test.ts');
  expect(git('tag')).toBe('');
  expect(snapshot()).not.toBe(before);
  execFileSync('sh', ['-c', /git reset .*/.exec(stderr)![0]], { cwd, env });
  expect(snapshot()).toBe(before);
});

test('the lock file and the changelog of this checkout are at its version', () => {
  const read = (path: string) => readFileSync(join(ROOT, path), 'utf8');
  const lock = JSON.parse(read('package-lock.json'));
  const newest = /^## (\S+)/m.exec(read('CHANGELOG.md'))![1];
  expect([lock.version, lock.packages[''].version, newest]).toEqual([version, version, version]);
});
