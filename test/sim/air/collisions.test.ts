/** Who gets what when frames overlap. All on the plain radio: a byte is a millisecond. */
import { describe, expect, test } from 'vitest';
import { LISTENING as BRIEF_LISTENING, CUT_OFF, PLAIN, Stage } from './stage.ts';

const LISTENING = { ...BRIEF_LISTENING, tries: 8 };

/** A, B and C in a row: A and C do not hear each other. */
function row(profile = PLAIN): Stage {
  const stage = new Stage({ profile, stations: 3 });
  stage.air.setGain(0, 2, CUT_OFF);
  stage.air.setGain(2, 0, CUT_OFF);
  return stage;
}

describe('hidden terminals: A and C cannot hear each other, B hears both', () => {
  test('B loses both', () => {
    const stage = row().play([0, 0], [20, 2]);
    expect(stage.at(1)).toEqual(['0 collision', '2 collision']);
    expect(stage.at(0)).toEqual(['2 faded']);
    expect(stage.at(2)).toEqual(['0 faded']);
  });

  test.each([
    ['the first frame, louder by the capture threshold', 0, 6.1, 20, ['0', '2 collision']],
    ['neither just below the capture threshold', 0, 5.9, 20, ['0 collision', '2 collision']],
    ['a stronger frame that begins in the preamble', 2, 10, 4, ['0 collision', '2']],
    ['neither if a stronger one begins after it', 2, 10, 6, ['0 collision', '2 collision']],
  ])('B gets %s', (_, louder, gainDb, secondMs, fates) => {
    const stage = row();
    stage.air.setGain(louder, 1, gainDb);
    expect(stage.play([0, 0], [secondMs, 2]).at(1)).toEqual(fates);
  });

  test.each([
    ['a hidden sender', CUT_OFF],
    ['a sender below the carrier threshold', -35],
  ])('listening does not prevent a collision with %s', (_, gainDb) => {
    const stage = row({ ...PLAIN, listenBeforeTalk: LISTENING });
    stage.air.setGain(0, 2, gainDb);
    expect(stage.play([0, 0], [20, 2]).at(1)).toEqual(['0 collision', '2 collision']);
  });
});

test('listening prevents collisions between stations in range', () => {
  const deafened = new Stage({ profile: PLAIN, stations: 3 });
  const listening = new Stage({
    profile: { ...PLAIN, listenBeforeTalk: LISTENING },
    stations: 3,
  });
  for (const stage of [deafened, listening]) {
    stage.play([0, 0], [20, 2]);
  }
  expect(deafened.at(1)).toEqual(['0 collision', '2 collision']);
  expect(listening.at(1)).toEqual(['0', '2']);
  expect(listening.lost()).toEqual([]);
});

test('interference is the sum of simultaneous signals in milliwatts', () => {
  // Station 3 wants station 0; 1 and 2 reach it 7 dB weaker each: 4 dB weaker together.
  // Station 4, the faintest, comes last: what was worse before it still counts.
  const outcome = (secondMs: number): string[] => {
    const stage = new Stage({ profile: PLAIN, stations: 5 });
    stage.air.setGain(4, 3, -20);
    stage.air.setGain(1, 3, -7);
    stage.air.setGain(2, 3, -7);
    stage.play([0, 0, 40], [10, 1, 5], [secondMs, 2, 5], [30, 4, 5]);
    return stage.at(3);
  };
  expect(outcome(12)).toContain('0 collision');
  expect(outcome(16)).toContain('0');
});

test('an inaudible signal still disturbs a barely audible one', () => {
  const stage = new Stage({ profile: PLAIN, stations: 3 });
  stage.air.setGain(0, 2, -39);
  stage.air.setGain(1, 2, -41);
  stage.play([0, 0], [10, 1], [100, 0]);
  expect(stage.at(2)).toEqual(['0 collision', '1 faded', '0']);
});

test('reception is decided separately for each receiver', () => {
  const stage = new Stage({ profile: PLAIN, stations: 5 });
  stage.air.setGain(0, 3, CUT_OFF);
  stage.air.setGain(1, 4, -20);
  stage.play([0, 0], [10, 1]);
  expect(stage.at(2)).toEqual(['0 collision', '1 collision']);
  expect(stage.at(3)).toEqual(['0 faded', '1']);
  expect(stage.at(4)).toEqual(['0', '1 collision']);
});

