/** `roost build`: firmware packages for boards, from this checkout. */

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownPath } from '../../../firmware/config/shown-path.ts';
import { buildRelease, packageFile } from '../../../tools/flash/build/build-release.ts';
import {
  type ContentGroup,
  contentFiles,
  contentGroups,
  contentsText,
} from '../../../tools/flash/build/contents.ts';
import { PACKAGE_KINDS } from '../../../tools/flash/build/packages.ts';
import { SBOM_FILE } from '../../../tools/flash/build/sbom.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { ARCHITECTURES, type Architecture } from '../flash/command.ts';

export interface BuildCommand {
  /** Without one, all. */
  readonly arch?: Architecture | undefined;
  /** A folder, made if need be. */
  readonly out: string;
  readonly json?: boolean | undefined;
}

interface WrittenFile {
  readonly path: string;
  readonly bytes: number;
  readonly sha256: string;
}

interface BuiltRelease {
  readonly id: string;
  readonly arch: Architecture;
  /** Of the unpacked release. */
  readonly bytes: number;
  readonly contents: readonly ContentGroup[];
  readonly files: readonly WrittenFile[];
}

const UNITS = [
  ['MB', 1e6],
  ['kB', 1e3],
] as const;

export async function run({ arch, out, json }: BuildCommand): Promise<void> {
  makeFolder(out);
  const releases: BuiltRelease[] = [];
  for (const one of arch === undefined ? ARCHITECTURES : [arch]) {
    const release = await buildOne(one, out);
    releases.push(release);
    if (!json) process.stdout.write(releaseText(release));
  }
  if (json) process.stdout.write(`${JSON.stringify({ schemaVersion: 1, releases })}\n`);
}

function makeFolder(out: string): void {
  try {
    mkdirSync(out, { recursive: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EEXIST' && code !== 'ENOTDIR') throw error;
    throw new ExitError(
      `--out ${shownPath(out)}: there is a file of that name; name a folder`,
      EXIT.config,
    );
  }
}

async function buildOne(arch: Architecture, out: string): Promise<BuiltRelease> {
  const tree = await buildRelease({ arch, tell }).catch((error: unknown) => {
    if (error instanceof FlashError)
      throw new ExitError(error.message, EXIT.unreachable, { cause: error });
    throw error;
  });
  const { version } = tree.manifest;
  const contents = await contentFiles(tree);
  const files: WrittenFile[] = [];
  tell(`packing ${tree.id} for ${arch}`);
  for (const kind of PACKAGE_KINDS) {
    const file = await packageFile(tree, kind);
    files.push(write(out, file.slice(file.lastIndexOf('/') + 1), readFileSync(file)));
  }
  const stem = `roost-${version}-${arch}`;
  files.push(write(out, `${stem}.cdx.json`, readFileSync(join(tree.folder, SBOM_FILE))));
  files.push(write(out, `${stem}.contents.txt`, Buffer.from(contentsText(tree, contents))));
  const groups = contentGroups(contents);
  const bytes = groups.reduce((sum, group) => sum + group.bytes, 0);
  return { id: tree.id, arch, bytes, contents: groups, files };
}

/** Whole or not at all: a package that is half there looks like one. */
function write(out: string, name: string, bytes: Buffer): WrittenFile {
  const path = join(out, name);
  const next = `${path}.next`;
  try {
    writeFileSync(next, bytes);
    renameSync(next, path);
  } catch (error) {
    rmSync(next, { force: true });
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOSPC')
      throw new ExitError(
        `${shownPath(path)}: the disk is full, and ${sizeText(bytes.length)} are needed for this file alone; make room, ` +
          'or name another folder with --out',
        EXIT.config,
      );
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
      throw new ExitError(
        `${shownPath(path)}: there is a folder of that name; move it away`,
        EXIT.config,
      );
    throw error;
  }
  return {
    path: shownPath(path),
    bytes: bytes.length,
    sha256: createHash('sha256').update(bytes).digest('hex'),
  };
}

function tell(line: string): void {
  process.stderr.write(`roost: ${line}\n`);
}

function releaseText({ id, arch, bytes, contents, files }: BuiltRelease): string {
  const rows = contents.map((group) => {
    const count = `${group.files} file${group.files === 1 ? '' : 's'}`;
    return `  ${group.name.padEnd(32)} ${sizeText(group.bytes).padStart(10)}  ${count}`;
  });
  const paths = files.map(
    (file) => `  ${sizeText(file.bytes).padStart(10)}  ${file.sha256}  ${file.path}`,
  );
  return `${[`release ${id} for ${arch}: ${sizeText(bytes)} on the board`, ...rows, 'written, with their SHA-256:', ...paths].join('\n')}\n`;
}

function sizeText(bytes: number): string {
  const [unit, size] = UNITS.find(([, least]) => bytes >= least) ?? ['B', 1];
  return `${size === 1 ? bytes : (bytes / size).toFixed(1)} ${unit}`;
}
