/** Which pad a robot asks for. */
import { describe, expect, it } from 'vitest';
import {
  choosePad,
  type PadOffer,
  weightOf,
} from '../../../../src/roles/decisions/pad-selection.ts';

const MINUTE_MS = 60_000;
const VISIT_MS = 30 * MINUTE_MS;

const offer = (pad: number, change: Partial<PadOffer> = {}): PadOffer => ({
  ...{ pad, ahead: 0, wayMs: MINUTE_MS, weight: 0 },
  ...change,
});

describe('a robot asks for the pad', () => {
  it('with the shortest wait', () => {
    expect(choosePad([offer(0, { ahead: 2 }), offer(1, { ahead: 1 })], VISIT_MS)).toBe(1);
    expect(choosePad([offer(0, { ahead: 2 }), offer(1, { ahead: 1 })], null)).toBe(1);
    expect(choosePad([], VISIT_MS)).toBeNull();
  });

  it('that is nearer, where that makes up for the wait', () => {
    const near = offer(0, { ahead: 1 });
    expect(choosePad([near, offer(1, { wayMs: 40 * MINUTE_MS })], VISIT_MS)).toBe(0);
    expect(choosePad([near, offer(1, { wayMs: 20 * MINUTE_MS })], VISIT_MS)).toBe(1);
  });

  it('that it prefers, if several are equally good', () => {
    const offers = [offer(0, { weight: 1 }), offer(1, { weight: 2, wayMs: 2 * MINUTE_MS })];
    expect(choosePad(offers, VISIT_MS)).toBe(1);
  });

  it('assuming that an unvisited pad is as far away as the others', () => {
    const known = [offer(0, { wayMs: 20 * MINUTE_MS }), offer(1, { wayMs: 10 * MINUTE_MS })];
    expect(choosePad([...known, offer(2, { wayMs: null, weight: 9 })], VISIT_MS)).toBe(1);
    expect(choosePad([known[0]!, offer(2, { wayMs: null, weight: 9 })], VISIT_MS)).toBe(2);
  });
});

describe('idle pads are shared', () => {
  const ROBOTS = 600;
  const homes = (pads: readonly number[]): (number | null)[] =>
    Array.from({ length: ROBOTS }, (_, robot) => {
      const offers = pads.map((pad) => offer(pad, { weight: weightOf(`r${robot}`, `p${pad}`) }));
      return choosePad(offers, VISIT_MS);
    });
  const before = homes([1, 2, 3, 4]);

  it('evenly among the robots', () => {
    for (const pad of [1, 2, 3, 4]) {
      const share = before.filter((home) => home === pad).length / ROBOTS;
      expect(share).toBeGreaterThan(0.2);
      expect(share).toBeLessThan(0.3);
    }
  });

  it('and adding a pad reassigns robots only to that pad', () => {
    const after = homes([1, 2, 3, 4, 5]);
    const moved = after.filter((home, robot) => home !== before[robot]);
    expect(new Set(moved)).toEqual(new Set([5]));
    expect(moved.length / ROBOTS).toBeGreaterThan(0.15);
    expect(moved.length / ROBOTS).toBeLessThan(0.25);
  });

  it('and losing a pad reassigns only the robots that used it', () => {
    homes([1, 2, 4]).forEach((home, robot) => {
      if (before[robot] !== 3) expect(home).toBe(before[robot]);
    });
  });
});
