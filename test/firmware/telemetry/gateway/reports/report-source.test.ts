/** What a member shows of itself over the radio: when, in which order, and never something old. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ReportCodec } from '../../../../../src/wire/report.ts';
import { unpackCounts, unpackEvent, unpackState } from '../../../../../src/wire/report-fields.ts';
import { MAX_PARTS } from '../../../../../src/wire/service-frames.ts';
import { COUNTS, P1, R3, ROSTER, record, SourceStage, stateOf, TIMES } from './stage.ts';

const codec = new ReportCodec(ROSTER);

/** What reports say, in short: `state waiting`, `counts`, `enter exit`. */
function said(stage: SourceStage): string[] {
  return stage.take().map((bytes) => {
    const { what, gateway, fields } = codec.decode(bytes)!;
    expect(gateway).toBe(P1);
    if (what === 'state') return `state ${unpackState(ROSTER, R3, fields[0]!)!.phase}`;
    if (what === 'counts') return 'counts';
    return fields.map((packed) => unpackEvent(packed)!.event).join(' ');
  });
}

/** With its link up, and its first state told. */
function started(): SourceStage {
  const stage = new SourceStage();
  stage.source.setLink(true);
  stage.run(1000);
  stage.take();
  return stage;
}

function change(stage: SourceStage, fields: Record<string, unknown>, forMs = 1000): void {
  stage.state = stateOf(fields);
  stage.source.changed();
  stage.run(forMs);
}

describe('the state', () => {
  it('is sent as soon as the link is up, and not before', () => {
    const stage = new SourceStage();
    stage.source.changed();
    stage.source.note(record('boot', { reason: 'restart' }));
    stage.run(10_000);
    expect([stage.source.next('change'), stage.wakes, stage.described]).toEqual([null, 0, 0]);
    stage.source.setLink(true);
    stage.run(1000);
    expect(said(stage)).toEqual(['boot', 'state working']);
  });

  it('is sent in its latest version when the radio has capacity', () => {
    const stage = started();
    for (const phase of ['requesting', 'waiting', 'approaching']) {
      stage.state = stateOf({ phase });
      stage.source.changed();
    }
    stage.run(TIMES.reportEveryMs);
    expect(said(stage)).toEqual(['state approaching']);
  });

  it('carries a new reason to wait, but is not sent again for the countdown', () => {
    const stage = started();
    const waiting = { pad: 'p1', reason: 'pad-starting', position: 1, secondsLeft: 170 };
    const sent = (secondsLeft: number) => {
      stage.state = stateOf({ waiting: { ...waiting, secondsLeft } });
      stage.source.changed();
      const reports = stage.run(TIMES.reportEveryMs).take();
      return reports.map(
        (bytes) => unpackState(ROSTER, R3, codec.decode(bytes)!.fields[0]!)!.waiting,
      );
    };
    expect(sent(170)).toEqual([waiting]);
    expect(sent(169)).toEqual([]);
  });

  it('is not sent again for battery facts or the countdown of a charge', () => {
    const stage = started();
    stage.state = stateOf({ batteryFacts: { gauge: 'fuel' }, chargeSecondsLeft: 60 });
    stage.source.changed();
    expect(said(stage.run(TIMES.reportEveryMs))).toEqual([]);
  });

  it('has new words as text, because a released gateway drops a report with an unknown number', () => {
    const waiting = { pad: 'p1', reason: 'no-majority', position: 1, secondsLeft: 9 };
    const fields = [{ waiting, waking: true, reason: 'not-renewed' }];
    const text = Buffer.from(codec.encode({ what: 'state', gateway: P1, fields })!).toString();
    for (const word of 'waiting no-majority position secondsLeft waking not-renewed'.split(' '))
      expect(text).toContain(word);
  });

  it('is not sent more often than the air time budget allows', () => {
    const stage = started();
    for (let step = 0; step < 1000; step += 1) {
      change(stage, { battery: step % 100 }, TIMES.reportEveryMs / 100);
    }
    expect(said(stage).length).toBeLessThanOrEqual(10);
  });

  it('is resent only periodically while it is unchanged', () => {
    const stage = started();
    stage.source.changed();
    stage.run(TIMES.reportEveryMs + 10);
    expect(said(stage)).toEqual([]);
    stage.run(TIMES.stateEveryMs);
    expect(said(stage)).toEqual(['state working']);
    stage.run(3 * TIMES.stateEveryMs + 1000);
    expect(said(stage).filter((one) => one === 'state working')).toHaveLength(3);
  });

  it('is skipped if it is too long, and other reports continue', () => {
    const stage = new SourceStage();
    stage.state = stateOf({ notes: Array.from({ length: 40 }, () => 'x'.repeat(100)) });
    stage.source.setLink(true);
    stage.source.note(record('suspect', { member: 'r1' }));
    stage.run(1000);
    expect(said(stage)).toEqual(['suspect']);
    change(stage, {}, TIMES.reportEveryMs);
    expect(said(stage)).toEqual(['state working']);
  });
});

