/** The `wifi` radio: frames come late and in order, and none is lost. */
import { describe, expect, test } from 'vitest';
import type { SwitchedProfile } from '../../../src/radio/profile.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { SeededDecisions, Stage } from './stage.ts';

const WIFI = RADIO_PROFILES.wifi;
const STEP_MS = 250;

/** Stalls alone. Each of these stalls lasts from the first second of its period into the tenth. */
const LONG_STALLS: SwitchedProfile = {
  ...WIFI,
  jitterMs: 0,
  stalls: { everyMs: 10_000, minMs: 9000, maxMs: 9000 },
};

/** Each of `senders` sends a frame every `stepMs`. Returns the stage and when each frame was sent. */
function chatter(stage: Stage, senders: readonly number[], forMs: number, stepMs = STEP_MS) {
  const sentMs: number[] = [];
  for (let atMs = 0; atMs < forMs; atMs += stepMs) {
    stage.timeline.run(atMs);
    for (const from of senders) {
      sentMs.push(atMs);
      stage.air.send(from, new Uint8Array(20));
    }
  }
  stage.timeline.run();
  return stage.heard().map(({ heard, atMs, transmission: { from, number } }) => ({
    from,
    to: heard,
    number,
    atMs,
    delayMs: atMs - sentMs[number]!,
  }));
}

/** The longest delay of the frames that each stall released, by the time of its end. */
function stallsIn(arrivals: ReturnType<typeof chatter>): Map<number, number> {
  const late = arrivals.filter(({ delayMs }) => delayMs > 100);
  const byEnd = Map.groupBy(late, ({ atMs }) => atMs);
  return new Map([...byEnd].map(([endMs, held]) => [endMs, held[0]!.delayMs]));
}

test('jitter spreads the latency, and frames of one sender stay in order', () => {
  const stage = new Stage({ profile: { ...WIFI, stalls: null }, stations: 2 });
  const spaced = chatter(stage, [0], 100_000).map(({ delayMs }) => delayMs);
  expect(Math.min(...spaced)).toBeCloseTo(3, 1);
  expect(Math.max(...spaced)).toBeGreaterThan(30);
  expect(Math.max(...spaced)).toBeLessThan(33);
  const dense = chatter(new Stage({ profile: WIFI, stations: 2 }), [0], 500, 1);
  expect(dense.map(({ number }) => number)).toEqual([...Array(500).keys()]);
});

describe('stalls', () => {
  const HOURS_MS = 2 * 3_600_000;
  const calm: SwitchedProfile = { ...WIFI, jitterMs: 0 };
  const stageOf = (seed: number, stations = 2) =>
    new Stage({ profile: calm, stations, decisions: new SeededDecisions(seed) });

  test('last 1 to 8 s, every four minutes for the sender and for the receiver', () => {
    const lengthsMs = [...stallsIn(chatter(stageOf(1), [0], HOURS_MS)).values()];
    // Two stalls that overlap show as one.
    expect(lengthsMs.length).toBeGreaterThan(55);
    expect(lengthsMs.length).toBeLessThanOrEqual(60);
    expect(Math.min(...lengthsMs)).toBeGreaterThan(1000 - STEP_MS);
    expect(Math.min(...lengthsMs)).toBeLessThan(2000);
    expect(lengthsMs.filter((ms) => ms > 7000).length).toBeGreaterThan(2);
    expect(lengthsMs.filter((ms) => ms > 8003).length).toBeLessThan(3);
  });

  test('lose nothing and keep each link in order', () => {
    const stalls = { everyMs: 5000, minMs: 500, maxMs: 3000 };
    const stage = new Stage({ profile: { ...WIFI, stalls }, stations: 3 });
    const arrivals = chatter(stage, [0, 1, 2], 100_000, 50);
    expect(arrivals).toHaveLength(3 * 2 * 2000);
    for (const link of Map.groupBy(arrivals, ({ from, to }) => `${from} ${to}`).values()) {
      const numbers = link.map(({ number }) => number);
      expect(numbers).toEqual(numbers.toSorted((a, b) => a - b));
    }
  });

  test('follow from the seed, whatever is sent', () => {
    const endsOf = (seed: number, stepMs: number) => [
      ...stallsIn(chatter(stageOf(seed), [0], HOURS_MS / 4, stepMs)).keys(),
    ];
    expect(endsOf(2, 100)).toEqual(endsOf(2, 170));
    expect(endsOf(2, 100)).not.toEqual(endsOf(3, 100));
  });

  test('let no answer overtake what its sender had sent during the stall', () => {
    const stalls = { everyMs: 5000, minMs: 2000, maxMs: 2000 };
    const stage = new Stage({ profile: { ...calm, stalls }, stations: 2 });
    const note = stage.onHear.bind(stage);
    stage.onHear = (to, bytes, transmission) => {
      note(to, bytes, transmission);
      if (to === 1) stage.air.send(1, bytes);
    };
    const answers = chatter(stage, [0, 1], 50_000).filter(({ from }) => from === 1);
    expect(answers.map(({ number }) => number)).toHaveLength(400);
    expect(answers).toEqual(answers.toSorted((a, b) => a.number - b.number));
  });

  test('end for the frames of a station that loses power', () => {
    const stage = new Stage({ profile: LONG_STALLS, stations: 2 });
    stage.sendAt(5000, 0);
    stage.timeline.at(6000, () => stage.air.stationDown(0));
    stage.play([7000, 0, 30]);
    expect(stage.unsent()).toMatchObject([{ unsent: 0, reason: 'power-off' }]);
    expect(stage.heard().map(({ bytes }) => bytes.length)).toEqual([30]);
  });

  test('end for the frames to a station that loses power', () => {
    const stalls = { everyMs: 5000, minMs: 2000, maxMs: 2000 };
    const stage = new Stage({ profile: { ...calm, stalls }, stations: 2 });
    for (let atMs = 100; atMs < 50_000; atMs += 1000)
      stage.timeline.at(atMs, () => stage.air.stationDown(1));
    const arrivals = chatter(stage, [0], 50_000);
    expect(new Set(stage.lost().map(({ reason }) => reason))).toEqual(new Set(['deaf']));
    expect(arrivals.length + stage.lost().length).toBe(200);
  });
});
