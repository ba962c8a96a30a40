/**
 * Selects the files of a member's program: those that its command names, their local imports, and
 * everything in `files` and `requirements`. On the board they lie in `etc/`, next to the swarm file.
 */

import { dirname, isAbsolute, posix, sep } from 'node:path';
import {
  type BoardConfig,
  configError,
  decodeText,
  IDENTICAL_ID,
  type SwarmConfig,
  shownPath,
} from '../../../firmware/config/index.ts';
import { unlessInvalid } from '../../../firmware/index.ts';
import { sha256 } from '../../../firmware/update/index.ts';
import { parseObject } from '../../../src/common/json.ts';
import { allRobots } from '../../../src/protocol/index.ts';
import { byPath } from '../../release/sums.ts';
import { selectedZones } from '../../swarm-file/swarm-file.ts';
import { Collector, type ProgramFile } from './collector.ts';
import {
  commandOf,
  javaScriptImports,
  pythonImports,
  pythonModuleFiles,
  pythonModuleOf,
  requirementPaths,
  scriptOf,
} from './imports.ts';
import type { ProgramNotes } from './notes.ts';
import type { SecretSources } from './private-files.ts';

export type { ProgramFile };

export const PROGRAM_LIST = 'program.list';
/**
 * A generated program file: the path of the requirements file, then the checksums of everything
 * that pip reads. The guard rebuilds the virtual environment when this file changes.
 */
export const REQUIREMENTS_RECORD = 'program.requirements';

export interface Program extends ProgramNotes {
  /** Sorted by path. Empty if the member has no program, or all of it is installed on the board. */
  readonly files: readonly ProgramFile[];
  /** The command line. Empty if Roost starts no program. */
  readonly command: readonly string[];
  readonly warnings: readonly string[];
}

export const NO_PROGRAM: Program = {
  files: [],
  command: [],
  warnings: [],
  leftOut: [],
  exposed: [],
};

/** Throws ConfigError if a file is missing or private. */
export function programOf(config: SwarmConfig, id: string, sources: SecretSources = {}): Program {
  const own = boardsOf(config, id);
  if (!own.some((board) => 'folder' in board)) return NO_PROGRAM;
  const others = writtenZones(config);
  const collector = new Collector([config, ...others], id, sources);
  const isVisitor = allRobots(config.roster).some((robot) => robot.id === id && robot.visitor);
  const away = others.filter(({ zone }) => isVisitor && zone !== config.zone);
  const boards = [...own, ...away.flatMap((zone) => boardsOf(zone, id))];
  for (const board of boards) {
    addCommand(collector, commandOf(board), dirname(config.file));
    for (const path of ('files' in board && board.files) || [])
      addScript(
        collector,
        collector.require(path, 'this entry in the files list', { isEntry: true }),
      );
  }
  const requirements = boards.flatMap((one) => ('requirements' in one && one.requirements) || []);
  const record = requirements.slice(0, 1).map((path) => addRequirements(collector, path));
  return {
    files: [...collector.files.values(), ...record].sort((a, b) => byPath(a.path, b.path)),
    command: commandOf(own[0]!),
    warnings: boards.flatMap((board) => absolutePathWarnings(board, dirname(config.file))),
    ...collector.notes(),
  };
}

/**
 * The content of `program.list`, as `sha256sum -c` reads it. An asterisk before the path, which
 * `sha256sum` ignores, marks an executable file.
 */
export function programList(files: readonly ProgramFile[]): Buffer {
  const lines = [...files]
    .sort((a, b) => byPath(a.path, b.path))
    .map(({ path, content, isExecutable }) => {
      return `${sha256(content)} ${isExecutable ? '*' : ' '}${path}\n`;
    });
  return Buffer.from(lines.join(''));
}

/** The program's version, as `slots facts` reports it: twelve hex digits, or null without files. */
export function programVersion(files: readonly ProgramFile[]): string | null {
  return files.length === 0 ? null : sha256(programList(files)).slice(0, 12);
}

/** An identical robot may draw any slot, and so needs the files of all. */
function boardsOf({ anonymous, boards, roster }: SwarmConfig, id: string): BoardConfig[] {
  const ids = anonymous && id === IDENTICAL_ID ? roster.robots.map((robot) => robot.id) : [id];
  return ids.flatMap((each) => boards.get(each) ?? []);
}

/** All zones without `--set`, because their keys and state lie in the same folder. */
function writtenZones({ file }: SwarmConfig): readonly SwarmConfig[] {
  // The file may be valid only with `--set`. Names and contents still identify its secrets.
  return unlessInvalid(() => selectedZones({ config: file, set: [] })) ?? [];
}

/** Absolute paths and commands on the PATH refer to the board, and are not deployed. */
function addCommand(collector: Collector, command: readonly string[], folder: string): void {
  const [executable = '', ...args] = command;
  const script = scriptOf(command);
  if (executable.includes('/') && !isAbsolute(executable)) {
    const path = collector.require(executable, 'the program');
    assertRunnable(collector.files.get(path), folder);
    addScript(collector, path);
  }
  if (script !== null && !isAbsolute(script))
    addScript(collector, collector.require(script, 'the script'));
  const module = pythonModuleOf(command);
  if (module !== null) addPython(collector, pythonModuleFiles('.', `${module}.__main__`), '.');
  for (const arg of args) {
    const path = collector.offer(arg.replace(/^--[\w-]+=/, ''));
    if (path !== null) addScript(collector, path);
  }
}

