/** Supplies Roost's Node.js and the package `roost` to a user's program, which then needs no `npm install`. */

import { readFileSync } from 'node:fs';
import { delimiter, dirname, resolve } from 'node:path';
import { wakeOnEvents } from '../serial/wake-on-events.ts';
import type { ProgramConnection } from './link.ts';

/** Where this installation keeps the package `roost`: bin/index.ts, or its bundle. */
export const LIBRARY_URL: URL = new URL('../../bin/index.ts', import.meta.url);
const JOHNNY_FIVE_URL = new URL('../link/johnny-five.ts', import.meta.url);

const SCRIPT = /\.[cm]?[jt]s$/;
const NAMED_IMPORT =
  /\b(?:runRobot|joinSwarm|joinSwarmAsPad)\b[^{}]*\}\s*(?:from|=\s*(?:require|await import)\s*\()\s*['"]roost['"]/;
const QUALIFIED_CALL = /\.(?:runRobot|joinSwarm|joinSwarmAsPad)\s*\(/;

export function importsLibrary(source: string): boolean {
  return /['"]roost['"]/.test(source) && (NAMED_IMPORT.test(source) || QUALIFIED_CALL.test(source));
}

/** The script in this command that imports `runRobot`, `joinSwarm` or `joinSwarmAsPad`. */
export function libraryScript(command: readonly string[], folder: string): string | undefined {
  // An argument may be a shell's command line.
  const words = command.flatMap((word) => [word, ...word.split(/['"]/), ...word.split(/[\s;]/)]);
  return words
    .filter((word) => SCRIPT.test(word))
    .map((word) => resolve(folder, word))
    .find((path) => importsLibrary(textOf(path)));
}

/** Any other program keeps the machine's own Node.js, for which its native modules were built. */
export function usesLibrary(command: ProgramConnection & { kind: 'program' }): boolean {
  return command.usesLibrary ?? libraryScript(command.program, command.folder) !== undefined;
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    // Node.js reports a missing script itself.
    return '';
  }
}

/** The variables for a program that uses the library. */
export function runtimeEnvironment(): NodeJS.ProcessEnv {
  const { PATH = '', NODE_OPTIONS = '' } = process.env;
  return {
    PATH: [dirname(process.execPath), PATH].join(delimiter),
    NODE_OPTIONS: `${NODE_OPTIONS} --import=${resolverUrl()}`.trim(),
    ROOST_STARTED_BY: 'program',
  };
}

/** A module that makes the package `roost` available to all that are imported after it. */
export function resolverUrl(): string {
  return `data:text/javascript,${encodeURIComponent(resolverSource())}`;
}

/**
 * The project's own johnny-five takes precedence. Its own serialport gets the fix that Roost's has.
 * On the floor, `NAME.floor.ts` replaces `NAME.ts`.
 */
function resolverSource(): string {
  return `import { existsSync } from 'node:fs';
import module from 'node:module';
const library = ${JSON.stringify(LIBRARY_URL.href)};
const supplied = (url) => ({ url, shortCircuit: true });
const onFloor = (found, parent) => {
  const url = found.url.replace(/\\.[cm]?[jt]s$/, '.floor$&');
  return url.startsWith('file:') && url !== parent && existsSync(new URL(url)) ? { ...found, url } : found;
};
module.registerHooks({
  resolve(name, context, next) {
    if (name === 'roost') return supplied(library);
    if (name === 'roost/floor' || name === 'roost/testing')
      return supplied(library.replace(/index(?=\\.\\w+$)/, name.slice(6)));
    if (name === './poller' && context.parentURL?.includes('/@serialport/bindings-cpp/'))
      queueMicrotask(() => (${wakeOnEvents})(module.createRequire(context.parentURL)('./poller.js').Poller.prototype));
    try {
      const found = next(name, context);
      return process.env.FLOOR_SOCKET ? onFloor(found, context.parentURL) : found;
    } catch (error) {
      if (name !== 'johnny-five') throw error;
      return supplied(${JSON.stringify(JOHNNY_FIVE_URL.href)});
    }
  },
});`;
}
