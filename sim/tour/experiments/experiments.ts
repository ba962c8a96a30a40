/** All experiments, in reading order. */

import { deadlock } from './deadlock.ts';
import { detectors } from './detectors.ts';
import { drift } from './drift.ts';
import type { Experiment } from './experiment.ts';
import { leases } from './leases.ts';
import { loss } from './loss.ts';
import { partitions } from './partitions.ts';
import { quorums } from './quorums.ts';

export const EXPERIMENTS: readonly Experiment[] = [
  loss,
  leases,
  drift,
  detectors,
  quorums,
  partitions,
  deadlock,
];
