/**
 * Reads a program's files from the swarm file's folder, and keeps everything else out.
 *
 * Each file that is not deployed gets a note with the reason. A private file that the program names
 * or imports may be an error instead (secret-search.ts). Links are followed, and the board receives
 * plain files.
 */

import { existsSync, readdirSync, readFileSync, type Stats, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';
import {
  configError,
  isWired,
  linkHint,
  type SwarmConfig,
  shownPath,
} from '../../../firmware/config/index.ts';
import { attempt, realPath } from '../../../firmware/index.ts';
import { formatBytes } from '../../../src/common/format.ts';
import { recordPath } from '../../swarm-file/record.ts';
import type { FileNote, ProgramNotes, Reason } from './notes.ts';
import { PrivateFiles, type SecretSources } from './private-files.ts';
import { gravest, type Secret } from './secret-search.ts';
import { ACCESS_TOKENS } from './token-file.ts';

export interface ProgramFile {
  /** Relative to the swarm file's folder, and to `etc/` on the board. */
  readonly path: string;
  readonly content: Buffer;
  readonly isExecutable: boolean;
}

/** Names in `etc/` that belong to Roost. The guard has the same rule (program.sh). */
const RESERVED =
  /^(swarm\.yaml[^/]*|member\.env|members\.lock|program\.(list|requirements)|roost-access\.[^/]*|node_modules\/roost)(\/|$)/;
/** `sha256sum` escapes these characters, so the list of files cannot hold them. */
const UNLISTABLE = /[\\\p{Cc}]/u;
const LIST_IT = 'to deploy it, add its path to files';

type Clutter = readonly [name: RegExp, why: string];

const HIDDEN: Clutter = [/^\./, 'is hidden'];
/** Left out of a folder unless `files` names them. A disk image could also exceed the size limit. */
const CLUTTER: readonly Clutter[] = [
  HIDDEN,
  [/^node_modules$/, 'holds npm packages, of which only the imported ones are deployed'],
  [/^(__pycache__|swarm\.schema\.json)$|~$|\.(pyc|swp)$/, 'is generated or temporary'],
  [/\.(zip|tar|tgz|gz|xz|bz2|zst|7z|deb|img)$/, 'is an archive or an image, which may hold keys'],
];
/** Folders that are recognized by a file in them. */
const FOREIGN_FOLDERS: readonly (readonly [mark: string, reason: Reason])[] = [
  [
    'pyvenv.cfg',
    { why: 'is a virtual environment', fix: 'list its packages in requirements', isWarning: false },
  ],
  ['cmdline.txt', { why: 'looks like an SD card', fix: LIST_IT, isWarning: false }],
];
/** Published packages quote example secrets, and would break without those files. */
const PACKAGE = /(^|\/)node_modules\/|-\d[^/]*\.(whl|tar\.gz)$/;
const PRIVATE_MODE: Reason = {
  why: 'is private on this machine',
  fix: 'move it out of the program, or run chmod o+r on it if it is not secret',
  isWarning: true,
};
/** The files are held in memory, and a board keeps up to three copies. */
const MAX_BYTES = 256_000_000;

interface Omission extends Reason {
  /** The command fails if the program needs the file. */
  readonly isFatal?: boolean;
}

/** How the collector came to a path. */
interface Route {
  /** The real folders above it, starting at the listed one. Empty if the program names the path. */
  readonly parents: readonly string[];
  readonly clutter: readonly Clutter[];
}

interface RequireOptions {
  /** The path is an entry of `files`, which may be a directory. */
  readonly isEntry?: boolean;
  /** The path may be a folder of Python packages, which are archives. */
  readonly hasArchives?: boolean;
}

export class Collector {
  readonly files = new Map<string, ProgramFile>();
  /** The folders whose content was collected. */
  private readonly folders = new Set<string>();
  private readonly omissions = new Map<string, Omission>();
  private readonly exposures = new Map<string, Reason>();
  private readonly folder: string;
  private readonly id: string;
  private readonly privateFiles: PrivateFiles;
  /** The configuration, which reaches the board separately, and the folder's record. */
  private readonly configuration: ReadonlySet<string>;
  private bytes = 0;

  constructor(zones: readonly SwarmConfig[], id: string, sources: SecretSources) {
    this.folder = dirname(zones[0]!.file);
    this.id = id;
    this.privateFiles = new PrivateFiles(zones, sources);
    this.configuration = new Set(
      zones.flatMap(({ file, broker, boards }) => [
        file,
        recordPath(file),
        ...(broker.caFile === null ? [] : [broker.caFile]),
        ...[...boards.values()].filter(isWired).map((board) => board.file),
      ]),
    );
  }

  notes(): ProgramNotes {
    const list = (reasons: ReadonlyMap<string, Reason>): FileNote[] =>
      [...reasons].map(([path, reason]) => ({
        path: this.label(path),
        reason,
      }));
    return { leftOut: list(this.omissions), exposed: list(this.exposures) };
  }

  /** The normalized form of a relative path, or null if it leaves the swarm file's folder. */
  inside(written: string): string | null {
    if (isAbsolute(written)) return null;
    const path = relative(this.folder, resolve(this.folder, written)).split(sep).join('/');
    return path === '..' || path.startsWith('../') ? null : path || '.';
  }

  /** Follows links. Null if nothing is there. */
  stat(path: string): Stats | null {
    return attempt(() => statSync(resolve(this.folder, path)));
  }

  /**
   * Adds a file or folder that the program needs, and returns its normalized path. `role` completes
   * "this is ...". Throws ConfigError.
   */
  require(written: string, role: string, options: RequireOptions = {}): string {
    const { isEntry = false, hasArchives = false } = options;
    const refuse = (what: string, hint: string): never => {
      const where = shownPath(resolve(this.folder, written)).replace(/\p{Cc}/gu, '?') || '.';
      throw configError(where, `${role} of ${this.id} ${what}`, hint);
    };
    const path = this.inside(written) ?? refuse(...outsideMistake(written, this.folder));
    const stats = this.stat(path) ?? refuse(...missingMistake(written, isEntry));
    if (this.isConfiguration(path)) return path;
    if (RESERVED.test(path)) refuse('has a name that is reserved on the board', 'rename it');
    if (this.isInVirtualEnvironment(path))
      refuse(
        'belongs to a virtual environment, which works only on this machine',
        'use python3 as the command, and list the packages with requirements: ./requirements.txt',
      );
    const omission = this.visit(path, stats, {
      parents: [],
      clutter: hasArchives ? [HIDDEN] : CLUTTER,
    });
    if (omission?.isFatal)
      refuse(`${omission.why}, so it cannot be deployed`, 'remove it from the program');
    return path;
  }

  /** Adds a file if it exists and may be deployed. Returns its normalized path, or null. */
  offer(written: string): string | null {
    const path = this.inside(written);
    const stats = path === null ? null : this.stat(path);
    if (path === null || !stats?.isFile()) return null;
    this.visit(path, stats, { parents: [], clutter: CLUTTER });
    return this.files.has(path) ? path : null;
  }

  private label(path: string): string {
    if (!this.stat(path)?.isDirectory()) return path;
    const isPartial = [...this.files.keys()].some((file) => file.startsWith(`${path}/`));
    return `${isPartial ? 'the rest of ' : ''}${path}/`;
  }

  private isConfiguration(path: string): boolean {
    return this.configuration.has(join(this.folder, path));
  }

  private isInVirtualEnvironment(path: string): boolean {
    if (path === '.') return false;
    return this.stat(`${path}/pyvenv.cfg`) !== null || this.isInVirtualEnvironment(dirname(path));
  }

  /** Adds a path, or records and returns why it is left out. `stats` is null for a broken link. */
  private visit(path: string, stats: Stats | null, route: Route): Omission | null {
    if (this.files.has(path) || this.isConfiguration(path)) return null;
    const omission = this.add(path, stats, route);
    if (omission === null || this.folders.has(path)) this.omissions.delete(path);
    else this.omissions.set(path, omission);
    return omission;
  }

  private add(path: string, stats: Stats | null, route: Route): Omission | null {
    const isNamed = route.parents.length === 0;
    const absolute = join(this.folder, path);
    const located = path === '.' ? null : this.privateFiles.byLocation(absolute, path);
    // Keys and state are expected next to the swarm file, and need no warning.
    if (located?.level === 'refused')
      return secretReason(`is ${located.what}`, located, { isWarning: false });
    if (RESERVED.test(path))
      return { why: 'has a name that is reserved on the board', isWarning: false };
    const skipped = isNamed ? null : skipReason(absolute, route.clutter);
    if (skipped !== null) return skipped;
    if (stats === null) return { why: 'is a broken link', isWarning: true };
    if (UNLISTABLE.test(path))
      return fatal('has a backslash or a control character in its name', { isWarning: true });
    if (stats.isDirectory()) return this.addFolder(path, route);
    if (stats.isSocket()) return fatal('is a socket', { isWarning: false });
    if (!stats.isFile()) return fatal('is not a regular file', { isWarning: true });
    return this.addFile(path, stats, located, isNamed);
  }

  private addFile(
    path: string,
    { size, mode }: Stats,
    located: Secret | null,
    isNamed: boolean,
  ): Omission | null {
    const absolute = join(this.folder, path);
    if (this.bytes + size > MAX_BYTES)
      throw configError(
        shownPath(absolute),
        `with this file, the program of ${this.id} exceeds ${formatBytes(MAX_BYTES)}`,
        'list fewer files, and copy large data to the board separately',
      );
    // SQLite keeps recent rows next to the database, which sorts first.
    const ofDatabase = this.omissions.get(path.replace(/-(wal|shm)$/, ''));
    if (!isNamed && ofDatabase?.isSecret) return ofDatabase;
    const content = this.read(absolute, () => readFileSync(absolute));
    const secret = gravest([located, this.privateFiles.byContent(absolute, content, mode)]);
    const mayBeNeeded = secret?.level !== 'refused' && secret?.what !== ACCESS_TOKENS;
    if (secret !== null && !(mayBeNeeded && PACKAGE.test(path))) {
      const why = `${secret === located ? 'is' : 'contains'} ${secret.what}`;
      if (!mayBeNeeded || (secret.level === 'withheld' && !isNamed))
        return secretReason(why, secret, { isWarning: true });
      const fix = 'keep secrets in the data directory on the board instead';
      this.exposures.set(path, { why, fix, isWarning: true, isSecret: true });
    } else if ((mode & 0o004) === 0) this.exposures.set(path, PRIVATE_MODE);
    this.bytes += content.length;
    this.files.set(path, { path, content, isExecutable: (mode & 0o100) !== 0 });
    return null;
  }

  private addFolder(path: string, { parents, clutter }: Route): Omission | null {
    const absolute = join(this.folder, path);
    const real = realPath(absolute);
    const above = path === '.' ? parents : [realPath(this.folder), ...parents];
    if (above.some((parent) => join(parent, sep).startsWith(join(real, sep))))
      return fatal('is a link to one of its parent directories', { isWarning: true });
    this.folders.add(path);
    for (const name of this.read(absolute, () => readdirSync(absolute)).sort()) {
      const child = posix.join(path, name);
      this.visit(child, this.stat(child), { parents: [...parents, real], clutter });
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

/** Why a listed folder's entry is not part of the program, or null. */
function skipReason(absolute: string, clutter: readonly Clutter[]): Reason | null {
  const foreign = FOREIGN_FOLDERS.find(([mark]) => existsSync(join(absolute, mark)));
  if (foreign !== undefined) return foreign[1];
  const why = clutter.find(([name]) => name.test(basename(absolute)))?.[1];
  return why === undefined ? null : { why, fix: LIST_IT, isWarning: false };
}

function secretReason(
  why: string,
  { level, what }: Secret,
  { isWarning }: { readonly isWarning: boolean },
): Omission {
  const reason = { why, isWarning, isSecret: true, isFatal: level === 'refused' };
  if (reason.isFatal) return reason;
  if (what !== ACCESS_TOKENS) return { ...reason, fix: LIST_IT };
  const fix = 'if it is other data, give it mode 0644 and a name without "token"';
  return { ...reason, fix };
}

function fatal(why: string, { isWarning }: { readonly isWarning: boolean }): Omission {
  return { why, isWarning, isFatal: true };
}

/** `what` completes "this entry ...". */
type Mistake = readonly [what: string, hint: string];

const WILDCARD = /[*?]|\[.+\]|\{.+,.*\}/;

/** For an absolute path, or one that leaves `folder`, the swarm file's directory. */
function outsideMistake(written: string, folder: string): Mistake {
  const path = posix.relative(folder, posix.resolve(folder, written));
  return [
    "must be a relative path inside the swarm file's directory",
    /^\.\.(\/|$)/.test(path) ? linkHint(written) : `use ./${path}`,
  ];
}

/** `isDirectoryAllowed` is false where a setting or a line takes only a file. */
function missingMistake(written: string, isDirectoryAllowed: boolean): Mistake {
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
