/**
 * Reads a program's files from the swarm file's folder, and keeps everything else out.
 *
 * A private file that the program names or imports is an error, because the program would not run
 * without it. A private file that merely lies in a listed folder is left out. Links are followed,
 * and the board receives plain files.
 */

import { existsSync, readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import { dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import {
  configError,
  isWired,
  type SwarmConfig,
  shownPath,
} from '../../../firmware/config/index.ts';
import { formatBytes } from '../../../src/runtime/format.ts';
import { PrivateFiles, realPath } from './private-files.ts';

export interface ProgramFile {
  /** Relative to the swarm file's folder, and to `etc/` on the board. */
  readonly path: string;
  readonly content: Buffer;
  readonly isExecutable: boolean;
}

/** Names in `etc/` that belong to Roost. The guard has the same rule (program.sh). */
const RESERVED =
  /^(swarm\.yaml[^/]*|member\.env|program\.(list|requirements)|roost-(access\.[^/]*|run\.sh)|node_modules\/roost)(\/|$)/;
/** `sha256sum` escapes these characters, so the list of files cannot hold them. */
const UNLISTABLE = /[\\\p{Cc}]/u;
/** Left out of a folder unless `files` names them. An archive may be a backup that holds keys. */
const CLUTTER =
  /^\.|^(__pycache__|node_modules|swarm\.schema\.json)$|~$|\.(pyc|swp|zip|tar|tgz|gz|xz|bz2|zst|7z|deb|img)$/;
/** Files that mark a virtual environment and a flashed SD card. */
const FOREIGN_FOLDER_MARKS = ['pyvenv.cfg', 'cmdline.txt'];
/** The files are held in memory, and a board keeps up to three copies. */
const MAX_BYTES = 256_000_000;

export class Collector {
  readonly files = new Map<string, ProgramFile>();
  readonly warnings = new Set<string>();
  private readonly folder: string;
  private readonly id: string;
  private readonly privateFiles: PrivateFiles;
  /** Files that reach the board as part of the configuration. */
  private readonly configuration: ReadonlySet<string>;
  private bytes = 0;

  constructor(zones: readonly SwarmConfig[], id: string, env: NodeJS.ProcessEnv) {
    this.folder = dirname(zones[0]!.file);
    this.id = id;
    this.privateFiles = new PrivateFiles(zones, env);
    this.configuration = new Set(
      zones.flatMap(({ file, broker, boards }) => [
        file,
        ...(broker.caFile === null ? [] : [broker.caFile]),
        ...[...boards.values()].filter(isWired).map((board) => board.file),
      ]),
    );
  }

  /** The normalized form of a relative path, or null if it leaves the swarm file's folder. */
  inside(written: string): string | null {
    if (isAbsolute(written)) return null;
    const path = relative(this.folder, resolve(this.folder, written)).split(sep).join('/');
    return path === '..' || path.startsWith('../') ? null : path || '.';
  }

  /** Follows links. Null if nothing is there. */
  stat(path: string): Stats | null {
    try {
      return statSync(resolve(this.folder, path));
    } catch {
      return null;
    }
  }

  /**
   * Adds a file or folder that the program needs, and returns its normalized path. `role` completes
   * "this is ...". Throws ConfigError.
   */
  require(written: string, role: string, isClutter: (name: string) => boolean = isUsualClutter) {
    const refuse = (what: string, hint: string): never => {
      const where = shownPath(resolve(this.folder, written)) || '.';
      throw configError(where, `${role} of ${this.id} ${what}`, hint);
    };
    const path =
      this.inside(written) ??
      refuse(
        "must be a relative path inside the swarm file's directory",
        'move it there, or create a link to it there',
      );
    const stats = this.stat(path) ?? refuse('does not exist', 'create it, or correct the path');
    if (this.isConfiguration(path)) return path;
    if (RESERVED.test(path)) refuse('has a name that is reserved on the board', 'rename it');
    if (this.isInVirtualEnvironment(path))
      refuse(
        'belongs to a virtual environment, which works only on this machine',
        'use python3 as the command, and list the packages with requirements: ./requirements.txt',
      );
    const reason = this.add(path, stats, isClutter, []);
    if (reason !== null)
      refuse(`${reason}, so it cannot be deployed`, 'remove it from the program');
    return path;
  }

  /** Adds a file if it exists and may be deployed. Returns its normalized path, or null. */
  offer(written: string): string | null {
    const path = this.inside(written);
    const stats = path === null ? null : this.stat(path);
    if (path === null || !stats?.isFile()) return null;
    this.addOrSkip(path, stats, isUsualClutter, []);
    return this.files.has(path) ? path : null;
  }

  private isConfiguration(path: string): boolean {
    return this.configuration.has(join(this.folder, path));
  }

  private isInVirtualEnvironment(path: string): boolean {
    if (path === '.') return false;
    return this.stat(`${path}/pyvenv.cfg`) !== null || this.isInVirtualEnvironment(dirname(path));
  }

  private addOrSkip(...args: Parameters<Collector['add']>): void {
    const [path] = args;
    const absolute = join(this.folder, path);
    if (RESERVED.test(path) || this.isConfiguration(path)) return;
    // Keys and state are expected next to the swarm file, and need no warning.
    if (this.privateFiles.byLocation(absolute, path) !== null) return;
    const reason = this.add(...args);
    if (reason !== null)
      this.warnings.add(`${shownPath(absolute)} ${reason}, so it is not deployed`);
  }

  /** Returns why `path` was not added, or null. `parents` are the real folders above it. */
  private add(
    path: string,
    stats: Stats,
    isClutter: (name: string) => boolean,
    parents: readonly string[],
  ): string | null {
    if (this.files.has(path)) return null;
    const absolute = join(this.folder, path);
    const located = path === '.' ? null : this.privateFiles.byLocation(absolute, path);
    if (located !== null) return `is ${located}`;
    if (UNLISTABLE.test(path)) return 'has a backslash or a control character in its name';
    if (stats.isDirectory()) return this.addFolder(path, isClutter, parents);
    if (!stats.isFile()) return 'is not a regular file';
    if (this.bytes + stats.size > MAX_BYTES)
      throw configError(
        shownPath(absolute),
        `with this file, the program of ${this.id} exceeds ${formatBytes(MAX_BYTES)}`,
        'list fewer files, and copy large data to the board separately',
      );
    const content = this.read(absolute, () => readFileSync(absolute));
    const contained = this.privateFiles.byContent(content);
    if (contained !== null) return `contains ${contained}`;
    this.bytes += content.length;
    this.files.set(path, { path, content, isExecutable: (stats.mode & 0o100) !== 0 });
    return null;
  }

  private addFolder(
    path: string,
    isClutter: (name: string) => boolean,
    parents: readonly string[],
  ): string | null {
    const absolute = join(this.folder, path);
    const real = realPath(absolute);
    const above = path === '.' ? parents : [realPath(this.folder), ...parents];
    if (above.some((parent) => join(parent, sep).startsWith(join(real, sep))))
      return 'is a link to one of its parent directories';
    for (const name of this.read(absolute, () => readdirSync(absolute)).sort()) {
      const child = posix.join(path, name);
      if (isClutter(name)) continue;
      if (FOREIGN_FOLDER_MARKS.some((mark) => existsSync(join(absolute, name, mark)))) continue;
      const stats = this.stat(child);
      if (stats === null)
        this.warnings.add(
          `${shownPath(join(absolute, name))} is a broken link, so it is not deployed`,
        );
      else if (!stats.isSocket()) this.addOrSkip(child, stats, isClutter, [...parents, real]);
    }
    return null;
  }

  private read<T>(absolute: string, read: () => T): T {
    try {
      return read();
    } catch (error) {
      throw configError(
        shownPath(absolute),
        `cannot read this part of the program of ${this.id} (${(error as NodeJS.ErrnoException).code})`,
        'fix its permissions, or remove it from the program',
      );
    }
  }
}

function isUsualClutter(name: string): boolean {
  return CLUTTER.test(name);
}