test('a link may work in one direction only', () => {
  const stage = new Stage({ profile: PLAIN, stations: 2 });
  stage.air.setGain(1, 0, -41);
  stage.play([0, 0], [100, 1]);
  expect(stage.at(1)).toEqual(['0']);
  expect(stage.at(0)).toEqual(['1 faded']);
});

describe('half-duplex', () => {
  test.each([
    ['begins before the own frame', 0, 20, 10, 40],
    ['begins in it', 10, 20, 0, 40],
    ['contains it', 0, 40, 10, 5],
  ])('a frame that %s is not heard', (_what, otherMs, otherBytes, ownMs, ownBytes) => {
    const stage = new Stage({ profile: PLAIN, stations: 2 });
    stage.play([otherMs, 1, otherBytes], [ownMs, 0, ownBytes], [100, 1]);
    expect(stage.at(0)).toEqual(['1 deaf', '1']);
  });

  test('a station misses a frame that began while it was sending', () => {
    const stage = new Stage({ profile: PLAIN, stations: 3 });
    stage.air.setGain(0, 2, CUT_OFF);
    stage.play([0, 0, 10], [5, 1, 40]);
    expect(stage.at(0)).toEqual(['1 deaf']);
    expect(stage.at(2)).toEqual(['0 faded', '1']);
  });

  test('a station that has finished sending receives a new frame over a faint earlier one', () => {
    const stage = new Stage({ profile: PLAIN, stations: 3 });
    stage.air.setGain(1, 0, -20);
    stage.play([0, 1, 60], [10, 0, 5], [30, 2, 10]);
    expect(stage.at(0)).toEqual(['2', '1 deaf']);
  });

  test('does not apply to separate links, as on a LAN', () => {
    const lan = new Stage({
      profile: { medium: 'switched', hopMs: 40, mtuBytes: 99, receivedDbm: 0, sensitivityDbm: -40 },
      stations: 3,
    });
    lan.play([0, 0], [10, 1]);
    expect(lan.heard().map(({ heard, atMs }) => [heard, atMs])).toEqual([
      [1, 40],
      [2, 40],
      [0, 50],
      [2, 50],
    ]);
  });
});

describe('a cut link', () => {
  test('carries nothing in its direction, whatever the gain, until it is restored', () => {
    const stage = new Stage({ profile: PLAIN, stations: 3 });
    stage.air.setLink(0, 1, false);
    stage.air.setGain(0, 1, 30);
    stage.play([0, 0], [100, 1]);
    expect(stage.at(1)).toEqual(['0 cut']);
    expect(stage.at(2)).toEqual(['0', '1']);
    expect(stage.at(0)).toEqual(['1']);
    stage.air.setLink(0, 1, true);
    stage.play([200, 0]);
    expect(stage.at(1)).toEqual(['0 cut', '0']);
  });

  test.each([
    ['cut in the middle of a frame', true, false],
    ['restored in the middle of a frame', false, true],
  ])('%s: the frame is lost', (_what, before, after) => {
    const stage = new Stage({ profile: PLAIN, stations: 2 });
    stage.air.setLink(0, 1, before);
    stage.sendAt(0, 0);
    stage.timeline.at(20, () => stage.air.setLink(0, 1, after));
    stage.timeline.run();
    expect(stage.at(1)).toEqual(['0 cut']);
  });

  test('carries no interference', () => {
    const stage = new Stage({ profile: PLAIN, stations: 3 });
    stage.air.setLink(2, 1, false);
    stage.play([0, 0], [10, 2]);
    expect(stage.at(1)).toEqual(['0', '2 cut']);
  });

  test('or a low gain also loses frames on a medium without collisions', () => {
    const stage = new Stage({
      profile: {
        medium: 'switched',
        hopMs: 1,
        mtuBytes: 99,
        receivedDbm: -60,
        sensitivityDbm: -100,
      },
      stations: 4,
    });
    stage.air.setLink(0, 1, false);
    stage.air.setGain(0, 2, -40.1);
    stage.air.setGain(0, 3, -40);
    stage.play([0, 0]);
    expect([1, 2, 3].map((station) => stage.at(station))).toEqual([['0 cut'], ['0 faded'], ['0']]);
  });
});
