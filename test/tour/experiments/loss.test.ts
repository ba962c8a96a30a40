import { expect, test } from 'vitest';
import { repeatsAt } from '../../../tour/experiments/loss.ts';

test.each([0.1, 0.25])(
  'with %d of all frames lost, a message is sent as often as theory says',
  (loss) => {
    for (const seed of [11, 12, 13]) {
      const { untilHeard, untilKnown } = repeatsAt(loss, seed);
      expect(untilHeard * (1 - loss)).toBeCloseTo(1, 1.5);
      expect(untilKnown * (1 - loss) ** 2).toBeCloseTo(1, 1.5);
    }
  },
);
