/** Explains why a path in a program's settings or requirements names no file that can be deployed. */

import { posix } from 'node:path';
import { linkHint } from '../../../firmware/config/index.ts';

/** `what` completes "this entry ...". */
type Mistake = readonly [what: string, hint: string];

const WILDCARD = /[*?]|\[.+\]|\{.+,.*\}/;

/** For an absolute path, or one that leaves `folder`, the swarm file's directory. */
export function outsideMistake(written: string, folder: string): Mistake {
  const path = posix.relative(folder, posix.resolve(folder, written));
  return [
    "must be a relative path inside the swarm file's directory",
    /^\.\.(\/|$)/.test(path) ? linkHint(written) : `use ./${path}`,
  ];
}

/** `isDirectoryAllowed` is false where a setting or a line takes only a file. */
export function missingMistake(written: string, isDirectoryAllowed: boolean): Mistake {
  if (/^[a-z]:[\\/]/i.test(written))
    return ['is an absolute Windows path', 'use a path relative to the swarm file, with slashes'];
  if (written.includes('\\'))
    return ['contains a backslash, which does not separate directories', 'replace each \\ with /'];
  if (/\p{Cc}/u.test(written))
    return [
      'contains a control character, which a backslash creates inside double quotes',
      'replace each \\ with /',
    ];
  const parts = written.split('/');
  const at = parts.findIndex((part) => WILDCARD.test(part));
  if (at < 0) return ['does not exist', 'create it, or correct the path'];
  const directory = parts.slice(0, at).join('/') || '.';
  return [
    'contains a wildcard, which is not expanded',
    isDirectoryAllowed
      ? `use ${directory} to deploy the whole directory, or list each file`
      : 'name each file',
  ];
}
