/** Errors that a command prints without a stack trace, and errors that do not matter. */

import { realpathSync } from 'node:fs';

/** An error whose message is written for the user: what failed, where, and how to fix it. */
export class UserError extends Error {
  override readonly name = 'UserError';
  /** `usage` is a wrong option, `config` a local problem, and `unreachable` a broker, port or board. */
  readonly about: 'usage' | 'config' | 'unreachable';

  constructor(message: string, about: UserError['about']) {
    super(message);
    this.about = about;
  }
}

/** This machine cannot drive the board, whatever is plugged in. The message is for the user. */
export class BoardError extends Error {
  override readonly name = 'BoardError';
}

/** Null if `act` throws. Use it where a failure is harmless, or where other code reports it. */
export function attempt<T>(act: () => T): T | null {
  try {
    return act();
  } catch {
    return null;
  }
}

/** The path without links, or the path itself if it does not exist. */
export function realPath(path: string): string {
  return attempt(() => realpathSync(path)) ?? path;
}
