/** A restored backup has usually lost the modes of all its secrets, so one command must fix them all. */

import { existsSync, readdirSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { quoted } from '../platform/shell-word.ts';
import { shownPath } from './shown-path.ts';
import { MAX_SECRET_BYTES } from './text/read-file.ts';

const SECRET_NAME = /\.(key|master|password|passwd|tokens)$|^notify\.url$/;
/** Where Roost and its manual put secrets, relative to the swarm file. */
const FOLDERS = ['.', 'keys', 'broker', 'broker/passwords'];

export function isExposed(mode: number): boolean {
  // Windows uses access control lists, and reports the same mode for all files.
  return (mode & 0o077) !== 0 && process.platform !== 'win32';
}

/** The command that protects `path`, and the other secrets in its swarm's folder. */
export function chmodCommand(path: string): string {
  const root = ['.', '..', '../..']
    .map((up) => resolve(dirname(path), up))
    .find((folder) =>
      ['swarm.yaml', 'swarm.schema.json'].some((name) => existsSync(join(folder, name))),
    );
  const others =
    root === undefined ? [] : FOLDERS.flatMap((folder) => exposedIn(join(root, folder)));
  const words = [path, ...others].map((one) => quoted(shownPath(one)));
  return `chmod 600 ${[...new Set(words)].join(' ')}`;
}

function exposedIn(folder: string): string[] {
  try {
    return readdirSync(folder)
      .filter((name) => SECRET_NAME.test(name))
      .map((name) => join(folder, name))
      .filter((path) => {
        const stats = statSync(path, { throwIfNoEntry: false });
        return stats?.isFile() && stats.size <= MAX_SECRET_BYTES && isExposed(stats.mode);
      });
  } catch {
    // Most swarms lack some of these folders.
    return [];
  }
}
