import { describe, expect, test } from 'vitest';
import type { PadUse } from '../../../../src/protocol/index.ts';
import { decidePad, mayClaim } from '../../../../src/roles/decisions/pad.ts';
import type { PadOutlook } from '../../../../src/roles/queue/outlook.ts';
import { type Change, freePad, MINUTE_MS, occupiedPad, situationAt } from './situation.ts';

const numbered = (...pads: PadOutlook[]) => ({
  pads: pads.map((outlook, pad) => ({ ...outlook, pad })),
});
const usedFor = (use: PadUse) =>
  occupiedPad(0, { occupant: { robot: 1, use }, spareSinceMs: use === 'standby' ? 0 : null });
const SUSPECT = freePad({ health: 'suspect' });
const CLOSED = freePad({ health: 'closed' });
const BROKEN = freePad({ health: 'out-of-order' });
const BACKING_OFF = freePad({ health: 'suspect', backOff: { times: 1, untilMs: 1 } });

describe('a robot that needs a charge', () => {
  const choice = (change: Change) => decidePad(situationAt(30, change), 'low', null);

  // biome-ignore format: one case per line.
  test.each([
    ['a free pad to one on standby', freePad(), usedFor('standby'), 'soonest'],
    ['a pad on standby to one used for a top-up', usedFor('standby'), usedFor('top-up'), 'soonest'],
    ['a pad used for a top-up to one used for a charge', usedFor('top-up'), occupiedPad(), 'soonest'],
    ['the shorter queue', occupiedPad(1), occupiedPad(2), 'soonest'],
    ['a queue to a pad that may be obstructed', occupiedPad(2), freePad({ health: 'obstructed' }), 'soonest'],
    ['a queue to a pad that has failed it', occupiedPad(2), SUSPECT, 'others-failed'],
    ['a queue to a pad that is out of order', occupiedPad(2), BROKEN, 'others-failed'],
    ['a pad that has failed it to a closed one', SUSPECT, CLOSED, 'soonest'],
  ])('prefers %s', (_, better, worse, reason) => {
    expect(choice(numbered(better, worse))).toEqual({ pad: 0, second: null, reason, atMs: 0 });
    expect(choice(numbered(worse, better))).toMatchObject({ pad: 1, reason });
  });

  test('retries a pad during a backoff only on command', () => {
    const pads = numbered(CLOSED, BACKING_OFF);
    expect(choice(pads)).toBeNull();
    expect(decidePad(situationAt(30, pads), 'command', null)?.pad).toBe(1);
  });

  test.each([0, 1])('prefers pad %i if its past drives there were shorter', (near) => {
    const trips = { usualMsTo: (pad: number) => (pad === near ? 1 : 5) * MINUTE_MS };
    expect(choice({ ...numbered(freePad(), freePad()), trips })?.pad).toBe(near);
  });

  test.each([
    [30, 25, 1],
    [30, 35, 0],
    [40, 35, 1],
  ])(
    'that is %i minutes from an occupied pad and %i from a free one requests pad %i',
    (occupied, free, pad) => {
      // The robot drives while the occupant charges.
      const report = { reachMs: { 0: occupied * MINUTE_MS, 1: free * MINUTE_MS } };
      expect(choice({ ...numbered(occupiedPad(), freePad()), report })?.pad).toBe(pad);
    },
  );
});

describe('a queued robot', () => {
  const WAITED = { demand: { askedAtPercent: 35 } };
  const next = (change: Change, second: number | null = null) =>
    decidePad(situationAt(30, change), 'low', { pad: 0, second });

  // biome-ignore format: one case per line.
  test.each([
    ['that is first also requests a free pad', 0, freePad(), {}, 1],
    ['that is first also requests a pad used for a top-up', 0, usedFor('top-up'), {}, 1],
    ['that is first ignores a pad that has failed it', 0, SUSPECT, {}, null],
    ['leaves a free pad to the first robot', 1, freePad({ spareSinceMs: 0 }), {}, null],
    ['requests a free pad that the first robot has not taken', 1, freePad({ spareSinceMs: -60_000 }), {}, 1],
    ['ignores a shorter queue after using 4 points', 3, occupiedPad(), { demand: { askedAtPercent: 34 } }, null],
    ['joins any shorter queue after using 5 points', 3, occupiedPad(2), WAITED, 1],
    ['joins any shorter queue with a critical battery', 3, occupiedPad(2), { isCritical: true }, 1],
    ['never joins an equally long queue', 3, occupiedPad(3), WAITED, null],
  ])('%s', (_, before, other, change, second) => {
    expect(next({ ...numbered(occupiedPad(before), other), ...change })).toMatchObject({ pad: 0, second });
  });

  test.each([
    ['also requests a free pad', freePad(), 1],
    ['ignores another top-up', usedFor('top-up'), null],
    ['ignores a pad that has failed it', SUSPECT, null],
  ])('that waits for a top-up %s', (_, other, second) => {
    expect(next(numbered(usedFor('top-up'), other))).toMatchObject({ pad: 0, second });
  });

  test('withdraws from a broken pad only if another one works, and keeps its second queue', () => {
    expect(next(numbered(BROKEN, BROKEN))?.pad).toBe(0);
    expect(next(numbered(BROKEN, occupiedPad()))).toBeNull();
    expect(next(numbered(BROKEN, occupiedPad()), 1)).toMatchObject({ pad: 1, second: null });
  });
});

describe('a top-up', () => {
  const topUp = (percent: number, change?: Change) =>
    decidePad(situationAt(percent, change), 'top-up', null);

  test('uses only a working pad that no robot needs', () => {
    expect(topUp(50, numbered(occupiedPad(), freePad()))).toMatchObject({
      pad: 1,
      reason: 'spare',
    });
    for (const pad of [occupiedPad(), BROKEN, CLOSED, BACKING_OFF])
      expect(topUp(50, numbered(pad))).toBeNull();
  });

  test.each(['r2', 'r3', 'r4'])('of %s comes first if its battery is lower', (id) => {
    expect(topUp(49, { id })!.atMs).toBeLessThan(topUp(50)!.atMs);
  });

  test('is delayed by about 50 minutes after five interrupted ones', () => {
    expect(topUp(50, { demand: { shortTopUps: 5 } })!.atMs / MINUTE_MS).toBeCloseTo(50, -1);
  });

  test('of a parked robot ends a standby from 10 points below chargeTo', () => {
    const taken = { ...numbered(usedFor('standby')), isParked: true };
    expect([topUp(81, taken), topUp(80, taken)?.pad]).toEqual([null, 0]);
    expect(topUp(95, { isParked: true })?.pad).toBe(0);
  });
});

test('a robot that has docked out of turn claims only an open pad that it fits', () => {
  const situation = situationAt(50, numbered(freePad(), CLOSED, BACKING_OFF));
  expect([0, 1, 2, 3].filter((pad) => mayClaim(situation, pad))).toEqual([0]);
});
