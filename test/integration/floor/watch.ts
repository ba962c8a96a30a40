/** Waits by the floor's clock, which pauses while this computer stalls. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Floor } from '../../../sim/floor/index.ts';

/** Waits for at most this time, and returns what it has found. */
export type Watch = <Found>(seconds: number, find?: () => Found) => Promise<Found | undefined>;

export function watcherOf({ room }: Pick<Floor, 'room'>): Watch {
  return async (seconds, find) => {
    for (const endMs = room.nowMs + 1000 * seconds; room.nowMs < endMs; await sleep(50)) {
      const found = find?.();
      if (found) return found;
    }
    return undefined;
  };
}
