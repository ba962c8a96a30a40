/**
 * Identifies the user's program on a board. The member reports these values and `roost flash`
 * computes them from the administrator's files, so that the two can be compared.
 */

import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BoardConfig } from '../settings/swarm-config.ts';

/**
 * Names the program's files in the configuration folder, as sha256sum does. An asterisk before a
 * path marks an executable file, so the list's hash covers contents, names and executable bits.
 */
export const PROGRAM_LIST = 'program.list';

/** The version of the program in a configuration folder, or null if there is none. */
export function installedProgramId(etc: string): string | null {
  const path = join(etc, PROGRAM_LIST);
  if (!existsSync(path)) return null;
  return createHash('sha256').update(readFileSync(path)).digest('hex').slice(0, 12);
}

/**
 * A checksum of the board's kind and command. It is public, and an argument may
 * be a password, so it is too short to confirm a guess. After a collision, the configuration's
 * digest still shows that the board is out of date.
 */
export function commandChecksum(board: BoardConfig): string {
  const command = board.kind === 'program' ? board.program : null;
  const text = JSON.stringify([board.kind, command]);
  return createHash('sha256').update(text).digest('hex').slice(0, 4);
}
