import { expect, test } from 'vitest';
import { decideRequest } from '../../../../src/roles/decisions/request.ts';
import { decideRest, type RestReason } from '../../../../src/roles/decisions/rest.ts';
import { type Change, freePad, MINUTE_MS, occupiedPad, situationAt } from './situation.ts';

type Case = readonly [title: string, percent: number | null, Change, RestReason | null];

const EARLY = { demand: { reason: 'early' } } as const;
const BUSY = { report: { activity: 'busy' } } as const;
/** 70 % of this wait is 168 minutes, in which a resting robot uses 42 points. */
const LONG_QUEUE = occupiedPad(7);
const failed = (times: number) => freePad({ health: 'suspect', backOff: { times, untilMs: 1 } });

// biome-ignore format: one case per line.
test.each<Case>([
  ['works above requestBelow', 36, {}, null],
  ['rests at requestBelow', 35, {}, 'low'],
  ['rests without a reading', null, {}, 'low'],
  ['continues a job below requestBelow', 30, BUSY, null],
  ['rests when its job has used the reserve', 13, { ...BUSY, demand: { reason: 'low' } }, 'low'],
  ['rests if its next job needs more charge', 70, { demand: { reason: 'job' } }, 'job'],
  ['interrupts a job on command', 70, { ...BUSY, demand: { command: 'standing' } }, 'command'],
  ['works until its top-up', 40, { demand: { reason: 'top-up' }, pads: [occupiedPad()] }, null],
  ['works while it could rest for 70 % of the wait', 52, { pads: [LONG_QUEUE] }, null],
  ['interrupts a job to outlast the queue', 51, { ...BUSY, pads: [LONG_QUEUE] }, 'long-wait'],
  ['ignores the robots behind it', 51, { pads: [occupiedPad(7, { before: 1 })] }, null],
  ['works during a short outage', 40, { outageMs: 42 * MINUTE_MS }, null],
  ['saves for an outage four times as long', 40, { outageMs: 43 * MINUTE_MS }, 'outage'],
  ['saves for at most four hours of outage', 52, { outageMs: 600 * MINUTE_MS }, null],
])('a queued robot %s', (_, percent, change, reason) => {
  const situation = situationAt(percent, { ...EARLY, pads: [occupiedPad(1)], ...change });
  expect(decideRest(situation, situation.pads[0]!, false)).toEqual(reason && { reason, atMs: 0 });
});

// biome-ignore format: one case per line.
test.each<Case>([
  ['parks at criticalBelow', 10, BUSY, 'critical'],
  ['works after two failed turns', 30, { pads: [failed(2)] }, null],
  ['parks after three failed turns', 30, { pads: [failed(3)] }, 'outage'],
  ['parks if every pad is closed', 30, { pads: [freePad({ health: 'closed' })] }, 'outage'],
  ['works while another pad may charge it', 30, { pads: [failed(3), freePad({ pad: 1 })] }, null],
  ['works until its battery is low', 36, { pads: [failed(3)] }, null],
])('a robot without a request %s', (_, percent, change, reason) => {
  expect(decideRest(situationAt(percent, change), null, false)).toEqual(reason && { reason, atMs: 0 });
});

test('a resting robot resumes once it can spare 5 points', () => {
  const rests = [56, 57].map((percent) =>
    decideRest(situationAt(percent, EARLY), LONG_QUEUE, true),
  );
  expect(rests).toEqual([{ reason: 'long-wait', atMs: 0 }, null]);
});

/** A point lasts a minute even at rest, so the robot must save at any level. */
const SHORT_LIVED = { battery: { restMs: (from: number, to: number) => (from - to) * MINUTE_MS } };
const OUTAGE = { outageMs: 60 * MINUTE_MS, pads: [freePad({ health: 'closed' })] };

test.each<readonly [string, Change]>([
  ['an outage', OUTAGE],
  ['an outage with a small battery', { ...OUTAGE, ...SHORT_LIVED }],
  ['an outage during a job', { ...OUTAGE, ...SHORT_LIVED, ...BUSY }],
  ['a long queue', { pads: [LONG_QUEUE] }],
  ['a long queue during a job', { pads: [LONG_QUEUE], ...SHORT_LIVED, ...BUSY }],
])('a reading that rises by 4 points at rest ends no rest or request in %s', (_, change) => {
  let rests = 0;
  for (let percent = 11; percent <= 96; percent += 1) {
    const demand = { reason: 'early', askedAtPercent: percent } as const;
    const loaded = situationAt(percent, { demand, ...change });
    const rested = situationAt(percent + 4, { demand, ...change });
    for (const pad of [null, loaded.pads[0]!]) {
      if (!decideRest(loaded, pad, false)) continue;
      rests += 1;
      expect(decideRest(rested, pad, true), `rest at ${percent}`).not.toBeNull();
      if (pad && decideRequest(loaded, null).wantsPad)
        expect(decideRequest(rested, pad).wantsPad, `request at ${percent}`).toBe(true);
    }
  }
  expect(rests).toBeGreaterThan(30);
});

test('the next robot stops working one and a half drives before the pad is free', () => {
  const report = { reachMs: { 0: 4 * MINUTE_MS } };
  const situation = situationAt(50, { ...EARLY, report, nowMs: 10 * MINUTE_MS });
  expect(decideRest(situation, occupiedPad(), false)).toEqual({
    reason: 'next',
    atMs: 24 * MINUTE_MS,
  });
  expect(decideRest(situation, occupiedPad(0, { freeInMs: null }), false)).toBeNull();
});
