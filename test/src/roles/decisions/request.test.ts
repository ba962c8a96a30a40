import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { targetsOf } from '../../../../src/roles/charging/levels.ts';
import { decideRequest, urgencyIn, type Wish } from '../../../../src/roles/decisions/request.ts';
import { SEED } from '../../../support/seed.ts';
import {
  type Change,
  freePad,
  LEVELS,
  lastVisitOf,
  MINUTE_MS,
  occupiedPad,
  situationAt,
} from './situation.ts';

type Case = readonly [title: string, percent: number | null, Change, Wish['reason']];

const wishAt = (percent: number | null, change: Change) =>
  decideRequest(situationAt(percent, change), null);
/** In minutes. From 50 %, the battery is critical after 15 at work and 100 at rest: 1.25 × 92. */
const waits = (wait: number, drive: number | null = 0): Change => ({
  pads: [occupiedPad(0, { waitMs: wait * MINUTE_MS })],
  trips: { longestMs: drive && drive * MINUTE_MS },
});
const LATE = waits(200);
const BUSY = { report: { activity: 'busy' } } as const;
const UNLEARNED = { battery: { workMs: () => null, restMs: () => null } };
const COARSE = {
  ...BUSY,
  levels: { requestBelow: 18 },
  battery: { gauge: { step: 25, noise: 0 } },
};
const TOPS_UP = { levels: { topUpBelow: 50 } };
const TOPPING_UP = occupiedPad(0, { occupant: { robot: 1, use: 'top-up' } });
const NEED = { report: { needPercent: 80 } };

describe('a robot without a request', () => {
  test.each([35, 34.9, 10, 0])('requests a pad at %d percent, whatever it expects', (percent) => {
    for (const change of [UNLEARNED, { lastVisit: lastVisitOf(0) }])
      expect(wishAt(percent, change)).toEqual({ wantsPad: true, reason: 'low' });
  });

  // biome-ignore format: one case per line.
  test.each<Case>([
    ['keeps working above requestBelow', 35.1, {}, 'not-needed'],
    ['makes none without a reading', null, {}, 'not-needed'],
    ['obeys the command to charge', 80, { ...BUSY, demand: { command: 'standing' } }, 'command'],
    ['resumes an interrupted charge', 70, { demand: { isUnfinished: true } }, 'low'],
    ['finishes its job before it resumes a charge', 70, { ...BUSY, demand: { isUnfinished: true } }, 'not-needed'],
    ['queues early if the wait and the drive leave less than a 25 % margin', 50, waits(91.01, 1), 'early'],
    ['keeps working with a larger margin', 50, waits(90.99, 1), 'not-needed'],
    ['queues early for a distant free pad', 50, { report: { reachMs: { 0: 93 * MINUTE_MS } } }, 'early'],
    ['queues early for a long wait before it knows the drive', 50, waits(93, null), 'early'],
    ['queues early at the midpoint', 62.5, LATE, 'early'],
    ['keeps working above the midpoint', 62.6, LATE, 'not-needed'],
    ['keeps working until it knows its consumption', 50, { ...LATE, ...UNLEARNED }, 'not-needed'],
    ['keeps working while the wait is unknown', 50, { pads: [occupiedPad(1, { waitMs: null })] }, 'not-needed'],
    ['keeps working right after a visit', 58, { ...LATE, lastVisit: lastVisitOf(4.9) }, 'not-needed'],
    ['queues early again after using 5 points', 58, { ...LATE, lastVisit: lastVisitOf(5) }, 'early'],
    // From 70 %, the battery is critical after 240 minutes at rest.
    ['queues if it cannot rest for 70 % of the wait', 70, { pads: [occupiedPad(11)] }, 'early'],
    ['keeps working if it can rest for that long', 70, { pads: [occupiedPad(10)] }, 'not-needed'],
    ['continues a job until 3 points above criticalBelow', 14, BUSY, 'not-needed'],
    ['gives up a job 3 points above criticalBelow', 13, BUSY, 'low'],
    ['gives up a job for which it has parked', 25, { ...BUSY, isCritical: true }, 'low'],
    ['queues during a job in time for the wait', 30, { ...BUSY, ...waits(14) }, 'early'],
    ['continues a job while a top-up has the pad', 30, { ...BUSY, pads: [TOPPING_UP] }, 'not-needed'],
    ['queues during a job in time for the shortest top-up', 19, { ...BUSY, pads: [TOPPING_UP] }, 'early'],
    ['continues a job while the next step of its gauge is safe', 50, COARSE, 'not-needed'],
    ['gives up a job before the step that would be critical', 25, COARSE, 'low'],
    ['charges for its next job', 79, NEED, 'job'],
    ['ignores a need that the last visit has met', 78, { ...NEED, lastVisit: lastVisitOf(4, 80) }, 'not-needed'],
    ['charges for a constant need after using 5 points', 77, { ...NEED, lastVisit: lastVisitOf(5, 80) }, 'job'],
    ['tops up at topUpBelow', 50, TOPS_UP, 'top-up'],
    ['makes no top-up during a job', 50, { ...TOPS_UP, ...BUSY }, 'not-needed'],
    ['uses 10 points between top-ups', 50, { ...TOPS_UP, lastVisit: lastVisitOf(9) }, 'not-needed'],
    ['hopes for a free pad while there is time', 50, { ...TOPS_UP, ...waits(7) }, 'top-up'],
    ['queues in time to top up 8 points above requestBelow', 50, { ...TOPS_UP, ...waits(7.1) }, 'early'],
    ['tops up at any level while parked', 95, { isParked: true, levels: { topUpBelow: 0 } }, 'top-up'],
    ['is paced during a pause', 30, { demand: { pausedUntilMs: 1 } }, 'paced'],
    ['is not paced with a critical battery', 10, { demand: { pausedUntilMs: 1 } }, 'low'],
    ['retries with failed contacts', 25, { defect: 'contacts', pads: [freePad({ health: 'suspect' })] }, 'low'],
    ['keeps off the pad with failed contacts once it is almost empty', 1, { defect: 'contacts', pads: [freePad({ health: 'suspect' })] }, 'would-block'],
    ['tries a pad that has not failed it, however empty it is', 1, { defect: 'contacts' }, 'low'],
  ])('%s', (_, percent, change, reason) => {
    expect(wishAt(percent, change).reason).toBe(reason);
  });

  test('never requests later because the wait is longer', async () => {
    const minutes = fc.nat(200);
    const property = fc.property(
      fc.nat(100),
      minutes,
      minutes,
      minutes,
      (percent, wait, drive, more) =>
        !wishAt(percent, waits(wait, drive)).wantsPad ||
        wishAt(percent, waits(wait + more, drive)).wantsPad,
    );
    await fc.assert(property, { seed: SEED });
  });
});

