/** Stretches of time, and how they are written. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { hueOf, numberIn } from '../../../monitor/viewer/hues.ts';
import { clampSpan, lengthOf, revealTime, rowsOf, zoomSpan } from '../../../monitor/viewer/span.ts';
import {
  dayAndTime,
  duration,
  spanText,
  ticksOf,
  timeText,
} from '../../../monitor/viewer/times.ts';

const HOUR_MS = 3_600_000;
/** 21 November 2026, noon, universal time. */
const NOON_MS = Date.UTC(2026, 10, 21, 12);

const spanOf = (min: number) =>
  fc
    .tuple(
      fc.double({ min: -1e6, max: 1e7, noNaN: true }),
      fc.double({ min, max: 1e6, noNaN: true }),
    )
    .map(([fromMs, forMs]) => ({ fromMs, toMs: fromMs + forMs }));

describe('the time window', () => {
  test('is clamped to the run, and is never empty', async () => {
    await fc.assert(
      fc.property(spanOf(0), spanOf(1), (wanted, run) => {
        const { fromMs, toMs } = clampSpan(wanted, run);
        const room = lengthOf(run) * 0.1;
        expect(fromMs).toBeGreaterThanOrEqual(run.fromMs - room);
        expect(toMs).toBeLessThanOrEqual(run.toMs + room);
        expect(toMs - fromMs).toBeGreaterThan(0.1);
      }),
    );
  });

  test('is unchanged if it fits, and zooms reversibly around its anchor', () => {
    const start = { fromMs: 100, toMs: 300 };
    expect(clampSpan(start, { fromMs: 0, toMs: 1000 })).toEqual(start);
    const near = zoomSpan(start, 0.5, 150);
    expect(near).toEqual({ fromMs: 125, toMs: 225 });
    expect(zoomSpan(near, 2, 150)).toEqual(start);
  });

  test('moves only to reveal a time that is outside it', () => {
    const start = { fromMs: 100, toMs: 300 };
    expect(revealTime(start, 200)).toBe(start);
    expect(revealTime(start, 900)).toEqual({ fromMs: 800, toMs: 1000 });
  });
});

describe('the axis', () => {
  test.each([null, 0, 5.5 * HOUR_MS])(
    'has a suitable number of ticks at round times: %s',
    async (offset) => {
      await fc.assert(
        fc.property(spanOf(0.2), (span) => {
          const ticks = ticksOf(span, 1000, 100, offset);
          expect(ticks.length).toBeLessThanOrEqual(11);
          expect(ticks.length).toBeGreaterThanOrEqual(3);
        }),
      );
    },
  );

  test.each([
    ['10 minutes', HOUR_MS / 6, 1000, ['11:51', '11:52', '11:53']],
    ['a second', 1000, 700, ['11:59:59.200', '11:59:59.400', '11:59:59.600']],
    ['two days', 48 * HOUR_MS, 500, ['20 Nov', '12:00', '21 Nov']],
  ])('labels the time of the day: %s', (_name, lengthMs, widthPx, first) => {
    const view = { fromMs: NOON_MS - lengthMs + 1, toMs: NOON_MS };
    const labels = ticksOf(view, widthPx, 96, 0).map(({ label }) => label);
    expect(labels.slice(0, 3)).toEqual(first);
  });

  test('places its ticks at round local times', () => {
    const view = { fromMs: NOON_MS - 24 * HOUR_MS, toMs: NOON_MS };
    const labels = ticksOf(view, 320, 96, 5.5 * HOUR_MS).map(({ label }) => label);
    expect(labels).toEqual(['21 Nov', '12:00']);
  });
});

describe('formatted times', () => {
  test('are local times, or seconds with the necessary precision', () => {
    expect(timeText(NOON_MS + 9250, HOUR_MS)).toBe('13:00:09.250');
    expect(dayAndTime(NOON_MS, 'minute', 13 * HOUR_MS)).toBe('22 Nov 01:00');
    expect([1, 0.1, 1000].map((step) => timeText(12_345.678, null, step))).toEqual([
      '12.346 s',
      '12.3457 s',
      '12 s',
    ]);
    expect(spanText({ fromMs: 500, toMs: 2500 }, null)).toBe('0.50 s to 2.50 s (2 s)');
    expect(timeText(Number.NaN, 0)).toBe('unknown');
  });

  test.each([
    [0, '0 s'],
    [0.25, '0.25 ms'],
    [250, '250 ms'],
    [8200, '8.2 s'],
    [59_600, '1 min'],
    [200_000, '3 min 20 s'],
    [2 * HOUR_MS + 300_000, '2 h 5 min'],
    [76 * HOUR_MS, '3 d 4 h'],
  ])('%d ms is %s', (lengthMs, text) => {
    expect(duration(lengthMs)).toBe(text);
  });
});

test('bars never overlap while a free row is available', async () => {
  const span = fc
    .tuple(fc.integer({ min: 0, max: 1000 }), fc.integer({ min: 0, max: 200 }))
    .map(([fromMs, forMs]) => ({ fromMs, toMs: fromMs + forMs }));
  await fc.assert(
    fc.property(fc.array(span, { maxLength: 30 }), (spans) => {
      const rows = rowsOf(spans, Number.POSITIVE_INFINITY);
      spans.forEach((one, index) => {
        spans.slice(index + 1).forEach((other, later) => {
          if (rows[index] !== rows[index + 1 + later]) return;
          expect(one.toMs <= other.fromMs || other.toMs <= one.fromMs).toBe(true);
        });
      });
      expect(Math.max(0, ...rowsOf(spans, 3))).toBeLessThan(3);
    }),
  );
});

test('robots with consecutive numbers get distinct hues, and none is red', () => {
  for (let n = 1; n < 60; n += 1) {
    const [one, next] = [hueOf(numberIn(`r${n}`)), hueOf(numberIn(`r${n + 1}`))];
    expect(Math.abs(one - next)).toBeGreaterThan(60);
    // Red lies about 25 degrees.
    expect(one).toBeGreaterThanOrEqual(52);
    expect(one).toBeLessThanOrEqual(360);
  }
});
