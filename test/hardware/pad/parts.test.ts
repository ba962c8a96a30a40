import { describe, expect, test } from 'vitest';
import { PadCurrent } from '../../../hardware/pad/pad-current.ts';
import { FlapWatch, PadFaults } from '../../../hardware/pad/pad-faults.ts';

describe('faults', () => {
  test('a fault lasts as long as its cause, plus a recovery period', () => {
    const faults = new PadFaults();
    faults.set('flapping', 'it flaps', 100, 50);
    faults.set('flapping', 'it flaps', 10_000, 50);
    expect(faults.first(10_000)?.reason).toBe('it flaps');
    expect(faults.nextMs()).toBeNull();
    faults.set('flapping', null, 20_000, 50);
    faults.set('flapping', null, 20_030, 50);
    expect(faults.first(20_049)?.reason).toBe('it flaps');
    expect(faults.nextMs()).toBe(20_050);
    expect(faults.first(20_050)).toBeNull();
    expect(faults.has('flapping')).toBe(false);
  });

  test('a recurring cause cancels the recovery period', () => {
    const faults = new PadFaults();
    faults.set('welded', 'welded', 0, 50);
    faults.set('welded', null, 10, 50);
    faults.set('welded', 'welded', 40, 50);
    expect(faults.first(1000)?.reason).toBe('welded');
  });

  test('clearing an inactive fault starts no recovery period', () => {
    const faults = new PadFaults();
    faults.set('welded', null, 0, 1000);
    expect(faults.first(1)).toBeNull();
  });

  test('the fault backoff doubles from one minute up to an hour, until it is reset', () => {
    const faults = new PadFaults();
    const lasts: number[] = [];
    let nowMs = 0;
    for (let i = 0; i < 8; i++) {
      faults.raiseWithBackOff('silent', 'silent', nowMs);
      const untilMs = faults.nextMs()!;
      lasts.push((untilMs - nowMs) / 60_000);
      nowMs = untilMs;
      expect(faults.first(nowMs - 1)?.reason).toBe('silent');
      expect(faults.first(nowMs)).toBeNull();
    }
    expect(lasts).toEqual([1, 2, 4, 8, 16, 32, 60, 60]);
    faults.resetBackOff();
    faults.raiseWithBackOff('silent', 'silent', nowMs);
    expect(faults.nextMs()! - nowMs).toBe(60_000);
  });

  test.each([
    ['no-dead-man', 'no-dead-man'],
    ['lost', 'board-unavailable'],
    ['unread', 'input-unreported'],
    ['welded', 'relay-welded'],
    ['leak', 'leakage-current'],
    ['tripped', 'dead-man-tripped'],
    ['over-current', 'overcurrent'],
    ['sensor', 'current-sensor-failed'],
    ['silent', 'relay-not-closing'],
    ['flapping', 'contact-flapping'],
  ] as const)('%s has the code %s', (fault, code) => {
    const faults = new PadFaults();
    faults.set(fault, 'text', 0);
    expect(faults.first(0)).toEqual({ code, reason: 'text' });
  });

  test('the more severe fault is reported, whichever came first', () => {
    const faults = new PadFaults();
    faults.set('flapping', 'flaps', 0);
    faults.set('welded', 'welded', 0);
    faults.set('lost', 'lost', 0);
    expect(faults.first(0)?.reason).toBe('lost');
    faults.set('lost', null, 0);
    expect(faults.first(0)?.reason).toBe('welded');
  });
});

describe('flapping', () => {
  const breaks = (watch: FlapWatch, count: number, everyMs: number, fromMs = 0) => {
    for (let i = 0; i < count; i++) {
      watch.observe(true, i, fromMs + i * everyMs);
      watch.observe(false, i + 1, fromMs + i * everyMs + everyMs / 2);
    }
  };

  test('is detected at six breaks in ten seconds, but not at five', () => {
    const five = new FlapWatch();
    breaks(five, 5, 1000);
    expect(five.flaps(5000)).toBe(false);
    const six = new FlapWatch();
    breaks(six, 6, 1000);
    expect(six.flaps(6000)).toBe(true);
    expect(six.nextMs(6000)).toBe(10_500);
    expect(six.flaps(10_499)).toBe(true);
    expect(six.flaps(10_500)).toBe(false);
    expect(six.nextMs(10_500)).toBeNull();
  });

  test('is not detected for six breaks over a longer time', () => {
    const watch = new FlapWatch();
    breaks(watch, 60, 2100);
    expect(watch.flaps(60 * 2100)).toBe(false);
  });

  test('is detected from the edge count if the contact is never steady', () => {
    const watch = new FlapWatch();
    watch.observe(false, 200, 1000);
    expect(watch.flaps(1000)).toBe(false);
    watch.observe(false, 201, 1001);
    expect(watch.flaps(1001)).toBe(true);
  });

  test('any number of edges uses bounded memory, and old edges expire', () => {
    const watch = new FlapWatch();
    watch.observe(false, 1_000_000_000, 0);
    expect(watch.flaps(9999)).toBe(true);
    expect(watch.flaps(10_000)).toBe(false);
  });
});

describe('current', () => {
  const limits = { minAmps: 0.05, maxAmps: 3 };

  test.each<[amps: number, closed: boolean, verdict: string | null, afterMs: number]>([
    [3.1, true, 'over', 100],
    [-3.1, true, 'over', 100],
    [3, true, null, 0],
    [0.05, true, null, 0],
    [0.04, true, 'under', 10_000],
    [0.31, false, 'leak', 2000],
    [-0.31, false, 'leak', 2000],
    [0.3, false, null, 0],
    // Mounted the other way round, a sensor shows a good charge below zero.
    [-1, true, null, 0],
  ])('%d A, closed %s: %s after %d ms', (amps, closed, verdict, afterMs) => {
    const current = new PadCurrent(limits);
    current.observe(amps, closed, 1000);
    if (verdict === null) {
      expect(current.nextMs(1000)).toBeNull();
      expect(current.verdict(1_000_000)).toBeNull();
      return;
    }
    expect(current.nextMs(1000)).toBe(1000 + afterMs);
    expect(current.verdict(1000 + afterMs - 1)).toBeNull();
    expect(current.verdict(1000 + afterMs)).toBe(verdict);
    expect(current.nextMs(1000 + afterMs)).toBeNull();
  });

  test('the grace period restarts after each good reading', () => {
    const current = new PadCurrent(limits);
    current.observe(4, true, 0);
    current.observe(4, true, 50);
    current.observe(1, true, 90);
    current.observe(4, true, 95);
    expect(current.verdict(150)).toBeNull();
    expect(current.verdict(195)).toBe('over');
  });

  test('an unknown current gives no verdict', () => {
    const current = new PadCurrent(limits);
    current.observe(4, true, 0);
    current.observe(null, true, 50);
    expect(current.verdict(1000)).toBeNull();
  });

  test('a current above twice minAmps with the relay open is a leak', () => {
    const current = new PadCurrent({ minAmps: 0.5, maxAmps: 3 });
    current.observe(0.9, false, 0);
    expect(current.verdict(10_000)).toBeNull();
    current.observe(1.1, false, 10_000);
    expect(current.verdict(12_000)).toBe('leak');
  });
});