describe('a queued robot', () => {
  const TOP_UP = { ...TOPS_UP, demand: { reason: 'top-up' } } as const;
  const holdsUp = occupiedPad(1, { before: 0, waitMs: MINUTE_MS });

  // biome-ignore format: one case per line.
  test.each<Case>([
    ['keeps an early request when the outlook improves', 50, { demand: { reason: 'early' } }, 'early'],
    ['keeps its request without a reading', null, {}, 'low'],
    ['withdraws after a dip', 40, { demand: { askedAtPercent: 35, withdrawals: 2 } }, 'not-needed'],
    ['withdraws at most three times', 40, { demand: { askedAtPercent: 35, withdrawals: 3 } }, 'low'],
    ['withdraws for a new job', 30, BUSY, 'not-needed'],
    ['keeps its request during a job once a top-up has given way', 19, { ...BUSY, demand: { reason: 'early' } }, 'early'],
    ['keeps an urgent request during a job', 22, { ...BUSY, demand: { reason: 'early' }, levels: { policy: 'urgency' } }, 'early'],
    ['withdraws when its need is gone', 70, { demand: { reason: 'job' } }, 'not-needed'],
    ['keeps a top-up at a free pad', 50, TOP_UP, 'top-up'],
    ['withdraws a top-up without a reading', null, TOP_UP, 'not-needed'],
    ['withdraws a top-up that delays another robot', 50, { ...TOP_UP, pads: [holdsUp] }, 'holds-up-others'],
    ['turns a top-up into a necessary charge', 35, TOP_UP, 'low'],
  ])('%s', (_, percent, change, reason) => {
    const situation = situationAt(percent, change);
    expect(decideRequest(situation, situation.pads[0]!).reason).toBe(reason);
  });
});

test.each([
  [undefined, undefined, 'top-up'],
  [50, undefined, 'top-up'],
  [0, undefined, 'not-needed'],
  [50, 0, 'not-needed'],
  [0, 50, 'top-up'],
])('an idle robot with topUpBelow %s, and %s in a window, decides on %s', (own, window, reason) => {
  const targets = targetsOf({ ...LEVELS, topUpBelow: own }, { topUpBelow: window });
  expect(wishAt(75, { targets, report: { activity: 'idle' } }).reason).toBe(reason);
});

test('the urgency is 0 for a top-up, and after a visit that gained nothing', () => {
  const changes: Change[] = [
    {},
    { demand: { reason: 'top-up' } },
    { defect: 'gauge' },
    { defect: 'contacts' },
  ];
  expect(changes.map((change) => urgencyIn(situationAt(8, change)))).toEqual([3, 0, 0, 0]);
});

test('the urgency policy counts the sessions that the battery would last', () => {
  // From 45 %, the battery lasts 10 minutes at work and 140 at rest.
  const urgencies = [51, 50, 25, 12.5].map((minutes) =>
    urgencyIn(situationAt(45, { levels: { policy: 'urgency' }, visitMs: minutes * MINUTE_MS })),
  );
  expect(urgencies).toEqual([3, 2, 1, 0]);
});
