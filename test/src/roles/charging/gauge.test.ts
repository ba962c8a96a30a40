import { describe, expect, test } from 'vitest';
import { Gauge } from '../../../../src/roles/charging/gauge.ts';
import { SETTLE_MS } from '../../../../src/roles/charging/levels.ts';

class Bench {
  readonly gauge: Gauge;
  isDocked = false;
  hasFault = false;
  private nowMs = 0;

  constructor(percent: number | null) {
    this.gauge = new Gauge(percent, SETTLE_MS);
  }

  /** Shows a reading for so long; returns the believed level at the end. */
  read(percent: number | null, forMs: number): number | null {
    const { gauge, isDocked, hasFault } = this;
    const endMs = this.nowMs + forMs;
    gauge.update(percent, isDocked, hasFault, this.nowMs);
    while (gauge.dueMs <= endMs) gauge.update(percent, isDocked, hasFault, gauge.dueMs);
    this.nowMs = endMs;
    return gauge.percent;
  }

  ramp(from: number, to: number, stepMs: number): void {
    for (let percent = from; percent !== to; ) {
      percent += Math.sign(to - from);
      this.read(percent, stepMs);
    }
  }
}

test.each([33, 53, 63, 100, 0, null])(
  'a reading of %s after 58 counts only when it lasts',
  (odd) => {
    const bench = new Bench(58);
    expect(bench.read(odd, SETTLE_MS - 1)).toBe(58);
    expect(bench.read(57, 60_000)).toBe(57);
    expect(bench.gauge.problem).toBeNull();
    expect(bench.read(odd === 53 ? 52 : odd, SETTLE_MS)).toBe(odd === 53 ? 52 : odd);
  },
);

test('readings that are wrong in alternating directions never count', () => {
  const bench = new Bench(50);
  for (const odd of [0, 100, 0, 100, null, 0]) expect(bench.read(odd, SETTLE_MS - 1)).toBe(50);
  expect(bench.gauge.problem).toBe('gauge-erratic');
  bench.read(50, 11 * 60_000);
  bench.read(49, 0);
  expect(bench.gauge.problem).toBeNull();
});

test('a gauge is silent only if it once worked and no fault explains it', () => {
  const never = new Bench(null);
  never.read(null, 60_000);
  expect(never.gauge.problem).toBeNull();
  const bench = new Bench(50);
  bench.hasFault = true;
  expect(bench.read(null, 60_000)).toBeNull();
  expect(bench.gauge.problem).toBeNull();
  bench.hasFault = false;
  bench.read(null, SETTLE_MS);
  expect(bench.gauge.problem).toBe('gauge-silent');
  expect(bench.read(48, 0)).toBe(48);
  expect(bench.gauge.problem).toBeNull();
});

describe('on the charger', () => {
  const jump = (bench: Bench, _: number, to: number) => bench.read(to, SETTLE_MS);
  const ramp = (bench: Bench, from: number, to: number) => bench.ramp(from, to, 100);

  /** Charges from 30 to 60, which reads 25 higher while it is docked. */
  function visit(bench: Bench, move: (bench: Bench, from: number, to: number) => void) {
    bench.isDocked = true;
    bench.read(30, 1000);
    move(bench, 30, 55);
    bench.ramp(55, 85, 30_000);
    const believed = bench.gauge.percent;
    bench.isDocked = false;
    move(bench, 85, 60);
    bench.ramp(60, 30, 120_000);
    return believed;
  }

  test.each([jump, ramp])('a lift that comes as a %o is measured, then subtracted', (move) => {
    const bench = new Bench(30);
    expect(visit(bench, move)).toBe(85);
    expect(bench.gauge.problem).toBe('gauge-biased');
    expect(Math.abs(visit(bench, move)! - 60)).toBeLessThanOrEqual(1);
  });

  test('a gauge that has been repaired is believed again', () => {
    const bench = new Bench(30);
    visit(bench, jump);
    bench.isDocked = true;
    bench.ramp(30, 100, 30_000);
    expect(bench.gauge.isSaturated).toBe(true);
    bench.isDocked = false;
    bench.ramp(100, 98, 120_000);
    expect(bench.gauge.problem).toBeNull();
  });

  test('a recalibration that lasts is no lift', () => {
    const bench = new Bench(70);
    bench.isDocked = true;
    bench.read(100, 10_000);
    bench.isDocked = false;
    bench.read(100, 60_000);
    bench.read(80, SETTLE_MS);
    expect(bench.gauge.problem).toBeNull();
  });

  test.each([
    [50, 500],
    [100, 250],
    [10, 66],
  ])('a battery that gains a point in %i ms and loses one in %i ms has no lift', (upMs, downMs) => {
    const bench = new Bench(35);
    bench.isDocked = true;
    bench.ramp(35, 95, upMs);
    bench.isDocked = false;
    bench.ramp(95, 20, downMs);
    expect(bench.gauge.problem).toBeNull();
  });

  test('a fast charge followed by another battery is no lift', () => {
    const bench = new Bench(30);
    bench.isDocked = true;
    bench.ramp(30, 90, 250);
    bench.isDocked = false;
    expect(bench.read(32, SETTLE_MS)).toBe(32);
    expect(bench.gauge.problem).toBeNull();
  });
});
