/**
 * Tells which of the program's functions has started the running code, and has the two exceptions to
 * the rule that its work ends with it. bin/index.ts includes this file.
 */

import { AsyncLocalStorage } from 'node:async_hooks';

export interface Scope {
  /** How many calls of `uninterrupted` are running. */
  uninterrupted: number;
}

const KEY: unique symbol = Symbol.for('roost.scopes');
const shared: typeof globalThis & { [KEY]?: AsyncLocalStorage<Scope | null> } = globalThis;
// Each of the package's bundles has its own copy of this module.
shared[KEY] ??= new AsyncLocalStorage();
export const scopes = shared[KEY];

/** Calls `start`, whose timers, processes and workers then outlive the calling function. */
export function background<Result>(start: () => Result): Result {
  return scopes.run(null, start);
}

/** Calls `task`, and gives it up to 3 s to finish if Roost interrupts the calling function. */
export async function uninterrupted<Result>(task: () => Result): Promise<Awaited<Result>> {
  const scope = scopes.getStore() ?? { uninterrupted: 0 };
  scope.uninterrupted += 1;
  try {
    return await task();
  } finally {
    scope.uninterrupted -= 1;
  }
}
