/**
 * The tar archives sent to a board: release files from disk, and configuration files from memory.
 */

import { Readable } from 'node:stream';
import { create, Header, Pax } from 'tar';

export interface EtcFile {
  /** Relative to the configuration folder. */
  readonly path: string;
  readonly content: Buffer;
  /** Readable only by the member's user. */
  readonly isSecret: boolean;
  readonly isExecutable?: boolean;
}

const BLOCK = 512;

/** `onBytes` receives the number of bytes sent so far. */
export function releaseTar(
  folder: string,
  paths: readonly string[],
  onBytes: (bytes: number) => void,
): Readable {
  const pack = create({ cwd: folder, portable: true, noDirRecurse: true, noPax: true }, [...paths]);
  let bytes = 0;
  async function* chunks(): AsyncGenerator<Buffer> {
    for await (const chunk of pack) {
      const piece = Buffer.from(chunk);
      bytes += piece.length;
      yield piece;
      onBytes(bytes);
    }
  }
  return Readable.from(chunks());
}

/** Built in memory, so that secrets are never written to the local disk. */
export function etcTar(files: readonly EtcFile[]): Buffer {
  return Buffer.concat(tarParts(files));
}

/** Like `etcTar`, without a second copy of a large program. */
export function etcTarStream(files: readonly EtcFile[]): Readable {
  return Readable.from(tarParts(files));
}

function tarParts(files: readonly EtcFile[]): Uint8Array[] {
  const parts: Uint8Array[] = [];
  for (const { path, content, isSecret, isExecutable } of files) {
    const header = Buffer.alloc(BLOCK);
    const needsPax = new Header({
      path,
      mode: isSecret ? 0o600 : isExecutable ? 0o755 : 0o644,
      uid: 0,
      gid: 0,
      size: content.length,
      mtime: new Date(0),
      type: 'File',
    }).encode(header, 0);
    // A long or non-ASCII path needs an extended header.
    if (needsPax) parts.push(new Pax({ path, mtime: new Date(0) }).encode());
    parts.push(header, content, Buffer.alloc((BLOCK - (content.length % BLOCK)) % BLOCK));
  }
  return [...parts, Buffer.alloc(2 * BLOCK)];
}
