/** Robots that are all alike, in the simulator: they draw their places while everything goes wrong. */
import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../firmware/platform/crypto.ts';
import { mixScenario } from '../../sim/campaign/mix.ts';
import { ALL_FAULTS } from '../../sim/faults/faults.ts';
import { run } from '../../sim/run/run.ts';
import { scenarioWith } from '../../sim/scenario/defaults.ts';
import type { Swarm } from '../../sim/world/swarm.ts';
import { inCampaign, sampled } from '../support/campaign.ts';

const anonymous = scenarioWith({ anonymous: true, robots: 7, forMs: 120_000, speed: 600 });

test('without faults, each robot gets a slot and charges', () => {
  let swarm: Swarm | null = null;
  const observe = (made: Swarm) => {
    swarm = made;
    return [];
  };
  const result = run(anonymous, { crypto: nodeCrypto, observe });
  expect(result.failure).toBeNull();
  const { robots } = swarm as unknown as Swarm;
  const running = robots.filter(({ dead }) => !dead);
  const slots = running.map(({ index }) => index);
  expect(new Set(slots).size).toBe(5);
  expect(Math.max(...slots)).toBeLessThan(7);
  // Not those that the machines have by their numbers.
  expect(slots).not.toEqual(running.map(({ station }) => station));
  expect(result.entries).toBeGreaterThan(10);
});

describe('with all faults', () => {
  sampled(test).each([1, 2, 3, 4, 5, 6])('seed %i violates no guarantee', (seed) => {
    const storm = mixScenario({ ...anonymous, faults: ALL_FAULTS }, seed, new Set());
    expect(run(storm, { crypto: nodeCrypto }).failure).toBeNull();
  });

  sampled(test).each([3100, 3398])(
    'replayed frames of an unknown incarnation do not stop the pad: seed %i',
    (seed) => {
      const long = scenarioWith({ anonymous: true, forMs: 30_000, faults: ALL_FAULTS });
      expect(run(mixScenario(long, seed, new Set()), { crypto: nodeCrypto }).failure).toBeNull();
    },
  );

  inCampaign(() => {
    test('two robots with new disks join together while only a bare majority is left (seed 2240)', () => {
      const long = scenarioWith({ anonymous: true, forMs: 180_000, faults: ALL_FAULTS });
      expect(run(mixScenario(long, 2240, new Set()), { crypto: nodeCrypto }).failure).toBeNull();
    });
  });
});
