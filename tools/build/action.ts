/** `roost build`: firmware packages for boards. */

import { mkdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shownPath } from '../../firmware/config/index.ts';
import { SUMS_FILE, sha256 } from '../../firmware/update/index.ts';
import { formatBytes, plural } from '../../src/common/format.ts';
import { EXIT, ExitError } from '../cli/errors.ts';
import { printJson, say } from '../cli/say.ts';
import { buildRelease, packageFile } from '../release/build/build-release.ts';
import { ARCHITECTURES, type Architecture, SBOM_FILE } from '../release/build/layout.ts';
import { PACKAGE_KINDS } from '../release/build/packages.ts';
import type { ReleaseTree } from '../release/tree.ts';

interface BuildCommand {
  /** Defaults to all architectures. */
  readonly arch?: Architecture | undefined;
  /** The output folder, created if missing. */
  readonly out: string;
  readonly json?: boolean | undefined;
}

interface SizedFile {
  readonly path: string;
  readonly bytes: number;
  readonly sha256: string;
}

interface BuiltRelease {
  readonly id: string;
  readonly arch: Architecture;
  /** Size of the unpacked release. */
  readonly bytes: number;
  readonly contents: readonly ContentGroup[];
  readonly files: readonly SizedFile[];
}

export async function run({ arch, out, json }: BuildCommand): Promise<void> {
  makeFolder(out);
  const releases: BuiltRelease[] = [];
  for (const one of arch === undefined ? ARCHITECTURES : [arch]) {
    const release = await buildOne(one, out);
    releases.push(release);
    if (!json) process.stdout.write(releaseText(release));
  }
  if (json) printJson({ schemaVersion: 1, releases });
}

function makeFolder(out: string): void {
  try {
    mkdirSync(out, { recursive: true });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== 'EEXIST' && code !== 'ENOTDIR') throw error;
    throw new ExitError(
      `--out ${shownPath(out)}: not a directory; specify a directory for the packages`,
      EXIT.config,
    );
  }
}

async function buildOne(arch: Architecture, out: string): Promise<BuiltRelease> {
  const tree = await buildRelease({ arch, log: say });
  const { version } = tree.manifest;
  const contents = tree.files.map((file) => ({
    ...file,
    bytes: statSync(join(tree.folder, file.path)).size,
  }));
  const files: SizedFile[] = [];
  say(`packaging ${tree.id} for ${arch}`);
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

export function diskFullText(path: string, bytes: number): string {
  return (
    `${shownPath(path)}: not enough disk space for this file (${formatBytes(bytes)}); free some space, ` +
    'or choose another directory with --out'
  );
}

/** Writes atomically, because a truncated package would pass for a complete one. */
function write(out: string, name: string, bytes: Buffer): SizedFile {
  const path = join(out, name);
  const next = `${path}.next`;
  try {
    writeFileSync(next, bytes);
    renameSync(next, path);
  } catch (error) {
    rmSync(next, { force: true });
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOSPC') throw new ExitError(diskFullText(path, bytes.length), EXIT.config);
    if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
      throw new ExitError(
        `${shownPath(path)}: a directory with this name already exists; move or remove it`,
        EXIT.config,
      );
    throw error;
  }
  return { path: shownPath(path), bytes: bytes.length, sha256: sha256(bytes) };
}

function releaseText({ id, arch, bytes, contents, files }: BuiltRelease): string {
  const rows = contents.map((group) => {
    const [, label] = GROUPS.find(([name]) => name === group.name)!;
    return `  ${label.padEnd(32)} ${formatBytes(group.bytes).padStart(10)}  ${plural(group.files, 'file')}`;
  });
  const paths = files.map(
    (file) => `  ${formatBytes(file.bytes).padStart(10)}  ${file.sha256}  ${file.path}`,
  );
  return `${[`release ${id} for ${arch}: ${formatBytes(bytes)} installed`, ...rows, 'files written (size, SHA-256, path):', ...paths].join('\n')}\n`;
}

interface ContentGroup {
  readonly name: string;
  readonly files: number;
  readonly bytes: number;
}

/** The name in the JSON output, the label in the text, and the paths. The first match wins. */
const GROUPS: readonly (readonly [name: string, label: string, paths: RegExp])[] = [
  ['runtime', 'Node.js runtime', /^bin\/node$/],
  ['native parts', 'native modules', /\.node$|^lib\/node_modules\//],
  ['program', 'Roost code', /^(?:bin|lib)\//],
  ['page of the monitor', 'monitor web page', /^share\/monitor\//],
  ['boards and firmwares', 'board files and Arduino firmware', /^share\//],
  ['units and guard', 'systemd units and update scripts', /^(?:systemd|guard)\//],
  ['licenses and bill of materials', 'licenses and bill of materials', /./],
];

export function contentGroups(files: readonly SizedFile[]): ContentGroup[] {
  const groups = GROUPS.map(([name]) => ({ name, files: 0, bytes: 0 }));
  for (const { path, bytes } of files) {
    const group = groups[GROUPS.findIndex(([, , pattern]) => pattern.test(path))]!;
    group.files += 1;
    group.bytes += bytes;
  }
  return groups.filter((group) => group.files > 0);
}

/** The contents file written next to the packages: size, SHA-256 and path of each file. */
function contentsText({ id }: ReleaseTree, files: readonly SizedFile[]): string {
  const lines = files.map(
    ({ path, bytes, sha256 }) => `${String(bytes).padStart(10)}  ${sha256}  ${path}\n`,
  );
  return `Contents of release ${id} (the same files as in ${SUMS_FILE})\n${lines.join('')}`;
}
