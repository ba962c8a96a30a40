import { expect, test } from 'vitest';
import { repeatsAt } from '../../../../sim/tour/experiments/loss.ts';

test.each([0.1, 0.25])(
  'at a frame loss of %d, the number of transmissions matches the theory',
  (loss) => {
    for (const seed of [11, 12, 13]) {
      const { untilHeard, untilKnown } = repeatsAt(loss, seed);
      expect(untilHeard * (1 - loss)).toBeCloseTo(1, 1.5);
      expect(untilKnown * (1 - loss) ** 2).toBeCloseTo(1, 1.5);
    }
  },
);
