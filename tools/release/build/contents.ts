/** A size breakdown of a release, with its files grouped by purpose. */

import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { SUMS_FILE } from '../../../firmware/update/index.ts';
import type { ReleaseTree } from '../tree.ts';

export interface ContentGroup {
  readonly name: string;
  readonly files: number;
  readonly bytes: number;
}

interface ContentFile {
  readonly path: string;
  readonly bytes: number;
  readonly sha256: string;
}

/** The first matching pattern wins. */
const GROUPS: readonly (readonly [string, RegExp])[] = [
  ['runtime', /^bin\/node$/],
  ['native parts', /\.node$|^lib\/node_modules\//],
  ['program', /^(?:bin|lib)\//],
  ['page of the monitor', /^share\/monitor\//],
  ['boards and firmwares', /^share\//],
  ['units and guard', /^(?:systemd|guard)\//],
  ['licenses and bill of materials', /./],
];

/** All files except SHA256SUMS, in list order. */
export function contentFiles({ folder, files }: ReleaseTree): Promise<ContentFile[]> {
  return Promise.all(
    files.map(async ({ path, sha256 }) => ({
      path,
      bytes: (await stat(join(folder, path))).size,
      sha256,
    })),
  );
}

export function contentGroups(files: readonly ContentFile[]): ContentGroup[] {
  const groups = GROUPS.map(([name]) => ({ name, files: 0, bytes: 0 }));
  for (const { path, bytes } of files) {
    const group = groups[GROUPS.findIndex(([, pattern]) => pattern.test(path))]!;
    group.files += 1;
    group.bytes += bytes;
  }
  return groups.filter((group) => group.files > 0);
}

/** The contents file written next to the packages: size, SHA-256 and path of each file. */
export function contentsText({ id }: ReleaseTree, files: readonly ContentFile[]): string {
  const lines = files.map(
    ({ path, bytes, sha256 }) => `${String(bytes).padStart(10)}  ${sha256}  ${path}\n`,
  );
  return `Contents of release ${id} (the same files as in ${SUMS_FILE})\n${lines.join('')}`;
}
