/**
 * A release: the tree of files that runs on a board, known by what it holds (docs/run/board.md).
 *
 * Its list, SHA256SUMS, names every other file with its hash, so that whoever has the list can tell whether a tree is
 * whole, and whoever has signed the list has signed everything.
 */

export const SUMS_FILE = 'SHA256SUMS';
export const MANIFEST_FILE = 'manifest.json';

/** What `manifest.json` says. */
export interface Manifest {
  readonly schemaVersion: 1;
  readonly name: 'roost';
  /** Semantic version. */
  readonly version: string;
  /** As Debian calls them. */
  readonly arch: 'arm64' | 'amd64';
  /** Version of the runtime in it. */
  readonly node: string;
  /** Version of the frames that it speaks (src/wire/frame.ts). */
  readonly wire: number;
}

/** A file of a release, by its path from the root of it. */
export interface ReleaseFile {
  readonly path: string;
  /** Hexadecimal, lower case. */
  readonly sha256: string;
}
