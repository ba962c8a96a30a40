/**
 * One hand at a board at a time: while it is held, whoever else wants to flash it is refused, on whatever machine they sit.
 *
 * A process there holds a lock for as long as its input is open. So the lock ends with the connection, however that ends,
 * and none is ever left behind. Without the board's lock two laptops could switch it under each other's hands; with the
 * locks of all boards (`--all`) they cannot take the swarm apart from two ends.
 */

import { PassThrough } from 'node:stream';
import type { BoardShell } from './board-shell.ts';
import { FlashError } from './flash-error.ts';

export interface Held {
  release(): Promise<void>;
}

const HOLD = [
  'mkdir -p "$ROOST_ROOT/run"',
  'exec 9> "$ROOST_ROOT/run/roost-flash.lock"',
  'flock -n 9 || { echo taken; exit 0; }',
  'echo held',
  'exec cat > /dev/null',
].join('\n');

/** Rejects with a FlashError when somebody else has it. */
export async function holdBoard(shell: BoardShell): Promise<Held> {
  const input = new PassThrough();
  const first = Promise.withResolvers<string>();
  const running = shell.run(HOLD, { asRoot: true, input, onLine: first.resolve });
  // It is told apart below; without a listener the process would end of it.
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
      ? `${shell.shown}: somebody is flashing it just now; wait for the end of that`
      : `${shell.shown}: its lock cannot be had: ${said.trim()}`,
  );
}
