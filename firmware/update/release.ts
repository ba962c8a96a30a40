/**
 * A release is the tree of files that runs on a board, identified by its content
 * (docs/reference/deployment.md).
 *
 * Its checksum list, SHA256SUMS, gives the hash of every other file. The list is therefore enough
 * to verify a tree, and a signature over the list covers the whole release.
 */

import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { pipeline } from 'node:stream/promises';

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

/** The Debian name of a Node.js architecture; by default, of this machine. */
export function archOf(nodeArch: string = process.arch): string {
  return nodeArch === 'x64' ? 'amd64' : nodeArch;
}

/** SHA-256 in hexadecimal, as `sha256sum` prints it. */
export function sha256(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex');
}

/** Streams the file, since the Node.js binary is large. Rejects with the system error. */
export async function sha256OfFile(path: string): Promise<string> {
  const hash = createHash('sha256');
  await pipeline(createReadStream(path, { highWaterMark: 1 << 20 }), hash);
  return hash.digest('hex');
}
