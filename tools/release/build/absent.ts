/**
 * Stubs that replace the tools that the bundle for boards leaves out.
 */

import { configError } from '../../../firmware/config/index.ts';

const HINT = 'run it on your computer, using the npm package or a source checkout';

/** Replaces the action of an omitted command. */
export function run(): never {
  throw configError('this command', 'not available in the firmware installed on a board', HINT);
}

export function buildRelease(): never {
  throw configError(
    'roost flash',
    'cannot build a release on a board',
    'run roost build on your computer, and pass the package with --image',
  );
}

export const packageBytes = buildRelease;
export const packageFile = buildRelease;
