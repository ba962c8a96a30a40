/**
 * A lock on the board that keeps two machines from flashing it at the same time.
 *
 * A process on the board holds the lock while its stdin is open, so the lock always ends with the
 * connection and is never left stale. `--all` locks every board first, so two concurrent runs
 * cannot restart different members at once.
 */

import { PassThrough } from 'node:stream';
import type { BoardShell } from './board-shell.ts';
import { FlashError } from './flash-error.ts';

export interface BoardLock {
  release(): Promise<void>;
}

const HOLD = [
  'mkdir -p "$ROOST_ROOT/run"',
  'exec 9> "$ROOST_ROOT/run/roost-flash.lock"',
  'flock -n 9 || { echo taken; exit 0; }',
  'echo held',
  'exec cat > /dev/null',
].join('\n');

/** Rejects with a FlashError if the lock is taken. */
export async function lockBoard(shell: BoardShell): Promise<BoardLock> {
  const input = new PassThrough();
  const first = Promise.withResolvers<string>();
  const running = shell.run(HOLD, { asRoot: true, input, onLine: first.resolve });
  // The rejection is handled below. This avoids an unhandled rejection later.
  running.catch(() => {});
  const said = await Promise.race([first.promise, running.then(({ stderr }) => stderr)]);
  if (said === 'held')
    return {
      async release() {
        input.end();
        await running.catch(() => {});
      },
    };
  input.end();
  throw new FlashError(
    'refused',
    said === 'taken'
      ? lockedText(shell.shown)
      : `${shell.shown}: cannot lock the board for flashing: ${said.trim()}`,
  );
}

export function lockedText(board: string): string {
  return `${board}: this board is already being flashed; try again when it has finished`;
}