describe('frame counts', () => {
  it('are sent periodically', () => {
    const stage = started();
    stage.run(3 * TIMES.countsEveryMs + 1000);
    expect(said(stage).filter((one) => one === 'counts')).toHaveLength(3);
  });

  it('include the number of dropped events', () => {
    const stage = new SourceStage();
    for (let seq = 0; seq < 40; seq += 1) stage.source.note(record('renew', {}, seq));
    stage.source.setLink(true);
    stage.run(TIMES.countsEveryMs + 1000);
    const counts = stage
      .take()
      .map((bytes) => codec.decode(bytes)!)
      .find(({ what }) => what === 'counts')!;
    expect(unpackCounts(counts.fields[0]!)).toEqual({
      ...COUNTS,
      dropped: { echo: 1, 'event-unsent': 8 },
    });
  });
});

describe('events', () => {
  it('that are important go before the state, the others after it', () => {
    const stage = started();
    stage.run(TIMES.reportEveryMs);
    stage.state = stateOf({ phase: 'charging' });
    stage.source.changed();
    stage.source.note(record('admit', { pad: 'p2', epoch: 5, fence: [5, 31], robot: 'r2' }));
    stage.source.note(record('enter', { pad: 'p1', epoch: 5, fence: [5, 31], until: 900 }));
    stage.run(1000);
    expect(said(stage)).toEqual(['enter', 'state charging', 'admit']);
  });

  it('that fit into one fragment are sent together', () => {
    const stage = started();
    for (let seq = 1; seq <= 4; seq += 1)
      stage.source.note(record('suspect', { member: 'r1' }, seq));
    stage.run(1000);
    const pieces = stage.pieces.map(({ piece }) => piece.bytes.length);
    expect(said(stage).join(' ').split(' ')).toEqual(Array(4).fill('suspect'));
    expect(pieces.length).toBeLessThan(4);
    expect(Math.max(...pieces)).toBeLessThanOrEqual(40);
  });

  it('that are long are sent separately, in several fragments', () => {
    const stage = started();
    const reason = 'something stands on the pad without a lease';
    stage.source.note(record('alarm', { reason }));
    stage.source.note(record('suspect', { member: 'r1' }, 2));
    stage.run(1000);
    expect(stage.pieces.map(({ piece }) => `${piece.part}/${piece.parts}`)).toEqual([
      ...Array(3).fill(['0/2', '1/2']).flat(),
      '0/1',
    ]);
    expect(said(stage)).toEqual(['alarm', 'suspect']);
  });

  it('carry their age at the time of sending', () => {
    const stage = started();
    stage.source.setLink(false);
    stage.source.note(record('exit', { reason: 'done' }));
    stage.run(7000);
    stage.source.setLink(true);
    stage.run(100);
    const [bytes] = stage.take();
    expect(unpackEvent(codec.decode(bytes!)!.fields[0]!)).toMatchObject({ ageMs: 7000, seq: 1 });
  });
});

const FAULT = { phase: 'fault', fault: 'the left motor draws more than ten amperes' };
const numbers = ({ pieces }: SourceStage) => pieces.map(({ piece }) => piece.number).join('');

describe('news', () => {
  it.each([
    ['a fault', FAULT, 3],
    ['an alarm', { alarms: [{ code: 'battery-critical', reason: 'x' }] }, 3],
    ['a phase', { phase: 'charging' }, 2],
    ['a hold', { held: true }, 2],
    ['becoming the leader', { leader: 'r3' }, 2],
    ['another leader', { leader: 'r1' }, 0],
    ['a level', { battery: 20 }, 0],
  ])('of %s is sent at once: %j, %i times', (_, fields, times) => {
    const stage = started();
    change(stage, fields);
    expect(stage.pieces.filter(({ piece }) => piece.part === 0)).toHaveLength(times);
  });

  it('of an alarm is not sent again for a new reading in its text', () => {
    const stage = started();
    for (const reason of ['71 degrees', '72 degrees'])
      change(stage, { alarms: [{ code: 'other-alarm', reason }] });
    expect(said(stage)).toEqual(['state working']);
  });

  it('of an alarm goes before its event, which is sent only once', () => {
    const stage = started();
    stage.state = stateOf({ alarms: [{ code: 'battery-critical', reason: 'x' }] });
    stage.source.note(record('alarm', { code: 'battery-critical' }));
    stage.run(2000);
    expect(stage.pieces.filter(({ piece }) => piece.number === 2 && !piece.part)).toHaveLength(1);
    expect(said(stage)).toEqual(['state working', 'alarm']);
  });
});

