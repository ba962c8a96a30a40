/** Members come and go in the middle of all faults, and every promise is kept (docs/protocol.md). */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { Swarm } from '../../sim/world/swarm.ts';

/** In these many members come and go. */
const FIRST = 30;
const SEEDS = 12;

/** The most versions of the roster that one of the seeds has come to. */
function maxVersions(parts: Partial<Scenario>): number {
  const swarms: Swarm[] = [];
  const observe = (swarm: Swarm) => {
    swarms.push(swarm);
    return [];
  };
  for (let seed = FIRST; seed < FIRST + SEEDS; seed += 1) {
    const scenario = scenarioWith({ robots: 7, speed: 600, forMs: 180_000, ...parts, seed });
    const { failure } = run(scenario, { crypto: nodeCrypto, observe });
    expect(failure, `seed ${seed}`).toBeNull();
  }
  return Math.max(...swarms.map(({ members }) => members.version));
}

describe.each(['controller', 'robots'] as const)('guard: %s', (guard) => {
  test('roster changes violate no guarantee under all faults', () => {
    expect(maxVersions({ guard, faults: [...ALL_FAULTS, 'change-members'] })).toBeGreaterThan(5);
  });

  test('roster changes violate no guarantee while members cannot hear each other', () => {
    const faults = ['crash', 'partition', 'one-way', 'change-members'] as const;
    expect(maxVersions({ guard, faults })).toBeGreaterThan(5);
  });
});
