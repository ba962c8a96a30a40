/** What goes to a board, as tar: files of a release from the disk, files of a configuration from memory. */

import { Readable } from 'node:stream';
import { create, Header } from 'tar';
import type { EtcFile } from './named-files.ts';

const BLOCK = 512;

/** `onBytes` is told how many bytes have gone so far. */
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

/** Secrets never lie on this machine's disk on their way. */
export function etcTar(files: readonly EtcFile[]): Buffer {
  const parts: Buffer[] = [];
  for (const { path, content, isSecret } of files) {
    const header = Buffer.alloc(BLOCK);
    const needsMore = new Header({
      path,
      mode: isSecret ? 0o600 : 0o644,
      uid: 0,
      gid: 0,
      size: content.length,
      mtime: new Date(0),
      type: 'File',
    }).encode(header, 0);
    if (needsMore) throw new Error(`${path} is too long a name for the board`);
    parts.push(header, content, Buffer.alloc((BLOCK - (content.length % BLOCK)) % BLOCK));
  }
  return Buffer.concat([...parts, Buffer.alloc(2 * BLOCK)]);
}
