/**
 * Stubs that replace the tools that the bundle for boards leaves out.
 */

import { configError } from '../../../firmware/config/index.ts';

const HINT = 'run it on your computer, from the npm package or a checkout';

/** Replaces the action of an omitted command. */
export function run(): never {
  throw configError('this command', 'it is not part of the release on a board', HINT);
}

export function buildRelease(): never {
  throw configError(
    'roost flash',
    'a board cannot build a release',
    'name a package with --image, which roost build makes on your computer',
  );
}

export const packageBytes = buildRelease;
export const packageFile = buildRelease;
