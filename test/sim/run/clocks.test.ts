/** What the two papers prove of their clocks, for random executions. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import * as vector from '../../../monitor/viewer/vector-time.ts';
import * as lamport from '../../../sim/run/lamport.ts';
import { type Event, execution, MEMBERS, pastsOf } from './execution.ts';

function lamportTimesOf(events: readonly Event[]): number[] {
  const clocks = Array.from({ length: MEMBERS }, () => lamport.START);
  const times: number[] = [];
  for (const { member, heard } of events) {
    const clock = clocks[member]!;
    const time = heard === null ? lamport.tick(clock) : lamport.hear(clock, times[heard]!);
    clocks[member] = time;
    times.push(time);
  }
  return times;
}

function vectorTimesOf(events: readonly Event[]): vector.VectorTime[] {
  const clocks = Array.from({ length: MEMBERS }, () => vector.start(MEMBERS));
  const times: vector.VectorTime[] = [];
  for (const { member, heard } of events) {
    const clock = clocks[member]!;
    const time =
      heard === null ? vector.tick(clock, member) : vector.receive(clock, times[heard]!, member);
    clocks[member] = time;
    times.push(time);
  }
  return times;
}

test('every causal predecessor of an event has a smaller Lamport time', async () => {
  await fc.assert(
    fc.property(execution, (events) => {
      const times = lamportTimesOf(events);
      pastsOf(events).forEach((past, at) => {
        for (const cause of past) expect(times[cause]).toBeLessThan(times[at]!);
      });
    }),
  );
});

test('vector times are in order exactly when one event could have influenced the other', async () => {
  await fc.assert(
    fc.property(execution, (events) => {
      const times = vectorTimesOf(events);
      const pasts = pastsOf(events);
      times.forEach((a, first) => {
        times.forEach((b, second) => {
          const [before, after] = [pasts[second]!.has(first), pasts[first]!.has(second)];
          expect(vector.happenedBefore(a, b)).toBe(before);
          expect(vector.concurrent(a, b)).toBe(!before && !after);
        });
      });
    }),
  );
});

test('Lamport times cannot show that two events are concurrent', () => {
  const apart: readonly Event[] = [
    { member: 0, heard: null },
    { member: 1, heard: null },
    { member: 1, heard: null },
  ];
  expect(lamportTimesOf(apart)).toEqual([1, 1, 2]);
  const [first, , third] = vectorTimesOf(apart);
  expect(vector.concurrent(first!, third!)).toBe(true);
});
