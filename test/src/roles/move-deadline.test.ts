import { expect, test } from 'vitest';
import { MoveDeadline } from '../../../src/roles/robot/move-deadline.ts';

/** The limit of the next approach, which then times out. */
function failS(
  deadline: MoveDeadline,
  tripS: number | null,
  { isCritical = false, othersWait = false } = {},
): number {
  deadline.beginApproach(tripS === null ? null : tripS * 1000, 0);
  deadline.isApproachOver({ isCritical, nowMs: 0 }, othersWait);
  deadline.noteTimeout();
  return deadline.dueMs! / 1000;
}

function approachS(tripS: number | null, timeouts = 0, approachMs?: number): number {
  const deadline = new MoveDeadline(approachMs);
  for (let count = 0; count < timeouts; count += 1) deadline.noteTimeout();
  return failS(deadline, tripS);
}

test('an approach has ten times a short trip, three times a long one, and time to dock', () => {
  expect([1, 30, 120, 1000, null].map((trip) => approachS(trip))).toEqual([
    20, 310, 610, 3010, 610,
  ]);
});

test('timeouts double a derived limit up to half an hour, and never a configured one', () => {
  expect([1, 2, 20].map((timeouts) => approachS(1, timeouts))).toEqual([40, 80, 1800]);
  expect(approachS(1000, 3)).toBe(3010);
  expect(approachS(1, 3, 45_000)).toBe(45);
});

test('a doubled limit ends as soon as another robot waits', () => {
  const deadline = new MoveDeadline(undefined);
  failS(deadline, 1);
  deadline.beginApproach(1000, 0);
  const overdue = { isCritical: false, nowMs: 21_000 };
  expect(deadline.isApproachOver(overdue, false)).toBe(false);
  expect(deadline.isApproachOver(overdue, true)).toBe(true);
});

test.each([
  [false, undefined, [20, 20, 20, 20, 20, 20]],
  [true, undefined, [20, 20, 20, 1800, 20, 20]],
  [true, 20_000, [20, 20, 20, 20, 20, 20]],
])('while others wait, with isCritical %s and approachMs %s: %j', (isCritical, ms, limits) => {
  const deadline = new MoveDeadline(ms);
  const play = () => limits.map(() => failS(deadline, 1, { isCritical, othersWait: true }));
  expect(play()).toEqual(limits);
  deadline.arrived(0);
  expect(play()).toEqual(limits);
});

test('leave is repeated at growing intervals of up to a minute', () => {
  const deadline = new MoveDeadline(undefined);
  const gaps = [0, 1, 2, 3, 4, 2000].map((repeats) => {
    while (deadline.repeats < repeats) deadline.noteRepeat();
    deadline.beginLeave(9500, 0);
    return deadline.dueMs! / 1000;
  });
  expect(gaps).toEqual([10, 10, 20, 40, 60, 60]);
});
