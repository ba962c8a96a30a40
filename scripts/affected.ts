/** Finds the test files that a change can affect, for `npm test -- --changed`. */

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';

export const ROOT: string = join(import.meta.dirname, '..');

/** A relative path in quotes: an import, or a file that the module reads or starts. */
const RELATIVE_PATH = /'(\.\.?\/[^'\n]+)'/g;
/** The launcher is a shell script, which the scan cannot follow. */
const LAUNCHERS: Readonly<Record<string, readonly string[]>> = { 'bin/roost': ['bin/main.ts'] };
const AFFECTS_ALL = /^(package(-lock)?\.json|vitest\.config\.ts|test\/support\/setup\.ts)$/;
/** Tests that read every file of a kind. */
const READERS: readonly (readonly [changed: RegExp, tests: RegExp])[] = [
  [/\.md$/, /^test\/(integration\/)?docs\//],
  [/\.tsx?$/, /^test\/[^/]+$/],
];

/** The files that differ from the commit `base`, including new and deleted ones. */
export function changedFiles(root: string, base: string): string[] {
  const git = (...args: string[]): string[] =>
    execFileSync('git', args, { cwd: root, encoding: 'utf8', stdio: 'pipe' })
      .split('\0')
      .slice(0, -1);
  return [
    ...git('diff', '-z', '--name-only', '--no-renames', '--end-of-options', base, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
}

/** The text of a file in the checkout, or '' if there is none. */
export function readSource(path: string): string {
  return existsSync(join(ROOT, path)) ? readFileSync(join(ROOT, path), 'utf8') : '';
}

/** All paths are relative to the checkout. `read` is like `readSource`. */
export function affectedTests(
  changed: readonly string[],
  tests: readonly string[],
  read: (path: string) => string,
): string[] {
  if (changed.some((path) => AFFECTS_ALL.test(path))) return [...tests];
  const users = new Set(testsUsing(changed, tests, read));
  return tests.filter((test) => users.has(test) || changed.some((path) => covers(test, path)));
}

/** The tests that import, read or start one of `files`, directly or through other modules. */
export function testsUsing(
  files: readonly string[],
  tests: readonly string[],
  read: (path: string) => string,
): string[] {
  const users = usersByFile(tests, read);
  // A set's iterator also visits the entries that are added meanwhile.
  const reached = new Set(files);
  for (const path of reached) for (const user of users.get(path) ?? []) reached.add(user);
  return tests.filter((test) => reached.has(test));
}

function usersByFile(
  tests: readonly string[],
  read: (path: string) => string,
): Map<string, string[]> {
  const users = new Map<string, string[]>(tests.map((test) => [test, []]));
  for (const user of users.keys()) {
    const named = /\.(tsx?|js)$/.test(user) ? [...read(user).matchAll(RELATIVE_PATH)] : [];
    const paths = named.map(([, path]) => posix.join(posix.dirname(user), path!));
    for (const path of LAUNCHERS[user] ?? paths) {
      if (!users.has(path)) users.set(path, []);
      users.get(path)!.push(user);
    }
  }
  return users;
}

/** Shell scripts, snapshots and other data belong to the tests that mirror their directory. */
function covers(test: string, changed: string): boolean {
  if (READERS.some(([files, tests]) => files.test(changed) && tests.test(test))) return true;
  if (/\.(tsx?|md)$/.test(changed)) return false;
  const [testFolder, changedFolder] = [test, changed].map((path) =>
    posix.dirname(path).replace(/^test\/((integration|system|nightly)\/)?/, ''),
  );
  return `${changedFolder}/`.startsWith(`${testFolder}/`);
}
