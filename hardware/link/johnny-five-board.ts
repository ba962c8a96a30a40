/**
 * Creates and disposes of a johnny-five Board on a ready IO plugin.
 *
 * Without `sigint: false`, the Board would exit the process on SIGINT before the member has saved
 * its state. Without `repl: false`, it would read from the terminal.
 */

import five, { type Board } from 'johnny-five';
import type { Io } from './io.ts';

/** @types/johnny-five lacks some options and members of Board. */
interface BoardOptions {
  readonly io: Io;
  readonly repl: false;
  readonly sigint: false;
  readonly debug: false;
}

interface BoardInternals {
  timer: ReturnType<typeof setTimeout> | null;
  /** Every component created on this board. */
  readonly register: { board: unknown; io: unknown }[];
  removeAllListeners(): void;
}

interface BoardClass {
  new (options: BoardOptions): Board;
  readonly cache: Board[];
  readonly Pins: { readonly normalize: { clear(): void } };
}

const JohnnyFive = five.Board as unknown as BoardClass;

/** `onReady` is called once, asynchronously. `onError` is called for each `error` event. */
export function makeBoard(io: Io, onReady: () => void, onError: (text: string) => void): Board {
  const board = new JohnnyFive({ io, repl: false, sigint: false, debug: false });
  board.on('ready', onReady);
  board.on('error', (error: Error) => onError(error?.message ?? 'unknown error'));
  return board;
}

/**
 * Unlinks a Board from johnny-five's global tables, which otherwise keep every Board, component and
 * plugin forever. That would leak 14 kB per connection, and a bad cable causes thousands a day.
 */
export function disposeBoard(board: Board): void {
  const inside = board as unknown as BoardInternals;
  if (inside.timer !== null) clearTimeout(inside.timer);
  inside.removeAllListeners();
  const index = JohnnyFive.cache.indexOf(board);
  if (index >= 0) JohnnyFive.cache.splice(index, 1);
  // A per-board cache that is refilled on demand.
  JohnnyFive.Pins.normalize.clear();
  // Deferred: the drivers have not been notified yet, and may still turn their outputs off.
  setImmediate(() => {
    for (const component of inside.register.splice(0)) {
      component.board = DEAD;
      component.io = DEAD;
    }
  });
}

/** A no-op replacement for the board and the plugin, so that a disposed component does nothing. */
const DEAD: unknown = new Proxy(() => {}, {
  get: (_, name) => (name === Symbol.toPrimitive ? () => 0 : DEAD),
  apply: () => undefined,
});
