/** The messages of `npmPackage`, with a shell script in place of npm. */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { npmPackage } from '../../../../tools/release/build/npm-package.ts';
import { normalize, rejectionOf } from '../../../support/messages.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const PIN = {
  name: '@farm/runtime',
  version: '1.0.0',
  license: 'MIT',
  integrity: 'sha512-pinned',
  files: { 'bin/node': '0' },
};
const ARCHIVE = 'farm-runtime-1.0.0.tgz';
const scratch = scratchFolder();
let home: string;

beforeEach(() => {
  home = mkdtempSync(join(scratch, 'home-'));
  vi.stubEnv('XDG_CACHE_HOME', home);
  vi.stubEnv('PATH', home);
});
afterEach(() => void vi.unstubAllEnvs());

const writeNpm = (script: string) =>
  writeFileSync(join(home, 'npm'), `#!/bin/sh\n${script}\n`, { mode: 0o755 });

/** The log lines, followed by the error. */
async function failure(): Promise<unknown> {
  const log: unknown[] = [];
  log.push(await rejectionOf(npmPackage(PIN, (line) => log.push(line))));
  return normalize(log, { home, hash: /sha512-[\w+/]+==/g });
}

test('an archive with another hash is refused, whether downloaded or supplied', async () => {
  writeNpm(`echo other >"$4/${ARCHIVE}"`);
  expect(await failure()).toMatchSnapshot();
  writeFileSync(join(home, 'roost/npm', ARCHIVE), 'other');
  expect(await failure()).toMatchSnapshot();
});

test("a failed download is reported with npm's error code", async () => {
  writeNpm('echo "npm error code E401" >&2; exit 1');
  expect(await failure()).toMatchSnapshot();
});

test('a missing npm is reported', async () => {
  expect(await failure()).toMatchSnapshot();
});

test('an unusable cache directory is reported', async () => {
  writeFileSync(join(home, 'file'), '');
  vi.stubEnv('XDG_CACHE_HOME', join(home, 'file'));
  expect(await failure()).toMatchSnapshot();
});
