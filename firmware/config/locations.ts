/**
 * Where the relative paths of a swarm file lead.
 *
 * They are relative to the file's folder. A swarm file that is a symbolic link has two folders:
 * release 0.1.0 used the link's and 0.2.0 the target's. Setups of both must keep working, so each
 * path leads to the folder in which its file exists.
 */

import { lstatSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { shownPath } from '../platform/command-line.ts';
import { attempt } from '../platform/errors.ts';
import { DEFAULT_STATE } from '../settings/defaults.ts';
import { valueAt } from '../settings/path.ts';
import { readState } from './stored-numbering.ts';

export interface Locations {
  /** The swarm file, in the folder that its setup uses. */
  readonly file: string;
  /** The folder of the file's content. Programs and sockets have always been relative to it. */
  readonly folder: string;
  /** The absolute path of the state folder. */
  readonly state: string;
  /** The folder that the path of an input file or a device is relative to. It may contain `%id`. */
  folderOf(path: string): string;
  /**
   * Warnings about files that exist in both folders. Complete once all paths have been looked up.
   */
  readonly warnings: readonly string[];
}

interface LocationOptions {
  /** The member whose state selects the folder. Without it, any member's state does. */
  readonly member?: string | undefined;
  readonly env: NodeJS.ProcessEnv;
}

/** `value` is the content of the swarm file at `file`, which need not be valid. */
export function locationsOf(file: string, value: unknown, options: LocationOptions): Locations {
  const target = targetOf(file);
  const [own, other] = [dirname(target), dirname(file)];
  if (target === file || realpathSync(own) === realpathSync(other))
    return locationsIn(target, value, options.env);

  const warnings = new Set<string>();
  const text = (...path: string[]): string => String(valueAt(value, path) ?? '');
  const state = text('state') || DEFAULT_STATE;
  const byState =
    options.env.ROOST_STATE || isAbsolute(state)
      ? null
      : folderWithState([own, other], state, { ...options, zone: text('zone') }, warnings);
  const having = (path: string): string[] =>
    path === '' || isAbsolute(path) ? [] : [own, other].filter((each) => matches(each, path) > 0);
  const home = byState ?? having(text('key', 'file'))[0] ?? own;
  const folderOf = (path: string): string => {
    const mine = path.replaceAll('%id', options.member ?? '%id');
    const found = having(mine).length > 0 ? having(mine) : having(path);
    if (found.length < 2) return found[0] ?? home;
    const [used, unused] = [home, home === own ? other : own].map((each) => resolve(each, mine));
    if (differ(used!, unused!))
      warnings.add(
        `the swarm file is a symbolic link, and ${shownPath(used!)} and ${shownPath(unused!)} ` +
          'both exist with different contents; Roost uses the first, so remove whichever is out of date',
      );
    return home;
  };
  return {
    ...locationsIn(home === own ? target : file, value, options.env),
    folder: resolve(own),
    folderOf,
    get warnings() {
      return [...warnings];
    },
  };
}

/** Everything is relative to the folder of `file`, which need not exist. */
export function locationsIn(file: string, value: unknown, env: NodeJS.ProcessEnv): Locations {
  const folder = dirname(file);
  // A path in the environment was typed in a shell, so it is relative to the working folder.
  const state = env.ROOST_STATE
    ? resolve(env.ROOST_STATE)
    : resolve(folder, String(valueAt(value, ['state']) ?? DEFAULT_STATE));
  return {
    file: resolve(file),
    folder: resolve(folder),
    state,
    warnings: [],
    folderOf: () => folder,
  };
}

/** Some links have no real path, for instance /dev/stdin, a link to a pipe. */
function targetOf(path: string): string {
  return attempt(() => (lstatSync(path).isSymbolicLink() ? realpathSync(path) : path)) ?? path;
}

/** How many files `path` names below `folder`, with any id in place of `%id`. */
export function matches(folder: string, path: string): number {
  const whole = resolve(folder, path);
  const at = whole.indexOf('%id');
  if (at < 0) return modifiedMs(whole) === null ? 0 : 1;
  const pattern = basename(whole.slice(0, `${whole}/`.indexOf('/', at)));
  const [before, after] = [pattern.slice(0, pattern.indexOf('%id')), pattern.split('%id').at(-1)!];
  return namesIn(dirname(`${whole.slice(0, at)}x`))
    .filter((name) => name.startsWith(before) && name.endsWith(after))
    .map((name) => name.slice(before.length, name.length - after.length))
    .filter((id) => id !== '' && modifiedMs(whole.replaceAll('%id', id)) !== null).length;
}

/** The code that opens a file reports its errors. */
function differ(a: string, b: string): boolean {
  // Reading a serial port would block.
  const areFiles = [a, b].every((path) => attempt(() => statSync(path).isFile()));
  return areFiles && attempt(() => readFileSync(a).equals(readFileSync(b))) === false;
}

interface Saved {
  readonly folder: string;
  readonly path: string;
  readonly modifiedMs: number;
}

/** The one of the two folders whose state was used last; null when neither has any. */
function folderWithState(
  folders: readonly [string, string],
  state: string,
  { member, zone }: { readonly member?: string | undefined; readonly zone: string },
  warnings: Set<string>,
): string | null {
  const saved = (isWanted: (name: string) => boolean): Saved[] =>
    folders.flatMap((folder) => {
      // A visitor keeps its state in a subfolder for each zone.
      const files = [resolve(folder, state), resolve(folder, state, zone)]
        .flatMap((each) =>
          namesIn(each)
            .filter(isWanted)
            .map((name) => join(each, name)),
        )
        .map((path) => ({ folder, path, modifiedMs: modifiedMs(path) ?? 0 }));
      return files.sort((a, b) => b.modifiedMs - a.modifiedMs).slice(0, 1);
    });
  const own = saved((name) => name === `${member}.state`);
  const [a, b] = own.length > 0 ? own : saved((name) => /\.(state|places|sqlite)$/.test(name));
  if (a === undefined || b === undefined) return a?.folder ?? null;
  const [first, second] = folders.map((folder) => realpathSync(resolve(folder, state)));
  if (first === second) return a.folder;
  const [newer, older] = isNewer(b, a) ? [b, a] : [a, b];
  warnings.add(
    `the swarm file is a symbolic link, and two state directories exist: using ${shownPath(newer.path)}, ` +
      `which is newer than ${shownPath(older.path)}; remove the older one, or set state to an absolute path`,
  );
  return newer.folder;
}

/** Copies of one state are ordered by their number of starts, which copying and wrong clocks keep. */
function isNewer(a: Saved, b: Saved): boolean {
  const [one, other] = [a, b].map(({ path }) => (path.endsWith('.state') ? readState(path) : null));
  const areCopies = one && one.disk === other?.disk && one.boot !== other.boot;
  return areCopies ? one.boot > other.boot : a.modifiedMs > b.modifiedMs;
}

export function namesIn(folder: string): string[] {
  return attempt(() => readdirSync(folder)) ?? [];
}

function modifiedMs(path: string): number | null {
  return attempt(() => statSync(path).mtimeMs);
}
