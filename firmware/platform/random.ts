/** Random numbers from the operating system, fetched in blocks because single calls are slow. */

import { randomFillSync } from 'node:crypto';
import type { Random } from '../../src/runtime/ports.ts';

const BLOCK_WORDS = 64;

/** Every member, and every incarnation of a member, gets an independent sequence. */
export function systemRandom(): Random {
  const words = new Uint32Array(BLOCK_WORDS);
  let next = BLOCK_WORDS;
  return {
    uint32() {
      if (next === BLOCK_WORDS) {
        randomFillSync(words);
        next = 0;
      }
      const word = words[next]!;
      words[next] = 0;
      next += 1;
      return word;
    },
  };
}

/** A source of fractions in [0, 1), like Math.random. */
export function fractionsOf(random: Random): () => number {
  return () => random.uint32() / 2 ** 32;
}
