/** A replay ignores the wording of messages, so that traces of older releases still match. */
import { expect, test } from 'vitest';
import { matchesRecord } from '../../../sim/replay/compare.ts';

test.each([
  [true, { event: 'alarm', reason: 'old' }, { event: 'alarm', reason: 'new', code: 'a' }],
  [
    true,
    { event: 'alarm', reason: 'old', code: 'a' },
    { event: 'alarm', reason: 'new', code: 'a' },
  ],
  [false, { event: 'alarm', reason: 'x', code: 'a' }, { event: 'alarm', reason: 'x', code: 'b' }],
  [false, { event: 'alarm', reason: 'x' }, { event: 'twin', reason: 'x' }],
  [true, { event: 'twin', reason: 'old' }, { event: 'twin', reason: 'new' }],
  [true, { event: 'reply', ticket: 1, error: 'old' }, { event: 'reply', ticket: 1, error: 'new' }],
  [false, { event: 'reply', ticket: 1, error: 'x' }, { event: 'reply', ticket: 2, error: 'x' }],
  [false, { event: 'reply', ticket: 1, error: null }, { event: 'reply', ticket: 1, error: 'x' }],
  [false, { event: 'reply', ticket: 1, error: 'x' }, { event: 'reply', ticket: 1, error: null }],
  [
    true,
    { event: 'body', phase: 'leaving' },
    { event: 'body', phase: 'leaving', leaveReason: 'full' },
  ],
  [
    false,
    { event: 'body', phase: 'fault' },
    { event: 'body', phase: 'leaving', leaveReason: 'full' },
  ],
  [false, { event: 'body', leaveReason: 'share' }, { event: 'body', leaveReason: 'full' }],
  [false, { event: 'exit', reason: 'done' }, { event: 'exit', reason: 'lease-over' }],
])('%s: recorded %j, replayed %j', (matches, recorded, replayed) => {
  expect(matchesRecord(recorded, replayed)).toBe(matches);
});
