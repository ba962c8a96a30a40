/** The Lamport times in the traces of simulated swarms. */
import { describe, expect, test } from 'vitest';
import { LogicalTimes } from '../../../sim/run/recording.ts';
import type { TraceEvent, TraceRecord } from '../../../src/runtime/trace.ts';
import { storm } from '../replay/storms.ts';

const message = { kind: 'election', epoch: 1 } as const;
const frameEvent = (fields: object): TraceEvent =>
  ({ kind: 'election', bytes: 24, message, ...fields }) as TraceEvent;
const sends = (frame: string) => frameEvent({ event: 'tx', frame });
const hears = (frame: string) => frameEvent({ event: 'rx', frame, from: 0, proven: true, at: 0 });
const refuses = (frame: string) => frameEvent({ event: 'drop', frame, reason: 'replayed' });
const noise: TraceEvent = { event: 'drop', reason: 'forged', bytes: 24 };
const wakes: TraceEvent = { event: 'timer', at: 0, due: 0 };

describe('the Lamport time', () => {
  test('of a member advances with each event, and past that of a received frame', () => {
    const times = new LogicalTimes();
    expect(times.ofEvent('r1', wakes)).toBe(1);
    expect(times.ofEvent('r1', wakes)).toBe(2);
    expect(times.ofEvent('r1', sends('r1/1/1'))).toBe(3);
    expect(times.ofEvent('r2', wakes)).toBe(1);
    expect(times.ofEvent('r2', hears('r1/1/1'))).toBe(4);
    // Late, doubled, played again: the frame is as old as ever.
    expect(times.ofEvent('r1', wakes)).toBe(4);
    expect(times.ofEvent('r3', hears('r1/1/1'))).toBe(4);
    expect(times.ofEvent('r3', refuses('r1/1/1'))).toBe(5);
    // Of what nobody can read, nobody learns anything.
    expect(times.ofEvent('r4', noise)).toBe(1);
  });

  test('of a reused frame name is that of the newest frame', () => {
    const times = new LogicalTimes();
    times.ofEvent('r1', sends('r1/1/1'));
    times.ofEvent('r1', wakes);
    expect(times.ofEvent('r1', sends('r1/1/1'))).toBe(3);
    expect(times.ofEvent('r2', hears('r1/1/1'))).toBe(4);
  });

  test('of a fault comes after what its members did, and before what they do next', () => {
    const times = new LogicalTimes();
    for (let events = 0; events < 5; events += 1) times.ofEvent('r1', wakes);
    times.ofEvent('r2', wakes);
    expect(times.ofWorld(['r2'])).toBe(2);
    expect(times.ofEvent('r2', wakes)).toBe(3);
    expect(times.ofWorld(['r1', 'r2'])).toBe(6);
    expect(times.ofEvent('r2', wakes)).toBe(7);
  });

  test('of an event without members follows all others, and advances no clock', () => {
    const times = new LogicalTimes();
    expect(times.ofWorld([])).toBe(1);
    times.ofEvent('r1', wakes);
    times.ofEvent('r1', wakes);
    expect(times.ofWorld([])).toBe(3);
    expect(times.ofWorld([])).toBe(3);
    expect(times.ofEvent('r1', wakes)).toBe(3);
  });
});

/** Whose events a record is: the world tells of what befalls members. */
function lived({ from, member, members }: TraceRecord): readonly unknown[] {
  if (from !== 'world') return [from];
  return Array.isArray(members) ? members : [member].filter((name) => name !== undefined);
}

test('in a storm, every causal predecessor of a record has a smaller time', () => {
  const seen = { replayed: 0, late: 0, lost: 0, restarts: 0, 'names again': 0 };
  const violations: TraceRecord[] = [];
  for (const seed of [1, 3, 6]) {
    const latest = new Map<unknown, number>();
    const sent = new Map<unknown, TraceRecord>();
    storm(seed, 24_000, (record) => {
      const { event, frame, reason, mono } = record;
      const time = record.lamport as number;
      const sending = event === 'tx' ? undefined : sent.get(frame);
      const causes = [...lived(record).map((name) => latest.get(name)), sending?.lamport];
      if (causes.some((cause) => (cause as number) >= time)) violations.push(record);
      for (const name of lived(record)) latest.set(name, time);
      if (event === 'tx' && sent.has(frame)) seen['names again'] += 1;
      if (event === 'tx') sent.set(frame, record);
      if (event === 'rx' && sending && mono - sending.mono > 100) seen.late += 1;
      if (reason === 'replayed') seen.replayed += 1;
      if (event === 'lost') seen.lost += 1;
      if (event === 'down') seen.restarts += 1;
    });
  }
  expect(violations).toEqual([]);
  for (const [what, times] of Object.entries(seen)) expect(times, what).toBeGreaterThan(0);
});
