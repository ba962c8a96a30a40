/** Recognizes an old folder by the checksums of swarm files that 0.4.0 kept in `members.lock`. */

import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import {
  lockKey,
  MEMBERS_LOCK,
  parseLock,
  type SwarmConfig,
} from '../../../firmware/config/index.ts';
import { sha256 } from '../../../firmware/update/index.ts';
import type { BoardShell } from '../board-shell.ts';
import { readInstalled } from '../installed-board.ts';

const DIGITS = 12;

/** Rejects with a FlashError. */
export async function isOldByLock(shell: BoardShell, config: SwarmConfig): Promise<boolean> {
  const hashesIn = (lock: string | null): readonly string[] =>
    parseLock(lock ?? '')?.[lockKey(config)]?.files ?? [];
  const onBoard = hashesIn(await readInstalled(shell, MEMBERS_LOCK));
  const applied = [config.state, dirname(config.file)].flatMap((folder) =>
    hashesIn(readOrNull(join(folder, MEMBERS_LOCK))),
  );
  const own = sha256(readFileSync(config.file)).slice(0, DIGITS);
  if ([own, ...applied].some((hash) => hash === onBoard.at(-1))) return false;
  return onBoard.some((hash) => hash === own || hash === applied.at(-1));
}

function readOrNull(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
