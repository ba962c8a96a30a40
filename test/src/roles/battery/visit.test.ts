/** A reported pause explains a stall only while the battery really takes no charge. */

import { expect, test } from 'vitest';
import { beginVisit, updateVisit } from '../../../../src/roles/battery/visit.ts';

const paused = (batteryPercent: number, charging: boolean | null) => ({
  batteryPercent,
  charging,
  paused: true,
});

test.each([
  [31, null, true],
  [32, null, false],
  [32, true, false],
  [32, false, true],
])('a pause from 30 %% to %i %% with charging: %s counts: %s', (percent, charging, isPaused) => {
  const visit = updateVisit(beginVisit(0, paused(30, charging)), 1000, paused(percent, charging));
  expect(visit.isPaused).toBe(isPaused);
});

test('a voltage that has recovered before a timed visit proves no gain', () => {
  const report = { batteryPercent: 50, reading: 54, charging: null };
  const visit = beginVisit(0, report);
  expect(visit.hasGained).toBe(false);
  expect(updateVisit(visit, 60_000, { ...report, reading: 56 }).hasGained).toBe(true);
});

test('a new pause counts although the battery gained during the previous one', () => {
  const reports = [paused(40, null), { ...paused(41, null), paused: false }, paused(42, null)];
  const visit = reports.reduce(
    (before, report) => updateVisit(before, 1000, report),
    beginVisit(0, paused(30, null)),
  );
  expect(visit.isPaused).toBe(true);
});

const shown = (batteryPercent: number | null, isSettling = false) => ({
  batteryPercent,
  charging: null,
  isSettling,
});

test('a reading that returns to its earlier maximum is no progress', () => {
  const visit = [33, 31, 33].reduce(
    (before, percent, index) => updateVisit(before, 10 * (index + 1), shown(percent)),
    beginVisit(0, shown(30)),
  );
  expect([visit.maxPercent, visit.gainedAtMs]).toEqual([33, 10]);
});

test('a visit without a level counts from its first reading', () => {
  const visit = updateVisit(beginVisit(0, shown(null)), 10, shown(50));
  expect([visit.firstPercent, visit.gainedAtMs, visit.hasGained]).toEqual([50, 10, false]);
});

test('a voltage that recovers after docking does not prove that the pad works', () => {
  const recovered = updateVisit(beginVisit(0, shown(30, true)), 10, shown(34, true));
  expect([35, 36].map((percent) => updateVisit(recovered, 20, shown(percent)).hasGained)).toEqual([
    false,
    true,
  ]);
});

test('an alarm still explains a lack of current after the voltage has recovered', () => {
  const report = { batteryPercent: 63, charging: false, alarm: 'too hot' };
  const settling = { ...report, batteryPercent: 66, isSettling: true };
  const visit = updateVisit(beginVisit(0, report), 3000, settling);
  expect(updateVisit(visit, 60_000, { ...report, batteryPercent: 67 }).isPaused).toBe(true);
});
