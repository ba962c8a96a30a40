/**
 * The PATH of the unit tests: Node.js and the programs that every Linux system has. A unit test that
 * needs anything else then fails on a developer's machine too, and not only on a fresh one.
 */

import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import type { TestProject } from 'vitest/node';

const PROGRAMS = `
  awk base64 basename bash cat chmod chown cmp comm cp cut date dd df diff dirname du echo env expr false find
  flock getent git grep gzip head id install kill ln ls mkdir mkfifo mktemp mv nice npm od perl printf pwd readlink
  realpath rm rmdir script sed seq setsid sh sha256sum sleep sort stat stty sync tail tar tee test
  timeout touch tr true tty uname uniq wc xargs`;

/** The global setup of the project `unit`. Returns its teardown. */
export default function setup({ config }: TestProject): () => void {
  const folder = mkdtempSync(join(tmpdir(), 'roost-base-'));
  const searched = (process.env.PATH ?? '').split(delimiter);
  for (const name of PROGRAMS.trim().split(/\s+/)) {
    const found = searched.map((each) => join(each, name)).find(existsSync);
    if (found !== undefined) symlinkSync(found, join(folder, name));
  }
  symlinkSync(process.execPath, join(folder, 'node'));
  // A vitest that a test starts would store a token in the user's home.
  Object.assign(config.env, { PATH: folder, XDG_DATA_HOME: join(folder, 'data') });
  return () => rmSync(folder, { recursive: true, force: true });
}
