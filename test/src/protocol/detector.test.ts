import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { noteSign, startWatch, suspectAtMs, type Watch } from '../../../src/protocol/detector.ts';

const BEAT = 300;
const MARGIN = 25;

/** Signs that come `lateMs` after they were promised. */
function watchSigns(lateMs: readonly number[]): { watch: Watch; nowMs: number } {
  const watch = startWatch(0, BEAT);
  let nowMs = 0;
  for (const late of lateMs) {
    nowMs += BEAT + late;
    noteSign(watch, nowMs, BEAT);
  }
  return { watch, nowMs };
}

describe('the failure detector', () => {
  it('suspects a punctual peer two intervals and a margin after its last heartbeat', () => {
    const { watch, nowMs } = watchSigns(new Array(100).fill(0));
    expect(suspectAtMs(watch, MARGIN)).toBe(nowMs + 2 * BEAT + MARGIN);
    expect(suspectAtMs(startWatch(50, BEAT), MARGIN)).toBe(50 + 2 * BEAT + MARGIN);
  });

  it('suspects a peer after 2 to 9 intervals plus a margin', async () => {
    const gaps = fc.array(fc.integer({ min: -200, max: 3000 }), { maxLength: 60 });
    await fc.assert(
      fc.property(gaps, (late) => {
        const watch = startWatch(0, BEAT);
        let nowMs = 0;
        for (const extra of late) {
          nowMs += BEAT + extra;
          watch.suspected = nowMs >= suspectAtMs(watch, MARGIN);
          noteSign(watch, nowMs, BEAT);
          const waitMs = suspectAtMs(watch, MARGIN) - nowMs;
          expect(waitMs).toBeGreaterThanOrEqual(2 * BEAT + MARGIN);
          expect(waitMs).toBeLessThanOrEqual(9 * BEAT + MARGIN);
        }
      }),
    );
  });

  it('lengthens its timeout while heartbeats are late, and shortens it afterwards', () => {
    const steady = watchSigns(new Array(50).fill(0));
    const late = watchSigns(new Array(50).fill(0).map((_, sign) => (sign % 2) * 60));
    const waitOf = ({ watch, nowMs }: typeof steady) => suspectAtMs(watch, MARGIN) - nowMs;
    expect(waitOf(late)).toBeGreaterThan(waitOf(steady) + 60);
    const better = watchSigns([
      ...new Array(50).fill(0).map((_, sign) => (sign % 2) * 60),
      ...new Array(60).fill(0),
    ]);
    expect(waitOf(better)).toBeLessThan(waitOf(steady) + 5);
  });

  it('adds half an interval for each false suspicion, up to six', () => {
    const watch = startWatch(0, BEAT);
    for (let falseSuspicions = 1; falseSuspicions <= 20; falseSuspicions += 1) {
      watch.suspected = true;
      expect(noteSign(watch, falseSuspicions * 1000, BEAT)).toBe(true);
      expect(watch.suspected).toBe(false);
      const expected = BEAT * (2 + Math.min(6, falseSuspicions / 2)) + MARGIN;
      expect(suspectAtMs(watch, MARGIN) - falseSuspicions * 1000).toBeCloseTo(expected);
    }
  });

  it('averages at most one false suspicion in 32 heartbeats if delays are bounded', async () => {
    const gaps = fc.array(fc.nat({ max: 4 * BEAT }), { minLength: 1000, maxLength: 1000 });
    await fc.assert(
      fc.property(gaps, (late) => {
        const watch = startWatch(0, BEAT);
        let nowMs = 0;
        let falseSuspicions = 0;
        for (const gap of late) {
          nowMs += BEAT + gap;
          watch.suspected = nowMs >= suspectAtMs(watch, MARGIN);
          if (noteSign(watch, nowMs, BEAT)) falseSuspicions += 1;
        }
        // Each adds a half to what sinks by 1/64 a sign, and six are there at most.
        expect(falseSuspicions).toBeLessThanOrEqual(late.length / 32 + 12);
      }),
      { numRuns: 50 },
    );
  });

  it('raises no more false suspicions once heartbeats are on time again', () => {
    const { watch, nowMs } = watchSigns(new Array(40).fill(0).map((_, sign) => (sign % 3) * 900));
    for (let sign = 1; sign <= 500; sign += 1) {
      const atMs = nowMs + sign * BEAT;
      expect(atMs).toBeLessThan(suspectAtMs(watch, MARGIN));
      noteSign(watch, atMs, BEAT);
    }
  });

  it('forgets a false suspicion after 32 punctual heartbeats', () => {
    const watch = startWatch(0, BEAT);
    watch.suspected = true;
    noteSign(watch, 0, BEAT);
    for (let sign = 1; sign < 32; sign += 1) expect(noteSign(watch, sign * BEAT, BEAT)).toBe(false);
    expect(watch.extraIntervals).toBeGreaterThan(0);
    noteSign(watch, 32 * BEAT, BEAT);
    expect(watch.extraIntervals).toBe(0);
  });

  it('uses the most recently announced interval', () => {
    const watch = startWatch(0, BEAT);
    noteSign(watch, BEAT, 4 * BEAT);
    expect(suspectAtMs(watch, MARGIN)).toBe(BEAT + 8 * BEAT + MARGIN);
    noteSign(watch, 5 * BEAT, BEAT);
    expect(suspectAtMs(watch, MARGIN)).toBe(5 * BEAT + 2 * BEAT + MARGIN);
  });
});
