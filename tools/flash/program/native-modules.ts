/** Finds the native Node.js modules in a program that cannot load on a board. */

import { spawnSync } from 'node:child_process';
import { posix } from 'node:path';
import type { Manifest } from '../../../firmware/update/index.ts';
import { importsLibrary } from '../../../hardware/program/node-runtime.ts';
import { scriptOf } from './imports.ts';
import type { Program, ProgramFile } from './program-files.ts';

type Arch = Manifest['arch'];

export interface NativeTarget {
  readonly arch: Arch;
  /** The swarm file's folder. */
  readonly folder: string;
  /** The paths to consider; all by default. */
  readonly changed?: readonly string[];
}

/** The values of `e_machine` in an ELF header. */
const MACHINES: Readonly<Record<Arch, number>> = { amd64: 62, arm64: 183 };
const PACKAGE = /^(?:.*\/)?node_modules\/((?:@[^/]+\/)?[^/]+)/;
const LOAD = `try { process.dlopen({ exports: {} }, process.argv[1], os.constants.dlopen.RTLD_NOW); }
catch ({ code }) { process.stdout.write(String(code)); }
process.exit();`;
const LOAD_WITHIN_MS = 10_000;

/** One statement for each package none of whose binaries can load. It may never be needed. */
export function nativeModuleProblems(
  program: Pick<Program, 'command' | 'files'>,
  { arch, folder, changed }: NativeTarget,
): string[] {
  const binaries = program.files.filter(({ path }) => path.endsWith('.node'));
  const packages = Map.groupBy(binaries, ({ path }) => PACKAGE.exec(path)?.[0] ?? path);
  return [...packages].flatMap(([root, files]) => {
    if (changed && !files.some(({ path }) => changed.includes(path))) return [];
    const fitting = files.filter(({ content }) => isBuiltFor(arch, content));
    const isOutdated = (file: ProgramFile): boolean => needsOtherNode(file, folder);
    if (fitting.length > 0 && !(usesRoostNode(program) && fitting.every(isOutdated))) return [];
    const name = PACKAGE.exec(root)?.[1] ?? root;
    const reason =
      fitting.length === 0
        ? `it has no binary for Linux on ${arch}`
        : `it was built for another Node.js than Roost's ${process.versions.node}`;
    return `the native module ${name} cannot load on the board, because ${reason}. The program will fail if it needs that module; ${fixFor(name, arch)}`;
  });
}

function fixFor(name: string, arch: Arch): string {
  return name.startsWith('@serialport/')
    ? 'open an Arduino with openBoard, which needs no native module, or install serialport 13 (docs/start/rover.md)'
    : `install a version that includes Node-API binaries for linux-${arch}`;
}

function isBuiltFor(arch: Arch, content: Buffer): boolean {
  const isElf = content.length >= 20 && content.toString('latin1', 0, 4) === '\x7fELF';
  return isElf && content.readUInt16LE(18) === MACHINES[arch];
}

/** Any other program runs on the board's own Node.js, whose version is the owner's choice. */
function usesRoostNode({ command, files }: Pick<Program, 'command' | 'files'>): boolean {
  const script = posix.normalize(scriptOf(command) ?? command[0] ?? '');
  return importsLibrary(files.find(({ path }) => path === script)?.content.toString() ?? '');
}

/** A module that calls V8 directly fits one major version, which only loading it here reveals. */
function needsOtherNode({ path, content }: ProgramFile, folder: string): boolean {
  const ownArch = process.arch === 'arm64' ? 'arm64' : 'amd64';
  const canLoad = process.platform === 'linux' && isBuiltFor(ownArch, content);
  if (!canLoad || !content.includes('_ZN2v8')) return false;
  const args = ['-e', LOAD, posix.join(folder, path)];
  const { stdout } = spawnSync(process.execPath, args, { timeout: LOAD_WITHIN_MS });
  return String(stdout) === 'ERR_DLOPEN_FAILED';
}
