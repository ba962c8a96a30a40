import { expect, test } from 'vitest';
import { ChargeWatch } from '../../../../src/roles/battery/charge-watch.ts';
import { Estimator } from '../../../../src/roles/battery/estimator.ts';
import { MINUTE_MS, progressOf } from '../decisions/situation.ts';

test('giving way counts as a stop only if the charge has stalled', () => {
  const estimator = new Estimator(77, 0);
  const watch = new ChargeWatch(estimator, 0);
  const progress = progressOf([
    [0, 74],
    [3, 77],
  ]);
  watch.noteVerdict('give-way', progress, 3 * MINUTE_MS);
  expect(estimator.full.stop).toBeNull();
  watch.noteVerdict('give-way', progress, 13 * MINUTE_MS);
  expect(estimator.full.stop?.percent).toBe(77);
});
