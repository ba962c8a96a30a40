/** What goes first, and what is given up when there is too much. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { EventQueue } from '../../../../../firmware/telemetry/gateway/reports/event-queue.ts';
import { record } from './stage.ts';

function filled(...events: string[]): EventQueue {
  const queue = new EventQueue();
  for (const [index, event] of events.entries())
    queue.push({ record: record(event, {}, index), sinceMs: index });
  return queue;
}

const all = (queue: EventQueue) => [
  ...queue.of('alarm'),
  ...queue.of('change'),
  ...queue.of('routine'),
];
const names = (queue: EventQueue) => all(queue).map(({ record: { event } }) => event);

it('events are ordered by priority, then oldest first', () => {
  const queue = filled('body', 'request', 'enter', 'token', 'admit', 'alarm');
  expect(names(queue)).toEqual(['alarm', 'enter', 'request', 'admit', 'body', 'token']);
  queue.take('routine', 2);
  expect(names(queue)).toEqual(['alarm', 'enter', 'body', 'token']);
});

it('a wait reason has the lowest priority, because the state includes it', () => {
  expect(names(filled('waiting', 'body', 'request'))).toEqual(['request', 'body', 'waiting']);
});

it('an event named after an Object.prototype property has normal priority', () => {
  expect(names(filled('renew', 'constructor', 'exit'))).toEqual(['exit', 'constructor', 'renew']);
});

it('the queue holds at most 32 events, and drops the oldest of the lowest priority', () => {
  const queue = filled(...Array.from({ length: 31 }, () => 'enter'), 'renew');
  expect(queue.unsent).toBe(0);
  queue.push({ record: record('request', {}, 100), sinceMs: 100 });
  expect([all(queue).length, queue.unsent]).toEqual([32, 1]);
  expect(names(queue)).not.toContain('renew');
  // Nothing is less important than what comes, so it is given up itself.
  queue.take('change', 1);
  queue.push({ record: record('exit', {}, 101), sinceMs: 101 });
  queue.push({ record: record('body', {}, 102), sinceMs: 102 });
  expect(names(queue)).not.toContain('body');
  expect(queue.unsent).toBe(2);
});

it('a full queue keeps the newest events of equal priority', () => {
  const queue = filled(...Array.from({ length: 40 }, () => 'renew'));
  expect(all(queue)[0]?.record.seq).toBe(8);
  expect(all(queue).at(-1)?.record.seq).toBe(39);
  expect(queue.unsent).toBe(8);
});

it('for any input, each event is sent, dropped or still queued, in order', async () => {
  const event = fc.constantFrom('alarm', 'enter', 'exit', 'request', 'admit', 'renew', 'body');
  const act = fc.oneof(event, fc.nat(4));
  await fc.assert(
    fc.property(fc.array(act, { maxLength: 200 }), (acts) => {
      const queue = new EventQueue();
      let [came, went] = [0, 0];
      for (const each of acts) {
        if (typeof each === 'number') {
          const count = Math.min(each, queue.of('change').length);
          queue.take('change', count);
          went += count;
        } else queue.push({ record: record(each, {}, came++), sinceMs: came });
        expect(all(queue).length).toBeLessThanOrEqual(32);
        expect(came).toBe(went + queue.unsent + all(queue).length);
      }
      const waiting = all(queue).map(({ record: { seq, event: name } }) => ({ seq, name }));
      for (const [index, one] of waiting.entries())
        for (const later of waiting.slice(index + 1))
          if (one.name === later.name) expect(one.seq).toBeLessThan(later.seq);
    }),
  );
});
