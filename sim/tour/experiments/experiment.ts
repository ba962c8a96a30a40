/** A reproducible experiment that demonstrates one idea of distributed coordination. */
import type { Crypto } from '../../../src/wire/crypto.ts';

export interface Experiment {
  /** The topic's name in `roost compare`. */
  readonly name: string;
  /** Returns deterministic text without a trailing newline. `crypto` is for Roost's own code. */
  run(crypto: Crypto): string;
}

/**
 * The seed of the printed experiments. Their claims hold for any seed and are tested with others.
 */
export const SEED = 1;
