import { expect, test } from 'vitest';
import { DriftingClock } from '../../../sim/world/clock.ts';
import { LocalTimer } from '../../../sim/world/local-timer.ts';
import { Schedule } from '../../../sim/world/schedule.ts';

/** Runs a timer that always sets its next deadline `aheadMs` from now. */
function repeatTimer(aheadMs: number): void {
  const schedule = new Schedule();
  const clock = new DriftingClock(schedule, 1, 0);
  const timer: LocalTimer = new LocalTimer(schedule, clock, () =>
    timer.set(clock.nowMs() + aheadMs),
  );
  timer.set(100);
  schedule.run(Number.POSITIVE_INFINITY, () => schedule.eventCount > 3_000_000);
}

test.each([-1, 0])('a run fails if a deadline is always %i ms ahead', (aheadMs) => {
  expect(() => repeatTimer(aheadMs)).toThrow();
});

test('a run may have any number of events while its time advances', () => {
  expect(() => repeatTimer(0.01)).not.toThrow();
});
