/** How far robots charge while others wait, and what else they learn of each other. */
import { describe, expect, it, test } from 'vitest';
import type { PadFacts } from '../../../../src/protocol/index.ts';
import {
  addTime,
  fade,
  idleShareOf,
  NEVER_IDLE,
} from '../../../../src/roles/charging/idle-share.ts';
import { goalOf } from '../../../../src/roles/charging/make-room.ts';
import { HeardTurns } from '../../../../src/roles/charging/turns.ts';
import { usualMs } from '../../../../src/roles/charging/usual-time.ts';
import { fence } from '../../protocol/stage.ts';

const LEVELS = { requestBelow: 30, chargeTo: 90, criticalBelow: 10 };

test('the more robots wait, the less each charges, and never less than enough', () => {
  const goals = [0, 1, 2, 3, 4, 5, 50].map((waiting) => goalOf(LEVELS, waiting));
  expect(goals).toEqual([90, 90, 82.5, 75, 67.5, 60, 60]);
});

describe('the share of its time that a robot stood idle', () => {
  it('is 0 at first, and then what it is', () => {
    expect(idleShareOf(NEVER_IDLE)).toBe(0);
    const known = addTime(addTime(NEVER_IDLE, 30, true), 90, false);
    expect(idleShareOf(known)).toBe(0.25);
  });

  it('forgets older visits', () => {
    const waited = fade(addTime(NEVER_IDLE, 100, true));
    expect(idleShareOf(addTime(waited, 50, false))).toBe(0.5);
    expect(idleShareOf(addTime(fade(waited), 75, false))).toBe(0.25);
  });
});

describe('how long a turn takes', () => {
  const at = (counter: number | null): PadFacts[] => {
    const inside = counter === null ? null : fence(1, counter);
    const view = { fence: fence(1, 9), holder: 0, queue: [], inside, docked: null };
    return [{ index: 0, view, service: 'open', acceptor: null }];
  };

  it('is learned from those of others, from when they came until they were gone', () => {
    const heard = new HeardTurns();
    heard.look(at(null), 0);
    heard.look(at(5), 100);
    // A renewal.
    heard.look(at(5), 300);
    expect(usualMs(heard.usual)).toBeNull();
    heard.look(at(7), 500);
    expect(usualMs(heard.usual)).toBe(400);
    heard.look(at(null), 900);
    expect(usualMs(heard.usual)).toBe(400);
  });

  it('is not learned from a turn whose beginning nobody heard', () => {
    const heard = new HeardTurns();
    heard.look(at(5), 100);
    heard.look(at(7), 500);
    expect(usualMs(heard.usual)).toBeNull();
  });
});
