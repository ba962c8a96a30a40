import fc from 'fast-check';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { Estimator } from '../../../src/roles/battery/estimator.ts';
import { decodeLearned, encodeLearned } from '../../../src/runtime/battery-file.ts';
import { SEED } from '../../support/seed.ts';

const LEARNED = {
  gauge: { changes: [10, 10], noise: 0.5, isIntermittent: false },
  ...{ offset: 12, highest: 90, limit: null, tripMs: 30_000 },
  pointMs: { working: 144_000, 'charging/3/0': 36_000.5 },
};

test('a battery file returns what was saved', () => {
  expect(decodeLearned(nodeCrypto, encodeLearned(nodeCrypto, LEARNED))).toEqual(LEARNED);
});

test('a truncated battery file is rejected', () => {
  const bytes = encodeLearned(nodeCrypto, LEARNED);
  for (let length = 0; length < bytes.length - 1; length += 1)
    expect(decodeLearned(nodeCrypto, bytes.slice(0, length))).toBeTypeOf('string');
});

test('any value with a valid checksum is rejected or usable', () => {
  const key = fc.constantFrom(...Object.keys(LEARNED));
  fc.assert(
    fc.property(key, fc.jsonValue(), (name, value) => {
      const bytes = encodeLearned(nodeCrypto, { ...LEARNED, [name]: value });
      const learned = decodeLearned(nodeCrypto, bytes);
      if (typeof learned === 'string') return;
      const estimator = new Estimator(50, 3000, learned);
      expect(estimator.percent).toBe(50);
      expect(estimator.uncertainty).toBeGreaterThanOrEqual(1);
      expect(estimator.blindPointMs(0)).toBeGreaterThan(0);
    }),
    { seed: SEED },
  );
});

test('whatever an estimator learns from any readings can be loaded again', () => {
  const step = fc.record({
    batteryPercent: fc.option(fc.integer({ min: 0, max: 100 })),
    place: fc.constantFrom('away', 'docked', 'leaving'),
    afterMs: fc.constantFrom(0, 500, 4000, 600_000),
  });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 60, size: 'max' }), (steps) => {
      const estimator = new Estimator(50, 3000);
      let nowMs = 0;
      for (const { afterMs, ...report } of steps)
        for (const waitMs of [afterMs, afterMs]) {
          nowMs += waitMs;
          estimator.read({ ...report, charging: null, fault: null, alarm: null }, 'work', nowMs);
          estimator.learn(report.place === 'docked' ? 'charging' : 'working', 0, nowMs);
        }
      const bytes = encodeLearned(nodeCrypto, estimator.learned);
      expect(decodeLearned(nodeCrypto, bytes)).toEqual(estimator.learned);
    }),
    { seed: SEED },
  );
});
