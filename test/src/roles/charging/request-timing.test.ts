/** When a robot asks: at its level always, and earlier only where it would otherwise come too late. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { targetsOf } from '../../../../src/roles/charging/levels.ts';
import {
  expectedWaitMs,
  type Forecast,
  requestReason,
  type Situation,
} from '../../../../src/roles/charging/request-timing.ts';

const LEVELS = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };
const MINUTE_MS = 60_000;
const UNKNOWN: Forecast = { criticalMs: null, waitMs: null, travelMs: null, percentMs: null };

/** In minutes. */
const forecast = (critical: number, wait: number, travel: number): Forecast => ({
  criticalMs: critical * MINUTE_MS,
  waitMs: wait * MINUTE_MS,
  travelMs: travel * MINUTE_MS,
  percentMs: MINUTE_MS,
});
const LATE = forecast(50, 40, 1);
const IN_TIME = forecast(60, 40, 1);

function reasonAt(percent: number, parts: Partial<Situation> = {}) {
  const usual = { levels: LEVELS, targets: targetsOf(LEVELS, null), forecast: UNKNOWN };
  return requestReason({ ...usual, percent, step: 1, lastVisit: null, isQueued: false, ...parts });
}

function asks(percent: number, forecast: Forecast, left: number | null): boolean {
  const lastVisit =
    left === null ? null : { usedPercent: left - percent, isComplete: true, metPercent: 0 };
  return reasonAt(percent, { forecast, lastVisit }) !== null;
}

describe('a robot asks', () => {
  it.each([35, 34.9, 10, 0])(
    'at %d %%, whatever it foresees, and on leaving a pad too',
    (percent) => {
      expect(asks(percent, UNKNOWN, null)).toBe(true);
      expect(asks(percent, forecast(1e6, 0, 0), percent)).toBe(true);
    },
  );

  it('before that, when it would be critical before its turn comes', () => {
    expect(asks(36, LATE, null)).toBe(true);
    expect(asks(62.5, LATE, null)).toBe(true);
    expect(asks(50, IN_TIME, null)).toBe(false);
  });

  it('with a quarter of the time to spare, the way included', () => {
    expect(asks(50, forecast(51.24, 40, 1), null)).toBe(true);
    expect(asks(50, forecast(51.26, 40, 1), null)).toBe(false);
    // Nobody waits, but it is far.
    expect(asks(50, forecast(12, 0, 10), null)).toBe(true);
  });

  it('never above the middle between asking and leaving', () => {
    expect(asks(62.6, forecast(0, 1e6, 1e6), null)).toBe(false);
  });

  it.each([
    ['what it draws', { ...LATE, criticalMs: null }],
    ['how long others take', { ...LATE, waitMs: null }],
    ['how far it is', { ...LATE, travelMs: null }],
  ])('not early while it does not know %s', (_, unknown) => {
    expect(asks(50, unknown, null)).toBe(false);
  });

  it('not early again before it has used some of what it has got', () => {
    expect(asks(62, LATE, 63)).toBe(false);
    expect(asks(58, LATE, 63)).toBe(true);
    expect(asks(58.1, LATE, 63)).toBe(false);
  });

  it('the sooner, the longer the queue: more robots before it never make it wait', () => {
    const amount = fc.integer({ min: 0, max: 100_000_000 });
    fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 100 }),
        amount,
        amount,
        amount,
        amount,
        (percent, criticalMs, waitMs, travelMs, more) => {
          const now = asks(percent, { ...LATE, criticalMs, waitMs, travelMs }, null);
          const longer = { ...LATE, criticalMs, waitMs: waitMs + more, travelMs };
          expect(now && !asks(percent, longer, null)).toBe(false);
        },
      ),
    );
  });
});

describe('the wait', () => {
  it('is a visit for each robot ahead, and nothing where nobody is', () => {
    expect(expectedWaitMs(3, 1000)).toBe(3000);
    expect(expectedWaitMs(0, null)).toBe(0);
    expect(expectedWaitMs(1, null)).toBeNull();
  });
});

it('a robot with a coarse gauge asks before the step that would be critical, also while busy', () => {
  const levels = { ...LEVELS, requestBelow: 18 };
  const reasons = [50, 25].map((percent) =>
    reasonAt(percent, { levels, step: 25, activity: 'busy' }),
  );
  expect(reasons).toEqual([null, 'low']);
});

it.each([
  [undefined, undefined, 'top-up'],
  [50, undefined, 'top-up'],
  [0, undefined, null],
  [50, 0, null],
  [0, 50, 'top-up'],
])(
  'an idle robot at 75 %% with topUpBelow %s, and %s in a window, asks for %s',
  (own, window, reason) => {
    const targets = targetsOf({ ...LEVELS, topUpBelow: own }, { topUpBelow: window });
    expect(reasonAt(75, { targets, activity: 'idle' })).toBe(reason);
  },
);
