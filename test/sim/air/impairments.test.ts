/** How impairments affect the copies of a frame, and which random decisions they draw. */
import { describe, expect, test } from 'vitest';
import type { FrameFault } from '../../../sim/air/decisions.ts';
import { CALM, type Impairments } from '../../../sim/air/impairments.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { frame, SeededDecisions, Stage } from './stage.ts';

const LAN = RADIO_PROFILES.lan;

function stageIn(impairments: Partial<Impairments>, decisions = new SeededDecisions(1)): Stage {
  return new Stage({ profile: LAN, stations: 3, impairments, decisions });
}

test('calm air delivers identical bytes without a random decision', () => {
  const decisions = new SeededDecisions(1);
  const bytes = frame(9, 40);
  for (const profile of [LAN, RADIO_PROFILES.hc12]) {
    const stage = new Stage({ profile, stations: 5, decisions });
    stage.air.send(2, bytes);
    stage.timeline.run();
    expect(stage.heard().map(({ heard }) => heard)).toEqual([0, 1, 3, 4]);
    for (const note of stage.heard()) expect(note.bytes).toBe(bytes);
  }
  expect(decisions.asked).toEqual([]);
});

describe('an impairment with probability 1', () => {
  test('loss drops every copy', () => {
    const stage = stageIn({ loss: 1 });
    stage.play([0, 0]);
    expect(stage.at(1)).toEqual(['0 struck']);
    expect(stage.at(2)).toEqual(['0 struck']);
  });

  test('a flip changes one bit of a copy, but not the original', () => {
    const stage = stageIn({ flips: 1 });
    const bytes = frame(0b1010, 40);
    const before = bytes.slice();
    for (let count = 0; count < 50; count += 1) stage.air.send(0, bytes);
    stage.timeline.run();
    expect(bytes).toEqual(before);
    const offsets = new Set<number>();
    for (const { bytes: damaged } of stage.heard()) {
      const changed = damaged.map((byte, at) => byte ^ before[at]!);
      const [offset, ...more] = [...changed.keys()].filter((at) => changed[at] !== 0);
      expect(more).toEqual([]);
      expect(Number.isInteger(Math.log2(changed[offset!]!))).toBe(true);
      offsets.add(offset! * 8 + Math.log2(changed[offset!]!));
    }
    expect(offsets.size).toBeGreaterThan(60); // of 320 bits, by 100 copies
  });

  test('a cut leaves a prefix', () => {
    const stage = stageIn({ cuts: 1 });
    const bytes = Uint8Array.from({ length: 20 }, (_, at) => at);
    for (let count = 0; count < 100; count += 1) stage.air.send(0, bytes);
    stage.timeline.run();
    const lengths = new Set(stage.heard().map((note) => note.bytes.length));
    expect([...lengths].sort((a, b) => a - b)).toEqual([...bytes]); // 0 to 19, never 20
    for (const note of stage.heard()) {
      expect(note.bytes).toEqual(bytes.slice(0, note.bytes.length));
    }
  });

  test('a delay reorders frames within its limit', () => {
    const stage = stageIn({ late: 1, lateMs: 100 });
    for (let index = 0; index < 50; index += 1) stage.sendAt(index, 0);
    stage.timeline.run();
    const atOne = stage.heard().filter(({ heard }) => heard === 1);
    expect(atOne).toHaveLength(50);
    const delays = atOne.map(({ atMs, transmission }) => atMs - transmission.endMs - LAN.hopMs);
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(0);
    expect(Math.max(...delays)).toBeLessThan(100);
    expect(Math.max(...delays)).toBeGreaterThan(80);
    const order = atOne.map(({ transmission }) => transmission.number);
    expect(order).not.toEqual(order.toSorted((a, b) => a - b));
  });

  test('duplication delivers the undamaged frame again', () => {
    const stage = stageIn({ duplication: 1, lateMs: 50, flips: 1 });
    const bytes = frame(0, 40);
    stage.air.send(0, bytes);
    stage.timeline.run();
    const atOne = stage.heard().filter(({ heard }) => heard === 1);
    expect(atOne).toHaveLength(2);
    expect(atOne[0]?.atMs).toBe(LAN.hopMs);
    expect(atOne[0]?.bytes).not.toEqual(bytes);
    expect(atOne[1]?.bytes).toBe(bytes);
    expect(atOne[1]?.atMs).toBeLessThan(LAN.hopMs + 50);
  });

  test('a merge prepends a frame to the next', () => {
    const stage = stageIn({ merges: 1 });
    stage.play([0, 0, 3], [10, 2, 2], [20, 0, 1], [30, 0, 1]);
    expect(stage.at(1)).toEqual(['0 merged', '2', '0 merged', '0']);
    const atOne = stage.heard().filter(({ heard }) => heard === 1);
    expect([...atOne[0]!.bytes]).toEqual([0, 0, 0, 2, 2]);
    expect([...atOne[1]!.bytes]).toEqual([0, 0]);
  });

  test('a held frame is delivered when the air is calm again, but not after a power failure', () => {
    const stage = stageIn({ merges: 1 });
    stage.sendAt(0, 0, 3);
    stage.timeline.at(5, () => {
      stage.air.impairments = { ...CALM };
      stage.air.stationDown(2);
    });
    stage.play([10, 0, 1], [20, 0, 1]);
    const sizesAt = (station: number) =>
      stage.heard().flatMap(({ heard, bytes }) => (heard === station ? [bytes.length] : []));
    expect(sizesAt(1)).toEqual([4, 1]);
    expect(sizesAt(2)).toEqual([1, 1]);
  });
});

