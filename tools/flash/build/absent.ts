/**
 * Stubs that replace checkout-only modules in a bundle, which has neither sources nor build tools.
 */

import { configError } from '../../../firmware/config/index.ts';

const CHECKOUT = 'it needs the sources of Roost: use a checkout of them (git clone, npm ci)';

/** Replaces the action of an omitted command. */
export function run(): never {
  throw configError('this command', 'it is not part of what is installed here', CHECKOUT);
}

export function buildRelease(): never {
  throw configError(
    'roost flash',
    'there is nothing here to build a release from',
    'name a package with --image, which roost build of a checkout makes',
  );
}

export const packageBytes = buildRelease;
export const packageFile = buildRelease;
