/** A campaign with imperfect robots keeps every promise (docs/inside/simulator.md). */
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { type MixedPart, mixScenario } from '../../sim/campaign/mix.ts';
import { faultsOf } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

const BODIES = faultsOf(['bodies']);

test.each<[string, number, Partial<Scenario>]>([
  ['alone', 50, { faults: BODIES }],
  ['with all other faults', 20, { faults: faultsOf(['all', 'bodies']) }],
  ['at real-life durations', 2, { faults: BODIES, robots: 4, speed: 1, forMs: 12 * 3_600_000 }],
])('%s, %i seeds', (_, seeds, parts) => {
  const given = new Set(Object.keys(parts) as MixedPart[]);
  for (let seed = 1; seed <= seeds; seed += 1) {
    const scenario = mixScenario(scenarioWith(parts), seed, given);
    const { failure, outcomes } = run(scenario, { crypto: nodeCrypto });
    expect(failure, `seed ${seed}`).toBeNull();
    expect(outcomes.chargesCompleted, `seed ${seed}`).toBeGreaterThan(0);
  }
});
