/**
 * The default scenario for hunting mutants: five robots that compete for one pad, all faults, and
 * enough time for a storm and the recovery after it.
 */

import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { LAN_TIMING } from '../../src/radio/timing.ts';
import type { Hunt } from './mutant.ts';

const DEFAULT_SCENARIO: Partial<Scenario> = {
  robots: 5,
  speed: 1200,
  forMs: 60_000,
  faults: ALL_FAULTS,
};

/** The scenario in which a mutant is hunted with this seed. */
export function huntScenario({ parts, shortLeases }: Hunt, seed: number): Scenario {
  const leases = shortLeases && { timing: { ...LAN_TIMING, dockedLeaseMs: LAN_TIMING.leaseMs } };
  return scenarioWith({ ...DEFAULT_SCENARIO, ...parts, ...leases, seed });
}
