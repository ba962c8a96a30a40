import { expect, test } from 'vitest';
import { WaitTracker } from '../../../sim/run/waits.ts';

/** r1 requests p1, withdraws at 10 s, requests p2 at `atMs`, and is admitted at 30 s. */
function spansWithSecondRequest(atMs: number) {
  const tracker = new WaitTracker<string>();
  tracker.note('r1', { event: 'request', pad: 'p1', atMs: 0 });
  tracker.note('r1', { event: 'body', phase: 'working', atMs: 10_000 });
  tracker.note('r1', { event: 'request', pad: 'p2', atMs });
  tracker.note('r1', { event: 'enter', pad: 'p2', atMs: 30_000 });
  return tracker.until(60_000).map(({ fromMs, toMs }) => `${fromMs}..${toMs}`);
}

test('a wait continues if the robot changes queues within one step', () => {
  expect(spansWithSecondRequest(10_000)).toEqual(['0..30000']);
});

test('a wait ends if the robot works before its next request', () => {
  expect(spansWithSecondRequest(20_000)).toEqual(['0..10000', '20000..30000']);
});
