/** Creates the compiled configuration (compiled.ts) of a swarm file. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { configError } from '../settings/config-error.ts';
import { isShippedBoard } from '../settings/default-boards.ts';
import { isWired } from '../settings/swarm-config.ts';
import { type CompiledScope, compiledText, type HashedFile, hashOfFile } from './compiled.ts';
import { loadSwarm } from './load.ts';
import { MEMBERS_LOCK } from './members-lock.ts';

interface CompileRequest extends CompiledScope {
  /** The current path of the swarm file. */
  readonly path: string;
  /** Its path when a member starts with it. The files that it names move with it. */
  readonly at: string;
}

/**
 * Throws ConfigError if the swarm file is invalid. The environment is applied at each start
 * instead.
 */
export function compileSwarm({ path, at, set, release }: CompileRequest): string {
  const now = loadSwarm(path, { set, env: {} });
  const then = loadSwarm(path, { set, env: {}, at, ignoresState: true });
  const files = new Map<string, HashedFile>();
  const need = (lies: string, willLie: string): void => {
    const sha256 = hashOfFile(lies);
    if (sha256 === null)
      throw configError(
        lies,
        'the file was removed or became unreadable',
        'check the disk and try again',
      );
    files.set(willLie, { path: willLie, sha256 });
  };
  need(now.file, then.file);
  const lock = join(dirname(now.file), MEMBERS_LOCK);
  if (existsSync(lock)) need(lock, join(dirname(then.file), MEMBERS_LOCK));
  for (const [id, board] of now.boards) {
    const later = then.boards.get(id)!;
    // Shipped board files are covered by the release's ID.
    if (!isWired(board) || !isWired(later) || isShippedBoard(board.file)) continue;
    need(board.file, later.file);
  }
  return compiledText(then, [...files.values()], { release, set });
}
