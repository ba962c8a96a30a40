import { expect, test } from 'vitest';
import { measureWorkingVolts } from '../../../tools/bench/calibrate.ts';

function measure(voltsAt: (second: number) => number | null, cancelsAt = Number.POSITIVE_INFINITY) {
  let second = 0;
  return measureWorkingVolts({
    read: () => voltsAt(second),
    async wait(ms) {
      second += ms / 1000;
      return second < cancelsAt;
    },
  });
}

test("the result excludes the charger's lift and short load peaks", async () => {
  const voltsAt = (second: number) => (second < 170 ? 8.3 : second % 60 < 20 ? 7.2 : 7.904);
  expect(await measure(voltsAt)).toBe(7.9);
});

test('a sensor that fails early, or a stop, gives no value', async () => {
  expect(await measure((second) => (second < 200 ? 7.9 : null))).toBe('no-reading');
  expect(await measure(() => 7.9, 299)).toBe('canceled');
});