test('one frame can be cut, flipped and delayed', () => {
  const stage = stageIn({ cuts: 1, flips: 1, late: 1, lateMs: 10 });
  const bytes = frame(0, 40);
  for (let count = 0; count < 20; count += 1) stage.air.send(0, bytes);
  stage.timeline.run();
  for (const note of stage.heard()) {
    expect(note.bytes.length).toBeLessThan(40);
    const ones = note.bytes.filter((byte) => byte !== 0).length;
    expect(ones).toBe(note.bytes.length === 0 ? 0 : 1);
    expect(note.atMs).toBeGreaterThan(LAN.hopMs);
  }
});

test.each<[key: keyof Impairments, mishap: FrameFault]>([
  ['loss', 'lose'],
  ['duplication', 'double'],
  ['late', 'delay'],
  ['flips', 'flip'],
  ['cuts', 'cut'],
  ['merges', 'merge'],
])('%s decides only whether to %s, and affects its share of the frames', (key, frameFault) => {
  const share = 0.2;
  const decisions = new SeededDecisions(7);
  const stage = stageIn({ [key]: share, lateMs: 0 }, decisions);
  const bytes = frame(0, 4);
  const frames = 3000;
  for (let count = 0; count < frames; count += 1) stage.air.send(0, bytes);
  stage.timeline.run();
  expect(new Set(decisions.asked.map((one) => `${one.frameFault} ${one.probability}`))).toEqual(
    new Set([`${frameFault} ${share}`]),
  );
  expect(decisions.asked.length).toBeLessThanOrEqual(2 * frames);
  const unharmed = stage.heard().filter((note) => note.bytes === bytes).length;
  const struck = {
    lose: stage.lost().length,
    double: unharmed - 2 * frames,
    delay: -1,
    flip: 2 * frames - unharmed,
    cut: 2 * frames - unharmed,
    merge: stage.lost().length,
  }[frameFault];
  // Who has a frame held back is not asked again for the next one: of 1 + share frames, share.
  const expected = frameFault === 'merge' ? share / (1 + share) : share;
  const deviation = Math.sqrt((expected * (1 - expected)) / (2 * frames));
  if (frameFault !== 'delay') {
    expect(Math.abs(struck / (2 * frames) - expected)).toBeLessThan(4 * deviation);
  } else expect(unharmed).toBe(2 * frames);
});

test('the same random decisions affect a radio and a LAN', () => {
  const lostOn = (profile: (typeof RADIO_PROFILES)['lan' | 'hc12']): string[] => {
    const stage = new Stage({
      profile,
      stations: 4,
      impairments: { loss: 0.3 },
      decisions: new SeededDecisions(3),
    });
    for (let index = 0; index < 30; index += 1) stage.sendAt(1000 * index, index % 4);
    stage.timeline.run();
    return stage.lost().map(({ lost, transmission }) => `${transmission.number} to ${lost}`);
  };
  expect(lostOn(RADIO_PROFILES.hc12)).toEqual(lostOn(LAN));
  expect(lostOn(LAN).length).toBeGreaterThan(10);
});

test('impairments can change during a run', () => {
  const stage = stageIn({});
  for (const atMs of [0, 10, 20]) stage.sendAt(atMs, 0);
  stage.timeline.at(5, () => {
    stage.air.impairments.loss = 1;
  });
  stage.timeline.at(15, () => {
    stage.air.impairments.loss = 0;
  });
  stage.timeline.run();
  expect(stage.at(1)).toEqual(['0', '0 struck', '0']);
});