function absolutePathWarnings(board: BoardConfig, folder: string): string[] {
  return commandOf(board)
    .filter((word) => word.startsWith(folder + sep))
    .map(
      (path) =>
        `${path} is an absolute path, so it is not deployed; to deploy it, use .${path.slice(folder.length)}`,
    );
}

function assertRunnable(file: ProgramFile | undefined, folder: string): void {
  if (file === undefined) return;
  const where = shownPath(posix.join(folder, file.path));
  if (!file.isExecutable)
    throw configError(where, 'the program is not executable', 'run chmod +x on it');
  if (/^(\uFEFF#!|#!.*\r\n)/.test(file.content.toString('utf8', 0, 256)))
    throw configError(
      where,
      'Linux cannot start a script with Windows line endings or a byte order mark',
      'save it as plain UTF-8 with LF line endings',
    );
}

/** Adds the local imports of a collected file, if it is Python, JavaScript or TypeScript. */
function addScript(collector: Collector, path: string): void {
  const start = collector.files.get(path)?.content.toString('utf8', 0, 128);
  if (start === undefined) return;
  if (path.endsWith('.py') || /^#!.*python/.test(start))
    addPython(collector, [path], posix.dirname(path));
  else if (/\.[cm]?[jt]s$/.test(path) || /^#!.*node/.test(start)) addJavaScript(collector, path);
}

function addPython(collector: Collector, candidates: readonly string[], root: string): void {
  const paths = new Set(candidates);
  for (const path of paths) {
    if (!collector.stat(path)?.isFile()) continue;
    const text = requireText(collector, path, 'this module in the program');
    for (const imported of pythonImports(text, path, root)) paths.add(imported);
  }
}

function addJavaScript(collector: Collector, main: string): void {
  const paths = new Set([main]);
  const packages = new Set<string>();
  for (const path of paths) {
    const text = requireText(collector, path, 'this module in the program');
    // package.json decides whether a file is an ES module.
    for (const folder of foldersAbove(path)) collector.offer(posix.join(folder, 'package.json'));
    const imports = javaScriptImports(path.endsWith('.json') ? '' : text, path);
    for (const candidates of imports.files) {
      const found = candidates.find((candidate) => collector.stat(candidate)?.isFile());
      if (found !== undefined) paths.add(found);
    }
    for (const name of imports.packages) addPackage(collector, name, path, packages);
  }
}

/** Adds an installed npm package and its dependencies. The release provides `roost` itself. */
function addPackage(collector: Collector, name: string, from: string, added: Set<string>): void {
  const manifest = foldersAbove(from)
    .map((folder) => posix.join(folder, 'node_modules', name, 'package.json'))
    .find((path) => collector.stat(path) !== null);
  if (name === 'roost' || manifest === undefined || added.has(manifest)) return;
  added.add(manifest);
  collector.require(posix.dirname(manifest), 'this package in the program');
  for (const dependency of dependenciesIn(requireText(collector, manifest, 'this package file')))
    addPackage(collector, dependency, manifest, added);
}

/** Empty for a broken package, which Node.js reports when the program imports it. */
function dependenciesIn(manifest: string): string[] {
  const { dependencies, optionalDependencies, peerDependencies } = parseObject(manifest);
  return Object.keys(Object.assign({}, dependencies, optionalDependencies, peerDependencies));
}

/** From the file's own folder up to the swarm file's folder. */
function foldersAbove(path: string): string[] {
  const folder = posix.dirname(path);
  return folder === '.' ? [folder] : [folder, ...foldersAbove(folder)];
}

/** Adds a requirements file and the local files that it names. Returns their record. */
function addRequirements(collector: Collector, written: string): ProgramFile {
  const main = collector.require(written, 'the requirements file');
  const lists = new Set([main]);
  const sources: string[] = [];
  for (const list of lists) {
    const text = requireText(
      collector,
      list,
      list === main ? 'the requirements file' : 'this file in the requirements',
    );
    const { includes, packages } = requirementPaths(text, list);
    for (const path of includes) lists.add(path);
    for (const path of packages) {
      const hasArchives = collector.inside(path) !== '.';
      sources.push(collector.require(path, 'this package in the requirements', { hasArchives }));
    }
  }
  const inputs = [...collector.files.values()].filter(
    ({ path }) =>
      lists.has(path) ||
      sources.some((source) => source === '.' || `${path}/`.startsWith(`${source}/`)),
  );
  const content = Buffer.concat([Buffer.from(`${main}\n`), programList(inputs)]);
  return { path: REQUIREMENTS_RECORD, content, isExecutable: false };
}

function requireText(collector: Collector, path: string, role: string): string {
  if (collector.stat(path)?.isDirectory())
    throw configError(path, `${role} is a directory`, 'specify a file instead');
  const content = collector.files.get(collector.require(path, role))?.content ?? Buffer.alloc(0);
  return decodeText(content);
}
