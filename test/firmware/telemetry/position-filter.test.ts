/** Where a robot is, as others are told: only when it has moved. */
import { expect, test } from 'vitest';
import { PositionFilter } from '../../../firmware/telemetry/position-filter.ts';

test('a move of less than half a metre does not trigger a state update', () => {
  let moves = 0;
  const shown = new PositionFilter(() => {
    moves += 1;
  });
  expect(shown.at).toBeNull();
  for (let step = 0; step <= 20; step += 1) shown.hear([1 + step * 0.1, 2]);
  expect(moves).toBe(5);
  expect(shown.at).toEqual([3, 2]);
  shown.hear([3.123456, 4]);
  expect(shown.at).toEqual([3.12, 4]);
});

test('a map with lanes uses a threshold of ten centimetres', () => {
  const shown = new PositionFilter(() => {}, true);
  for (const x of [1, 1.15, 1.2]) shown.hear([x, 2]);
  expect(shown.at).toEqual([1.15, 2]);
});
