/** The reproducible experiments, each of which demonstrates one idea of distributed coordination. */

import type { Crypto } from '../../../src/wire/crypto.ts';
import { deadlock } from './deadlock.ts';
import { detectors } from './detectors.ts';
import { drift } from './drift.ts';
import { leases } from './leases.ts';
import { loss } from './loss.ts';
import { partitions } from './partitions.ts';
import { quorums } from './quorums.ts';

interface Experiment {
  /** The topic's name in `roost compare`. */
  readonly name: string;
  /** Returns deterministic text without a trailing newline. `crypto` is for Roost's own code. */
  run(crypto: Crypto): string;
}

const RUNS = { loss, leases, drift, detectors, quorums, partitions, deadlock };

/** In reading order. */
export const EXPERIMENTS: readonly Experiment[] = Object.entries(RUNS).map(([name, run]) => ({
  name,
  run,
}));
