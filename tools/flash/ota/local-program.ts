/** A member's program as the administrator has it, ready to be ordered and sent. */

import { type FileList, sha256 } from '../../../firmware/update/index.ts';
import { byPath } from '../../release/sums.ts';
import { type ProgramFile, programList, programVersion } from '../program/program-files.ts';

export interface LocalProgram {
  /** The version that a board with this program reports; null if there are no files. */
  readonly id: string | null;
  readonly ordered: FileList;
  /** The files and their list, by hash. Held in memory, so that an edit cannot spoil a transfer. */
  readonly contents: ReadonlyMap<string, Buffer>;
}

/** The programs of several members share the `pool` of contents, so that each is held only once. */
export function localProgram(
  files: readonly ProgramFile[],
  pool = new Map<string, Buffer>(),
): LocalProgram {
  const list = programList(files);
  const contents = files.toSorted((a, b) => byPath(a.path, b.path)).map(({ content }) => content);
  const pooled = (content: Buffer): [string, Buffer] => {
    const hash = sha256(content);
    if (!pool.has(hash)) pool.set(hash, content);
    return [hash, pool.get(hash)!];
  };
  return {
    id: programVersion(files),
    ordered: {
      sums: sha256(list),
      sumsBytes: list.length,
      sizes: contents.map(({ length }) => length),
    },
    contents: new Map([list, ...contents].map(pooled)),
  };
}
