/** A rate is learned from whole percents, and neither jumps nor noise nor a single look move it by much. */
import { describe, expect, it } from 'vitest';
import {
  addReading,
  endSample,
  perMsOf,
  type Rate,
  UNKNOWN_RATE,
} from '../../../../src/roles/battery/rate.ts';

const MINUTE_MS = 60_000;
/** One percent a minute. */
const SLOW = 1 / MINUTE_MS;

/** Looks at a battery that falls steadily, once a second, as a gauge shows it. */
function watch(
  rate: Rate,
  {
    fromPercent,
    perMs,
    forMs,
    fromMs = 0,
    shown = Math.floor,
  }: {
    fromPercent: number;
    perMs: number;
    forMs: number;
    fromMs?: number;
    shown?: (percent: number, atMs: number) => number;
  },
): Rate {
  let known = rate;
  for (let atMs = 0; atMs <= forMs; atMs += 1000)
    known = addReading(known, fromMs + atMs, shown(fromPercent - perMs * atMs, atMs), -1);
  return known;
}

describe('a rate', () => {
  it('is unknown until there are three samples', () => {
    const begun = watch(UNKNOWN_RATE, { fromPercent: 80.5, perMs: SLOW, forMs: 6 * MINUTE_MS });
    expect(perMsOf(begun)).toBeNull();
    const enough = watch(UNKNOWN_RATE, { fromPercent: 80.5, perMs: SLOW, forMs: 7 * MINUTE_MS });
    expect(perMsOf(enough)).toBeCloseTo(SLOW, 6);
  });

  it('is accurate from any starting level, although the gauge shows whole percents', () => {
    for (const fromPercent of [80, 80.1, 80.5, 80.99]) {
      const known = watch(UNKNOWN_RATE, { fromPercent, perMs: SLOW, forMs: 30 * MINUTE_MS });
      expect(perMsOf(known)! / SLOW).toBeGreaterThan(0.97);
      expect(perMsOf(known)! / SLOW).toBeLessThan(1.03);
    }
  });

  it('is also learned for a charging battery', () => {
    let known = UNKNOWN_RATE;
    for (let percent = 30; percent < 45; percent += 1)
      known = addReading(known, percent * MINUTE_MS, percent, 1);
    expect(perMsOf(known)).toBeCloseTo(SLOW, 9);
  });

  it("adapts when a robot's consumption doubles", () => {
    const first = watch(UNKNOWN_RATE, { fromPercent: 90, perMs: SLOW, forMs: 20 * MINUTE_MS });
    const later = {
      fromPercent: 70,
      perMs: 2 * SLOW,
      forMs: 20 * MINUTE_MS,
      fromMs: 20 * MINUTE_MS,
    };
    const known = perMsOf(watch(first, later))!;
    expect(known / SLOW).toBeGreaterThan(1.9);
    expect(known / SLOW).toBeLessThan(2.1);
  });
});

describe('the rate ignores', () => {
  const learned = watch(UNKNOWN_RATE, { fromPercent: 90, perMs: SLOW, forMs: 20 * MINUTE_MS });

  it.each([
    ['another battery was put in', 100],
    ['the gauge tells nonsense', 20],
  ])('%s', (_, percent) => {
    let known = addReading(learned, 20 * MINUTE_MS + 500, percent, -1);
    expect(perMsOf(known)).toBe(perMsOf(learned));
    // Nor is what follows measured from there, until the gauge has changed.
    known = addReading(known, 20 * MINUTE_MS + 1000, percent - 1, -1);
    known = addReading(known, 20 * MINUTE_MS + 1500, percent - 2, -1);
    expect(perMsOf(known)).toBe(perMsOf(learned));
  });

  it('a gauge that moves in the wrong direction', () => {
    let known = learned;
    for (let step = 1; step < 30; step += 1)
      known = addReading(known, 20 * MINUTE_MS + step * 100, 70 + step, -1);
    expect(perMsOf(known)).toBe(perMsOf(learned));
    // From its top on it is measured again.
    const fall = { fromPercent: 99, perMs: SLOW, forMs: 32 * MINUTE_MS, fromMs: 21 * MINUTE_MS };
    expect(perMsOf(watch(known, fall))! / SLOW).toBeGreaterThan(0.97);
  });

  it('time in which the battery was used for something else', () => {
    const away = endSample(learned);
    let known = addReading(away, 100 * MINUTE_MS, 70, -1);
    known = addReading(known, 100.5 * MINUTE_MS, 69, -1);
    known = addReading(known, 102.5 * MINUTE_MS, 67, -1);
    expect(perMsOf(known)).toBeCloseTo(SLOW, 6);
    expect(endSample(UNKNOWN_RATE)).toBe(UNKNOWN_RATE);
  });

  it('a burst of simultaneous reports, as after a process was suspended', () => {
    let known = learned;
    for (let percent = 68; percent > 60; percent -= 1)
      known = addReading(known, 25 * MINUTE_MS, percent, -1);
    expect(perMsOf(known)! / SLOW).toBeGreaterThan(0.6);
    expect(perMsOf(known)! / SLOW).toBeLessThan(1.5);
  });
});

it('a single wrong sample changes the time per point by at most a half', () => {
  const learned = watch(UNKNOWN_RATE, { fromPercent: 90, perMs: SLOW, forMs: 20 * MINUTE_MS });
  const before = perMsOf(learned)!;
  const { percent } = learned.from!;
  const hurried = addReading(learned, learned.from!.atMs + 10, percent - 3, -1);
  expect(perMsOf(hurried)! / before).toBeCloseTo(6 / 5, 6);
  const dawdled = addReading(learned, learned.from!.atMs + 1e9, percent - 2, -1);
  expect(perMsOf(dawdled)! / before).toBeCloseTo(2 / 3, 6);
});
