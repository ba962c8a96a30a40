import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { bullies, voted, watch } from '../../../../sim/tour/experiments/detectors.ts';
import { sampled } from '../../../support/campaign.ts';

sampled(describe).each([1, 2, 3])('seed %i', (seed) => {
  test('only a detector that waits longer after each false suspicion stops making them', () => {
    const hours = 5;
    const fixed = watch('fixed (3 heartbeats)', seed, hours);
    const adaptive = watch('increasing (+1 per mistake)', seed, hours);
    const roost = watch('Roost', seed, hours);
    expect(adaptive.mistakes[0]).toBeGreaterThan(0);
    expect(adaptive.mistakes.slice(1)).toEqual([0, 0, 0, 0]);
    for (const { mistakes } of [fixed, roost]) expect(Math.min(...mistakes)).toBeGreaterThan(0);
    expect(adaptive.noticedMs).toBeGreaterThan(fixed.noticedMs);
    expect(roost.noticedMs).toBeLessThan(adaptive.noticedMs);
  });

  test('one broken link causes two leaders, unless a majority votes', () => {
    const forMs = 60_000 + 1000 * seed;
    expect(bullies(seed, forMs)).toEqual([3, 4]);
    const { leaders, epochs, visits } = voted(nodeCrypto, seed, forMs);
    expect(leaders).toEqual([4]);
    for (const [epoch, leadersOfIt] of epochs) expect(leadersOfIt.size, `${epoch}`).toBe(1);
    expect(new Set(visits).size).toBe(5);
  });
});
