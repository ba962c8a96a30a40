import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { fixedPoint } from '../../../sim/plan/queue.ts';

test('the result is the first point that is not raised, whatever the shape of the function', async () => {
  const drops = fc.array(fc.oneof(fc.constant(0), fc.nat(1000)), { minLength: 65, maxLength: 65 });
  await fc.assert(
    fc.property(drops, fc.nat(20_000), (list, start) => {
      const next = (point: number): number =>
        list.slice(0, point).reduce((value, drop) => value - drop, start);
      const first = [...list.keys()].find((point) => point > 0 && next(point) <= point);
      expect(fixedPoint(0, 64, 64, next)).toBe(first ?? 64);
    }),
  );
});

test('a smooth function takes a few evaluations, where bisection takes 20', () => {
  const next = vi.fn(Math.cos);
  expect(fixedPoint(0, 1, 2 ** 20, next)).toBeCloseTo(0.739085, 5);
  expect(next.mock.calls.length).toBeLessThanOrEqual(8);
});

test('an empty range needs no evaluation', () => {
  expect(fixedPoint(30, 30, 512, () => expect.unreachable())).toBe(30);
});
