/** What a bundle says in place of what only a checkout can do: it has neither the sources nor the tools for that. */

import { configError } from '../../../firmware/config/config-error.ts';

const CHECKOUT = 'it needs the sources of Roost: use a checkout of them (git clone, npm ci)';

/** Of the commands that are left out. */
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
