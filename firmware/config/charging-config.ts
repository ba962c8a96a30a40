/** The resolved charging settings of a swarm. */

import type { PolicyName } from '../../src/roles/charging/policy.ts';

export interface ChargingConfig {
  /** All in percent of the battery; criticalBelow < requestBelow < chargeTo. */
  readonly requestBelow: number;
  readonly chargeTo: number;
  readonly criticalBelow: number;
  /** Decides which robot is next. Defaults to `level`. */
  readonly policy?: PolicyName | undefined;
  /** Present only if set, because the defaults differ between robots. */
  readonly approachMs?: number | undefined;
  readonly settleMs?: number | undefined;
}
