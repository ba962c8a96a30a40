/**
 * A release is the tree of files that runs on a board, identified by its content
 * (docs/reference/deployment.md).
 *
 * Its checksum list, SHA256SUMS, gives the hash of every other file. The list is therefore enough
 * to verify a tree, and a signature over the list covers the whole release.
 */

export const SUMS_FILE = 'SHA256SUMS';
export const MANIFEST_FILE = 'manifest.json';

/** The content of `manifest.json`. */
export interface Manifest {
  readonly schemaVersion: 1;
  readonly name: 'roost';
  /** Semantic version. */
  readonly version: string;
  /** Debian architecture name. */
  readonly arch: 'arm64' | 'amd64';
  /** Version of the bundled Node.js. */
  readonly node: string;
  /** Wire format version (src/wire/frame.ts). */
  readonly wire: number;
}

/** A file of a release. The path is relative to the release's root. */
export interface ReleaseFile {
  readonly path: string;
  /** Hexadecimal, lower case. */
  readonly sha256: string;
}
