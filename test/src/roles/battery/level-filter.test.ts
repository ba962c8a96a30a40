/** The level that a robot takes from its gauge while it is away from a pad. */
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
  test('hides a load peak of up to ten minutes, and then follows the drop', () => {
    const read = start(60);
    read(60, 300);
    expect(read(45, 240).percent).toBe(60);
    expect(read(60, 0).hasSagged).toBe(true);
    read(60, 300);
    expect(read(45, 590).percent).toBe(60);
    expect(read(45, 130).percent).toBe(45);
  });

  test.each([
    ['a small drop', 300, 54],
    ['the first load after a charge', 0, 25],
  ])('follows %s within two minutes', (_, workedSeconds, level) => {
    const read = start(60);
    read(60, workedSeconds);
    expect(read(level, 120).percent).toBe(level);
  });

  test('follows a steep but gradual fall', () => {
    const read = start(90);
    read(90, 300);
    for (let level = 87; level >= 60; level -= 3) read(level, 15);
    expect(read(60, 105).percent).toBe(60);
  });

  test('judges a load peak by the work before the first sag was known', () => {
    const read = start(100);
    const unproven = { isLoaded: true, hidesSags: false };
    for (const level of [90, 80, 55]) read(level, 20, unproven);
    expect(read(55, 120).percent).toBe(55);
  });

  test('follows a drop that is only briefly interrupted', () => {
    const read = start(60);
    read(60, 300);
    for (let round = 0; round < 5; round += 1) {
      read(60, 15);
      read(45, 240);
    }
    expect(read(45, 0).percent).toBe(45);
  });

  test('ignores a recurring critical reading that recovers by over 20 points at rest', () => {
    const read = start(60);
    read(0, 45);
    read(55, 3, REST);
    expect(read(0, 30)).toMatchObject({ percent: 60, needsRest: false });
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
