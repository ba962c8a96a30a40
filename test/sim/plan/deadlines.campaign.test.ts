/** Shorter runs of `npm run bench -- --only deadlines`, and other batteries and fleets. */
import { expect, test } from 'vitest';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { deadlineWeekOf, judgeWeek } from './deadline-weeks.ts';

const DAYS = 3;

test('six robots on two pads are full by 07:00, work more than parked ones, and dock less', () => {
  const [deadline, park, window] = (['deadline', 'park', 'window'] as const).map((way) =>
    judgeWeek(deadlineWeekOf(way, 1, DAYS)),
  );
  expect(deadline).toMatchObject({ failure: null, ranEmpty: 0 });
  expect(deadline!.results.map(({ status }) => status)).toEqual(Array(6 * DAYS).fill('reached'));
  expect(Math.min(...deadline!.levels)).toBeGreaterThanOrEqual(95);
  expect(deadline!.workShare).toBeGreaterThan(park!.workShare);
  expect(deadline!.dockings.atNight).toBeLessThan(0.85 * window!.dockings.atNight);
});

test.each<[string, Partial<Scenario>, number]>([
  ['a lower level', { schedule: [{ by: '07:00', chargeTo: 80 }] }, 80],
  ['reported jobs', { jobs: { jobMs: 1_200_000, idleMs: 600_000, reports: true } }, 95],
  ['a coarse gauge', { robots: 4, battery: { chemistry: 'li-ion', gauge: 'stepped' } }, 90],
  [
    'a voltage gauge',
    { robots: 4, battery: { chemistry: 'li-ion', gauge: 'voltage', measured: true } },
    90,
  ],
])('with %s, a deadline that is reached has its true level', (_what, change, level) => {
  const { failure, results } = judgeWeek({ ...deadlineWeekOf('deadline', 2, DAYS), ...change });
  const reached = results.filter(({ status }) => status === 'reached');
  expect(failure).toBeNull();
  expect(reached.length).toBeGreaterThanOrEqual(0.9 * results.length);
  expect(Math.min(...reached.map(({ percent }) => percent))).toBeGreaterThanOrEqual(level);
});

test('with too few pads, every miss is announced, no battery runs empty, and work goes on', () => {
  const week = judgeWeek({ ...deadlineWeekOf('deadline', 3, DAYS), robots: 5, pads: 1 });
  const missed = week.results.filter(({ status }) => status === 'missed');
  expect(week).toMatchObject({ failure: null, ranEmpty: 0 });
  expect(missed.length).toBeGreaterThan(0);
  expect(missed.filter(({ warnedMs }) => !warnedMs)).toEqual([]);
  expect(week.workShare).toBeGreaterThan(0.5);
});