describe('a partly sent state', () => {
  const LONG = { phase: 'waiting', notes: 'x'.repeat(20) };

  it('is completed once before the next of its priority replaces it', () => {
    const stage = started();
    change(stage, LONG, 0);
    change(stage, { phase: 'approaching' });
    expect(numbers(stage)).toBe('1122');
  });

  it('gives way to an alarm, and never arrives after it', () => {
    const stage = started();
    change(stage, LONG, 0);
    change(stage, FAULT);
    expect(numbers(stage)).toBe('1222222');
  });

  it('with an alarm has all its passes before the next phase follows', () => {
    const stage = started();
    change(stage, FAULT, 0);
    change(stage, {});
    expect(numbers(stage)).toBe('11111122');
  });

  it('is discarded when the link fails', () => {
    const stage = started();
    stage.run(TIMES.reportEveryMs);
    change(stage, FAULT, 0);
    stage.source.setLink(false);
    stage.run(1000);
    stage.source.setLink(true);
    // Not at the next time at which it would be told without a change, but as soon as the air allows.
    stage.run(TIMES.reportEveryMs);
    const parts = stage.pieces.map(({ piece: { number, part } }) => `${number}.${part}`);
    expect(parts).toEqual(['1.0', ...Array(3).fill(['2.0', '2.1']).flat()]);
  });

  it('waits while nothing may be sent, and loses nothing', () => {
    const stage = new SourceStage();
    stage.maySeal = false;
    stage.source.note(record('boot', { reason: 'restart' }));
    stage.source.setLink(true);
    stage.run(2000);
    expect(stage.pieces).toEqual([]);
    stage.maySeal = true;
    stage.run(1000);
    expect(said(stage)).toEqual(['boot', 'state working']);
  });
});

it('the radio is never woken synchronously or unnecessarily', () => {
  const stage = started();
  const { wakes } = stage;
  stage.source.note(record('enter'));
  stage.source.changed();
  expect(stage.wakes).toBe(wakes);
  stage.run(0);
  expect(stage.wakes).toBeGreaterThan(wakes);
  stage.run(TIMES.reportEveryMs);
  const before = stage.wakes;
  stage.run(TIMES.stateEveryMs - TIMES.reportEveryMs - 2000);
  expect(stage.wakes - before).toBeLessThanOrEqual(1);
});

it('for any input, fragments are small, and form complete reports', async () => {
  const act = fc.oneof(
    fc.nat(20_000).map((ms) => (stage: SourceStage) => stage.run(ms)),
    fc.nat(100).map((battery) => (stage: SourceStage) => {
      stage.state = stateOf({ battery });
      stage.source.changed();
    }),
    fc
      .constantFrom('enter', 'exit', 'renew', 'body', 'alarm')
      .map((event) => (stage: SourceStage) => {
        stage.source.note(record(event, { reason: 'because of this, that and the other thing' }));
      }),
    fc.constant((stage: SourceStage) => stage.source.setLink(true)),
  );
  await fc.assert(
    fc.property(fc.array(act, { maxLength: 60 }), (acts) => {
      const stage = started();
      for (const each of acts) each(stage);
      stage.run(TIMES.stateEveryMs);
      for (const { piece } of stage.pieces) {
        expect(piece.parts).toBeLessThanOrEqual(MAX_PARTS);
        expect(piece.bytes.length).toBeLessThanOrEqual(40);
      }
      const begun = new Set(stage.pieces.map(({ piece }) => piece.number));
      const reports = stage.take();
      expect(reports).toHaveLength(begun.size);
      for (const bytes of reports) expect(codec.decode(bytes)).not.toBeNull();
    }),
    { numRuns: 200 },
  );
});

it('reports carry only the reasons that the logbook shows', () => {
  const stage = started();
  stage.state = stateOf({ phase: 'waiting', restReason: 'low' });
  stage.source.changed();
  stage.source.note(record('body', { requestReason: 'early', padReason: 'soonest' }));
  const reports = stage.run(TIMES.reportEveryMs).take();
  const fields = reports.flatMap((bytes) => Object.entries(codec.decode(bytes)!.fields[0]!));
  expect(reports).toHaveLength(2);
  expect(fields.filter(([key]) => key.endsWith('Reason'))).toEqual([['requestReason', 'early']]);
});
