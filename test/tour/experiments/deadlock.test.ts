import { expect, test } from 'vitest';
import { dayOf, RULES, type Rule } from '../../../tour/experiments/deadlock.ts';
import { sample } from '../../support/campaign.ts';

const DAYS = sample(
  Array.from({ length: 30 }, (_, day) => 1000 + day),
  3,
);

test('taking locks in any order causes a deadlock within a day', () => {
  for (const seed of DAYS) {
    const { stuckAtMs, jobs } = dayOf('any order', seed);
    expect(stuckAtMs, `seed ${seed}`).not.toBeNull();
    expect(jobs.every(({ beganMs }) => beganMs <= stuckAtMs!)).toBe(true);
  }
});

test.each(['fixed order', 'both together'] as const)('%s: no deadlock occurs', (rule) => {
  for (const seed of DAYS) {
    const { stuckAtMs, jobs } = dayOf(rule, seed);
    expect(stuckAtMs, `seed ${seed}`).toBeNull();
    expect(jobs.length).toBeGreaterThan(300);
  }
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
