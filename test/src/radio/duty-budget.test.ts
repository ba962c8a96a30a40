/** The budget of air time holds in any hour, over restarts too, and keeps a reserve for coordination. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { DutyBudget, RESTARTS } from '../../../src/radio/duty-budget.ts';
import { frameAirMs, longestBusyMs } from '../../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { maxOnAirMs, type OnAir } from './air-sums.ts';
import { frameOf, only, TransmitStage } from './transmit-stage.ts';

const RULE = { share: 0.1, windowMs: 3_600_000 };
const BUDGET_MS = 360_000;
const MINUTE_MS = 60_000;

test('the sum over an interval counts only the part of a frame that lies within it', () => {
  const onAir = [
    { startMs: 0, airMs: 10 },
    { startMs: 95, airMs: 10 },
    { startMs: 108, airMs: 10 },
    { startMs: 300, airMs: 10 },
  ];
  expect(maxOnAirMs(onAir, 100)).toBe(20);
  expect(maxOnAirMs(onAir, 109)).toBe(21);
  expect(maxOnAirMs(onAir, 1000)).toBe(40);
});

/** Something to send: how long after the one before, and how far into its lag it goes on the air. */
interface Wish {
  readonly afterMs: number;
  readonly airMs: number;
  readonly lagShare: number;
}

/** Bursts, and pauses in which the bucket fills. */
const anyWish: fc.Arbitrary<Wish> = fc.record({
  afterMs: fc.oneof(
    { weight: 6, arbitrary: fc.double({ min: 0, max: 2000, noNaN: true }) },
    { weight: 1, arbitrary: fc.double({ min: 0, max: 20 * MINUTE_MS, noNaN: true }) },
  ),
  airMs: fc.double({ min: 10, max: 15_000, noNaN: true }),
  lagShare: fc.double({ min: 0, max: 1, noNaN: true }),
});

const LAG_MS = 40_000;

/** Lives of one member, one after the other on one clock; returns what was on the air. */
function live(incarnations: readonly (readonly Wish[])[]): OnAir[] {
  const onAir: OnAir[] = [];
  let nowMs = 0;
  for (const wishes of incarnations) {
    const budget = new DutyBudget({ rule: RULE, lagMs: LAG_MS, reserveMs: 0, nowMs });
    for (const { afterMs, airMs, lagShare } of wishes) {
      nowMs += afterMs;
      if (!budget.spend(nowMs, airMs)) continue;
      onAir.push({ startMs: nowMs + lagShare * (LAG_MS - airMs), airMs });
    }
  }
  return onAir;
}

const anyIncarnations = fc.array(fc.array(anyWish, { maxLength: 60 }), {
  minLength: 1,
  maxLength: RESTARTS + 1,
});

describe('in any hour', () => {
  test('all frames together stay within the budget, through ten restarts', async () => {
    await fc.assert(
      fc.property(anyIncarnations, (incarnations) => {
        expect(maxOnAirMs(live(incarnations), RULE.windowMs)).toBeLessThanOrEqual(BUDGET_MS);
      }),
      { numRuns: 200 },
    );
  });

  test('the worst-case demand approaches the budget without exceeding it', () => {
    // Saved up for an hour, then all at once, restarts included; what was paid early goes on the air late.
    const airMs = 100;
    const onAir: OnAir[] = [];
    const startMs = RULE.windowMs;
    let budget = new DutyBudget({ rule: RULE, lagMs: LAG_MS, reserveMs: 0, nowMs: 0 });
    for (let nowMs = startMs - LAG_MS; nowMs <= 2 * RULE.windowMs; nowMs += 500) {
      const minute = (nowMs - startMs) / MINUTE_MS;
      if (minute > 0 && minute <= RESTARTS && Number.isInteger(minute))
        budget = new DutyBudget({ rule: RULE, lagMs: LAG_MS, reserveMs: 0, nowMs });
      while (budget.spend(nowMs, airMs)) onAir.push({ startMs: Math.max(nowMs, startMs), airMs });
    }
    const maxMs = maxOnAirMs(thinned(onAir), RULE.windowMs);
    expect(maxMs).toBeLessThanOrEqual(BUDGET_MS);
    expect(maxMs).toBeGreaterThan(0.97 * BUDGET_MS);
  });
});

/** Frames that begin at one moment count as one. */
function thinned(onAir: readonly OnAir[]): OnAir[] {
  const sums = new Map<number, number>();
  for (const { startMs, airMs } of onAir) sums.set(startMs, (sums.get(startMs) ?? 0) + airMs);
  return [...sums].map(([startMs, airMs]) => ({ startMs, airMs }));
}

test.each([
  [2000, 2000],
  [100_000, 18_000],
])(
  'a reserve of %i ms leaves %i ms, at most half the bucket, to coordination',
  (reserveMs, leftMs) => {
    const budget = new DutyBudget({ rule: RULE, lagMs: 0, reserveMs, nowMs: 0 });
    const nowMs = RULE.windowMs;
    while (budget.spareMs(nowMs, 100) === nowMs) budget.spend(nowMs, 100);
    expect([budget.spend(nowMs, leftMs), budget.spend(nowMs, 100)]).toEqual([true, false]);
  },
);

