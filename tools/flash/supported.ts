/** The oldest release that can share a swarm with this one is 0.7.0. */

import { FlashError } from '../shell/flash-error.ts';

/** `releases` are the versions or IDs that the board runs and would get. */
export function requireSupported(
  id: string,
  releases: readonly (string | null | undefined)[],
): void {
  const old = releases.find((release) => /^0\.[1-6]\./.test(release ?? ''));
  if (old)
    throw new FlashError(
      'refused',
      `${id} cannot be updated from or to release ${old}; flash it with Roost 0.7.0 first (docs/reference/upgrading.md). No board was changed`,
    );
}
