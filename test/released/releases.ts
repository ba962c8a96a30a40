/** What releases have left behind, each in a folder beside this file (make.ts). */

import { chmodSync, cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import semver from 'semver';
import { unpacked } from './packed.ts';

export interface Release {
  readonly name: string;
  readonly folder: string;
  /** What `roost --version` printed. 1e9ddf7, which is 0.2.0, reports 0.1.0. */
  readonly reportedVersion: string;
  /** Older releases lack the parts that were introduced after them. */
  has(path: string): boolean;
  text(path: string): string;
  unpacked(path: string): Buffer;
  files(path: string): string[];
}

const HERE = import.meta.dirname;

/** What each of these has stored must open. */
export const RELEASES: readonly Release[] = readdirSync(HERE)
  .filter((name) => existsSync(join(HERE, name, 'reported-version')))
  .map((name) => {
    const folder = join(HERE, name);
    return {
      ...{ name, folder },
      reportedVersion: readFileSync(join(folder, 'reported-version'), 'utf8').trim(),
      has: (path) => existsSync(join(folder, path)),
      text: (path) => readFileSync(join(folder, path), 'utf8'),
      unpacked: (path) => unpacked(join(folder, path)),
      files: (path) => readdirSync(join(folder, path)),
    };
  });

/** Programs and mixed swarms are compared with this release only. */
export const LATEST_RELEASE: Release = RELEASES.reduce((latest, release) =>
  semver.gt(release.reportedVersion, latest.reportedVersion) ? release : latest,
);

/** Copies secrets with the mode that git does not keep. */
export function copySecret(from: string, to: string): void {
  cpSync(from, to);
  chmodSync(to, 0o600);
}
