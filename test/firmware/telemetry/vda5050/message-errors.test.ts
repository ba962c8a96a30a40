import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { refusalLog } from '../../../../firmware/telemetry/vda5050/message-errors.ts';

beforeEach(() => {
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
});

test('the first refusal is logged immediately, and later ones as a count', () => {
  const reported: string[] = [];
  const refusals = refusalLog((message) => reported.push(message), 1000);
  for (let i = 0; i < 1000; i++) refusals.note(`nonsense ${i}`);
  expect(reported).toEqual(['nonsense 0']);
  vi.advanceTimersByTime(1000);
  expect(reported.slice(1)).toMatchInlineSnapshot(`
    [
      "999 more rejected since the last warning",
    ]
  `);
  refusals.note('too soon');
  vi.advanceTimersByTime(1000);
  expect(reported.slice(2)).toEqual([reported[1]!.replace('999', '1')]);
  vi.advanceTimersByTime(1000);
  refusals.note('late');
  expect(reported.slice(3)).toEqual(['late']);
  refusals.close();
  expect(vi.getTimerCount()).toBe(0);
});
