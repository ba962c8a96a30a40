/** The level away from a pad, as docs/reference/charging-rules.md describes it. */
import { describe, expect, test } from 'vitest';
import { LevelFilter } from '../../../../src/roles/battery/level-filter.ts';
import { SETTLE_MS } from '../../../../src/roles/charging/levels.ts';

const REST = { isLoaded: false };

/** Returns a function that shows a reading for some seconds. */
function start(first: number, isVoltage = true) {
  const filter = new LevelFilter(first, SETTLE_MS, 0);
  const kind = { lift: isVoltage ? 15 : 0, hidesSags: isVoltage, criticalBelow: 10 };
  let nowMs = 0;
  return (level: number, seconds: number, load = { isLoaded: true }) => {
    const endMs = nowMs + 1000 * seconds;
    for (; nowMs <= endMs; nowMs = filter.dueMs) filter.update({ ...kind, ...load, level }, nowMs);
    nowMs = endMs;
    return filter;
  };
}

describe('the filter for a voltage gauge', () => {
  test('hides a sag of a minute, and follows a drop within two', () => {
    const read = start(60);
    expect(read(35, 60).percent).toBe(60);
    expect(read(60, 0).hasSagged).toBe(true);
    read(60, 300);
    expect(read(35, 120).percent).toBe(35);
  });

  test('regains nothing at rest, unless it rises by over 20 points', () => {
    const read = start(40);
    expect([60, 61].map((level) => read(level, 600, REST).percent)).toEqual([40, 61]);
  });

  test('stops the robot at a critical reading, which counts within a minute', () => {
    const read = start(60);
    expect(read(0, 45)).toMatchObject({ percent: 60, needsRest: true });
    expect(read(8, 12, REST)).toMatchObject({ percent: 8, needsRest: false });
  });

  test('trusts a critical reading that clears at rest only if it recurs under load', () => {
    const read = start(60);
    read(0, 45);
    expect(read(18, 3, REST)).toMatchObject({ percent: 60, needsRest: false });
    expect(read(0, 12).percent).toBe(0);
  });

  test.each([2, 9, 30])('follows a collapse of a point in %i s', (seconds) => {
    const read = start(70);
    for (let level = 70; level > 10; level -= 1) read(level, seconds);
    expect(read(10, 57).percent).toBe(10);
  });
});

describe('a gauge of unknown kind', () => {
  test('may recover from a sudden dip', () => {
    const read = start(28, false);
    expect([9, 27].map((level) => read(level, 120).percent)).toEqual([9, 27]);
  });

  test('stays low after a gradual fall', () => {
    const read = start(20, false);
    for (let level = 20; level >= 10; level -= 1) read(level, 30);
    expect(read(25, 600, REST).percent).toBe(10);
  });
});
