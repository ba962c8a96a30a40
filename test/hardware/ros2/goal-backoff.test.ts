import { expect, test } from 'vitest';
import { GoalBackoff } from '../../../hardware/ros2/goal-backoff.ts';

const WEEK_MS = 7 * 24 * 3_600_000;
const FOUND = { values: {} };

test.each([
  ['no-server', 'missing', 16],
  ['no-server', FOUND, 30],
  ['no-server', 'none', 85],
  ['unanswered', 'missing', 8],
  ['unanswered', FOUND, 30],
  ['unanswered', 'none', 30],
] as const)(
  'a week of %s goals with the lookup %j leaks at most %d clients',
  (failure, listing, limit) => {
    const backoff = new GoalBackoff();
    let goals = 0;
    for (let nowMs = 0; nowMs < WEEK_MS; nowMs += 4000) {
      if (!backoff.admit(listing, nowMs)) continue;
      backoff.noteFailure(failure, nowMs);
      goals += 1;
    }
    expect(goals).toBeLessThanOrEqual(limit);
    if (listing !== FOUND) expect(backoff.admit(FOUND, WEEK_MS)).toBe(true);
  },
);
