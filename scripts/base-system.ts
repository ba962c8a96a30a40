/**
 * The PATH of the unit tests: Node.js and the programs that every Linux system has. A unit test that
 * needs anything else then fails on a developer's machine too, and not only on a fresh one.
 */

import { existsSync, mkdirSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';

const PROGRAMS = `
  awk base64 basename bash cat chmod chown cmp comm cp cut date dd df diff dirname du echo env expr false find
  flock getent git grep gzip head id install kill ln ls mkdir mkfifo mktemp mv nice npm od perl printf pwd readlink
  realpath rm rmdir script sed seq setsid sh sha256sum sleep sort stat stty sync tail tar tee test
  timeout touch tr true tty uname uniq wc xargs`;

/** Links those programs into `folder`, and returns the PATH. */
export function basePath(folder: string): string {
  mkdirSync(folder);
  const searched = (process.env.PATH ?? '').split(delimiter);
  for (const name of PROGRAMS.trim().split(/\s+/)) {
    const found = searched.map((each) => join(each, name)).find(existsSync);
    if (found !== undefined) symlinkSync(found, join(folder, name));
  }
  symlinkSync(process.execPath, join(folder, 'node'));
  return folder;
}
