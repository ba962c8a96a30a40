/** One idea of distributed coordination as an experiment that anybody can run again, to the last digit. */
import type { Crypto } from '../../../src/wire/crypto.ts';

export interface Lesson {
  /** What `roost compare` calls it. */
  readonly name: string;
  /** Measures, and returns lines of text, the same each time, with no newline after the last. `crypto` is for Roost's own code. */
  run(crypto: Crypto): string;
}

/** For chance in printed lessons. What they claim holds for any seed, and is tested with others. */
export const SEED = 1;
