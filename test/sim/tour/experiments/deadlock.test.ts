import { describe, expect, test } from 'vitest';
import { dayOf, RULES, type Rule } from '../../../../sim/tour/experiments/deadlock.ts';
import { sampled } from '../../../support/campaign.ts';

const DAYS = Array.from({ length: 30 }, (_, day) => 1000 + day);

sampled(describe, 3).each(DAYS)('with seed %i', (seed) => {
  test('taking locks in any order causes a deadlock within a day', () => {
    const { stuckAtMs, jobs } = dayOf('any order', seed);
    expect(stuckAtMs).not.toBeNull();
    expect(jobs.every(({ beganMs }) => beganMs <= stuckAtMs!)).toBe(true);
  });

  test.each(['fixed order', 'both together'] as const)('%s: no deadlock occurs', (rule) => {
    const { stuckAtMs, jobs } = dayOf(rule, seed);
    expect(stuckAtMs).toBeNull();
    expect(jobs.length).toBeGreaterThan(300);
  });
});

test.each(Object.keys(RULES) as Rule[])('%s: no two robots share a resource', (rule) => {
  for (const thing of ['corridor', 'pad'] as const) {
    const users = dayOf(rule, DAYS[0]!).jobs.filter(({ needs }) => needs.includes(thing));
    expect(users.length).toBeGreaterThan(1);
    users.forEach(({ beganMs }, next) => {
      if (next > 0) expect(beganMs).toBeGreaterThanOrEqual(users[next - 1]!.endMs);
    });
  }
});
