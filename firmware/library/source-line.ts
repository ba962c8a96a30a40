/** Locates an error in the owner's code. */

import { getCallSites } from 'node:util';

/** Frames of Node.js, of installed packages, and of a checkout of Roost. */
const FOREIGN = /node:|node_modules|\/(hardware\/link\/|sim\/testing\/|bin\/floor\.ts)/;
/** The library's sources, or a release's bundles, in which `import.meta` points elsewhere. */
const OWN_FOLDER = getCallSites(1)[0]!.scriptName.replace(/[^/]*$/, '');

/** Such as ` at motors.ts:12`, for the innermost frame of the program; empty if there is none. */
export function atSourceLine(error: unknown): string {
  const lines = error instanceof Error ? (error.stack ?? '').split('\n') : [];
  const location = lines
    .filter((line) => !FOREIGN.test(line) && !line.includes(OWN_FOLDER))
    .map((line) => /^\s+at .*\/([^/]+:\d+):\d+\)?$/.exec(line)?.[1])
    .find((found) => found !== undefined);
  return location ? ` at ${location}` : '';
}
