import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { Estimator } from '../../../src/roles/battery/estimator.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import { decodeLearned, encodeLearned } from '../../../src/runtime/battery-file.ts';
import { sampled } from '../../support/campaign.ts';
import { SEED } from '../../support/seed.ts';

const LEARNED = {
  gauge: { changes: [10, 10], noise: 0.5, isIntermittent: false },
  ...{ offset: 12, highest: 90, limit: null, tripMs: 30_000 },
  pointMs: { working: 144_000, 'charging/3/0': 36_000.5 },
  ...{ timedMs: { last: 40_000 }, workCurve: [0, 90_000], chargesSinceTest: 2, sags: 1.6 },
  sagDepth: 12,
};

test('a battery file returns what was saved', () => {
  expect(decodeLearned(nodeCrypto, encodeLearned(nodeCrypto, LEARNED))).toEqual(LEARNED);
});

test('a truncated battery file is rejected', () => {
  const bytes = encodeLearned(nodeCrypto, LEARNED);
  for (let length = 0; length < bytes.length - 1; length += 1)
    expect(decodeLearned(nodeCrypto, bytes.slice(0, length))).toBeTypeOf('string');
});

test('any value with a valid checksum is rejected or usable', async () => {
  const key = fc.constantFrom(...Object.keys(LEARNED));
  await fc.assert(
    fc.property(key, fc.jsonValue(), (name, value) => {
      const bytes = encodeLearned(nodeCrypto, { ...LEARNED, [name]: value });
      const learned = decodeLearned(nodeCrypto, bytes);
      if (typeof learned === 'string') return;
      const estimator = new Estimator(50, 3000, learned);
      expect(estimator.percent).toBe(50);
      expect(estimator.uncertainty).toBeGreaterThanOrEqual(1);
      expect(estimator.estimate.chargeMs(0, 0, 100)).toBeGreaterThan(0);
    }),
    { seed: SEED },
  );
});

/** A stretch in one place, in which the reading jumps and then drifts. */
const STRETCH = fc.record({
  place: fc.constantFrom('away', 'away', 'docked', 'docked', 'approaching', 'leaving'),
  charging: fc.constantFrom(null, null, true, false),
  program: fc.constantFrom<Partial<BodyReport>>(
    {},
    { activity: 'busy' },
    { activity: 'idle', needPercent: 85 },
  ),
  command: fc.constantFrom('work', 'work', 'wait', 'leave'),
  pad: fc.nat(1),
  jump: fc.option(fc.oneof(fc.integer({ min: -25, max: 25 }), fc.integer({ min: -100, max: 100 }))),
  drift: fc.constantFrom(-1, 0, 1, 1, 3, 10),
  readings: fc.constantFrom(1, 2, 8, 25),
  everyMs: fc.constantFrom(0, 500.3, 4000, 60_000, 600_000),
});

/** Plain comparisons, because `expect` is too slow for every reading. */
function isSound(estimator: Estimator, nowMs: number): boolean {
  const { percent, limit, dueMs } = estimator;
  const times = [estimator.workMs(90, 10), estimator.restMs(90, 10), estimator.chargeMs(0, 10, 90)];
  return (
    dueMs > nowMs &&
    [percent, limit].every((level) => level === null || (level >= 0 && level <= 100)) &&
    times.every((ms) => ms === null || (Number.isFinite(ms) && ms >= 0))
  );
}

sampled(test).each([20, 100])(
  'any readings give valid levels and times, a later deadline, and a file that loads (%i runs)',
  async (numRuns) => {
    const stretches = fc.array(STRETCH, { maxLength: 80, size: 'max' });
    await fc.assert(
      fc.property(fc.constantFrom(undefined, LEARNED), stretches, (saved, steps) => {
        const estimator = new Estimator(50, 3000, saved);
        let [nowMs, level] = [0, 50];
        for (const {
          place,
          charging,
          program,
          command,
          pad,
          jump,
          drift,
          readings,
          everyMs,
        } of steps) {
          const isDocked = place === 'docked';
          const load = command === 'work' ? 'working' : 'resting';
          level += jump ?? 0;
          for (let count = 0; count < readings; count += 1) {
            level = Math.min(100, Math.max(0, level + (isDocked ? drift : -drift)));
            const batteryPercent = jump === null ? null : level;
            const report = {
              ...program,
              place,
              charging,
              batteryPercent,
              fault: null,
              alarm: null,
            };
            // A timer may fire late, which also bounds the cost of a long stretch.
            for (
              let atMs = nowMs;
              atMs <= nowMs + everyMs;
              atMs = Math.max(estimator.dueMs, atMs + everyMs / 20)
            ) {
              estimator.read(report, command, atMs, 0);
              estimator.learn(isDocked ? 'charging' : load, isDocked ? pad : null, atMs);
              if (!isSound(estimator, atMs))
                expect.fail(
                  `at ${atMs} ms: ${JSON.stringify([estimator.percent, estimator.dueMs, estimator.learned])}`,
                );
            }
            nowMs += everyMs;
          }
          const bytes = encodeLearned(nodeCrypto, estimator.learned);
          expect(decodeLearned(nodeCrypto, bytes)).toEqual(estimator.learned);
        }
      }),
      { seed: SEED, numRuns },
    );
  },
);