test('the budget is sufficient at the predicted time, and not much earlier', async () => {
  await fc.assert(
    fc.property(fc.array(anyWish, { minLength: 1, maxLength: 60 }), (wishes) => {
      const budget = new DutyBudget({ rule: RULE, lagMs: LAG_MS, reserveMs: 0, nowMs: 0 });
      let nowMs = 0;
      for (const { afterMs, airMs } of wishes) {
        nowMs += afterMs;
        const readyMs = budget.spareMs(nowMs, airMs);
        if (readyMs > nowMs) {
          expect(budget.spend(nowMs, airMs)).toBe(false);
          nowMs = Math.max(nowMs, readyMs - 2);
          expect(budget.spend(nowMs, airMs)).toBe(false);
        }
        nowMs = readyMs;
        expect(budget.spend(nowMs, airMs)).toBe(true);
      }
    }),
  );
});

test('a frame that exceeds the largest possible credit is never ready', () => {
  const budget = new DutyBudget({ rule: RULE, lagMs: 0, reserveMs: 0, nowMs: 0 });
  expect(budget.spareMs(0, BUDGET_MS)).toBe(Number.POSITIVE_INFINITY);
});

test('a member that has just started can send HELLO on every radio', () => {
  for (const name of ['hc12', 'sik', 'lora-sf7', 'lora-sf9'] as const) {
    const profile = RADIO_PROFILES[name];
    const stage = new TransmitStage({ profile });
    for (let frame = 1; frame <= 3; frame += 1) stage.queue.send(frameOf(frame, 40));
    stage.run(10_000);
    expect([name, stage.names]).toEqual([name, [1, 2, 3]]);
  }
});

describe('a queue whose load exceeds the duty cycle', () => {
  const profile = RADIO_PROFILES.hc12;

  /** Two hours of a coordination frame each `everyMs` and all reports that are let through. */
  function flood(everyMs: number): TransmitStage {
    const stage = new TransmitStage({ profile, reportShare: 1 });
    stage.queue.setReports(only('routine', () => frameOf(2, 67)));
    for (let atMs = 0; atMs < 2 * RULE.windowMs; atMs += everyMs) {
      stage.run(everyMs);
      stage.queue.send(frameOf(1, 40));
    }
    return stage;
  }

  const onAirOf = (stage: TransmitStage, name?: number): OnAir[] =>
    stage.puts
      .filter(({ frame }) => name === undefined || frame[0] === name)
      .map(({ atMs, frame }) => ({ startMs: atMs, airMs: frameAirMs(profile, frame.length) }));

  /** For hours that begin with a minute, so that there are few to add up. */
  function byMinute(onAir: readonly OnAir[]): OnAir[] {
    return thinned(
      onAir.map(({ startMs, airMs }) => ({
        startMs: Math.floor(startMs / MINUTE_MS) * MINUTE_MS,
        airMs,
      })),
    );
  }

  test('uses most of the budget, and reports why the other frames were not sent', () => {
    const stage = flood(280);
    const maxMs = maxOnAirMs(byMinute(onAirOf(stage)), RULE.windowMs);
    expect(maxMs).toBeLessThanOrEqual(BUDGET_MS);
    expect(maxMs).toBeGreaterThan(0.85 * BUDGET_MS);
    expect(new Set(stage.unsent.map(({ reason }) => reason))).toEqual(new Set(['duty-cycle']));
  });

  test('sends all coordination that fits half the budget, and reports with two fifths of it', () => {
    // 31.47 ms each 800 ms are 3.9 %; half of what flows in is 4.2 %.
    const stage = flood(800);
    expect(stage.losses).toEqual([]);
    const reportsMs = maxOnAirMs(byMinute(onAirOf(stage, 2)), RULE.windowMs);
    expect(reportsMs).toBeLessThanOrEqual(0.41 * BUDGET_MS);
    expect(reportsMs).toBeGreaterThan(0.38 * BUDGET_MS);
  });

  test('requests no report that it could not send, whatever the report size', () => {
    const stage = new TransmitStage({ profile, reportShare: 1 });
    stage.queue.setReports(only('routine', () => frameOf(2, 250)));
    stage.run(RULE.windowMs);
    expect(stage.puts.length).toBeGreaterThan(500);
    expect(stage.unsent.length).toBeLessThanOrEqual(1);
  });

  test('counts frames that the module may still hold', () => {
    const lora = RADIO_PROFILES['lora-sf7'];
    const rule = { share: 0.5, windowMs: 60_000 };
    const stage = new TransmitStage({ profile: { ...lora, dutyCycle: rule } });
    for (let frames = 0; frames < 2000; frames += 1) {
      stage.run(150);
      stage.queue.heard(20);
      stage.queue.send(frameOf(1, 40));
    }
    const paid = stage.puts.map(({ atMs }) => ({ startMs: atMs, airMs: frameAirMs(lora, 40) }));
    const lagMs = (lora.queueFrames + 1) * longestBusyMs(lora, lora.mtuBytes);
    // All that was handed over in this time may come onto the air within one period.
    const maxMs = maxOnAirMs(paid, rule.windowMs + lagMs);
    expect(maxMs).toBeLessThanOrEqual(rule.share * rule.windowMs);
    expect(maxMs).toBeGreaterThan(0.85 * rule.share * rule.windowMs);
  });

  test('assumes a lag of less than 3 percent of the window', () => {
    for (const name of ['hc12', 'sik', 'lora-sf7', 'lora-sf9'] as const) {
      const { queueFrames, mtuBytes } = RADIO_PROFILES[name];
      const lagMs = (queueFrames + 1) * longestBusyMs(RADIO_PROFILES[name], mtuBytes);
      expect(lagMs / RULE.windowMs).toBeLessThan(0.03);
    }
  });
});
