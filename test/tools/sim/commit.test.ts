import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { commitOf } from '../../../tools/sim/action.ts';
import { scratchFolder } from '../../support/scratch.ts';

const cwd = scratchFolder();
const env = { PATH: process.env.PATH, HOME: cwd, GIT_CONFIG_NOSYSTEM: '1' };
const author = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org'];
const git = (...args: string[]) =>
  execFileSync('git', [...author, ...args], { cwd, env, encoding: 'utf8', stdio: 'pipe' }).trim();

test('a tagged commit is identified by its hash, which every clone has', () => {
  git('init');
  git('commit', '--allow-empty', '-m', 'first');
  git('tag', '--annotate', '-m', 'release', 'v1.0.0');
  expect(commitOf(cwd)).toBe(git('rev-parse', '--short', 'HEAD'));
});
