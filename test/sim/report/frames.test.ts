/** Frames, the transcript, and where to look first. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { describeEvent } from '../../../monitor/viewer/describe-event.ts';
import { groupOf } from '../../../monitor/viewer/kinds.ts';
import { buildModel, focusOf } from '../../../sim/report/build-model.ts';
import { describeMessage } from '../../../sim/report/describe-message.ts';
import { framesOf } from '../../../sim/report/frames.ts';
import { KeptRecords } from '../../../sim/report/kept.ts';
import { participantsOf } from '../../../sim/report/participants.ts';
import { lastBefore, mainEvents } from '../../../sim/report/transcript.ts';
import type { Message, MessageKind } from '../../../src/protocol/index.ts';
import type { TraceRecord } from '../../../src/runtime/trace.ts';
import { brokenInput, brokenRecords, fence, PADS, ROBOTS, rhythm, TraceWriter } from './sample.ts';

const beat: Message = { kind: 'beat', epoch: 1, idle: false, pads: [] };

describe('frames', () => {
  test('each copy has an arrow that shows its outcome', () => {
    const trace = new TraceWriter();
    trace.send(10, 'r1', beat, { r2: 0.25, r3: { lost: 'cut' }, p1: { refused: 'unproven' } });
    const { frames, arrivals } = framesOf(trace.records());
    expect(frames).toMatchObject([{ name: 'r1/1/1', sender: 'r1', kind: 'beat', sentMs: 10 }]);
    expect(arrivals.map(({ to, group, reason, atMs }) => [to, group, reason, atMs])).toEqual([
      ['r2', 'heard', '', 10.25],
      ['r3', 'lost', 'cut', 10.25],
      ['p1', 'refused', 'unproven', 10.25],
    ]);
  });

  test('a replayed frame has an arrow from its original transmission', () => {
    const trace = new TraceWriter();
    const frame = trace.send(10, 'r1', beat, { r2: 0.25 });
    trace.at(9000, 'r2', 'drop', { reason: 'replayed', bytes: 20, frame });
    const { frames, arrivals } = framesOf(trace.records());
    expect(frames).toHaveLength(1);
    expect(arrivals.at(-1)).toMatchObject({ frame: 0, atMs: 9000, reason: 'replayed' });
  });

  test('a frame name that is reused after a lost disk is a separate frame', () => {
    const trace = new TraceWriter();
    for (const atMs of [10, 500]) {
      trace.at(atMs, 'r1', 'tx', { kind: 'beat', bytes: 20, frame: 'r1/1/1', message: beat });
      trace.at(atMs + 1, 'r2', 'rx', { kind: 'beat', bytes: 20, frame: 'r1/1/1', sender: 'r1' });
    }
    const { frames, arrivals } = framesOf(trace.records());
    expect(frames.map(({ sentMs }) => sentMs)).toEqual([10, 500]);
    expect(arrivals.map(({ frame }) => frame)).toEqual([0, 1]);
  });

  test('the message distinguishes two frames with the same name', () => {
    const trace = new TraceWriter();
    const common = { kind: 'election', bytes: 20, frame: 'r1/1/1' };
    const election = (epoch: number) => ({ ...common, message: { kind: 'election', epoch } });
    trace.at(10, 'r1', 'tx', election(1));
    trace.at(500, 'r1', 'tx', election(2));
    for (const epoch of [1, 2]) trace.at(600, 'r2', 'rx', { ...election(epoch), sender: 'r1' });
    expect(framesOf(trace.records()).arrivals.map(({ frame }) => frame)).toEqual([0, 1]);
  });

  test('a frame sent before the trace begins is inferred from its receivers', () => {
    const trace = new TraceWriter();
    trace.at(5, 'r2', 'rx', {
      kind: 'beat',
      bytes: 20,
      frame: 'r1/1/9',
      sender: 'r1',
      message: beat,
    });
    expect(framesOf(trace.records()).frames).toMatchObject([
      { sender: 'r1', sentMs: 5, seenSent: false },
    ]);
  });

  test.each([{}, { to: 'all' }])('an unsent frame has no receiver: %o', (to) => {
    const trace = new TraceWriter();
    const frame = trace.send(10, 'r1', beat, {});
    trace.world(10, 'lost', { frame, reason: 'duty-cycle', ...to });
    const { model } = buildModel(brokenInput({ records: trace.records(), failure: null }));
    expect(model.arrivals.to).toEqual([-1]);
    expect(model.fates[model.arrivals.fate[0]!]).toMatchObject({ name: 'lost: duty-cycle' });
    expect(model.fates[1]!.reach).toBeLessThan(0.5);
  });
});

test('the model has no dangling references for any trace', async () => {
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 60 }), fc.integer({ min: 0, max: 60 }), (beats, cut) => {
      const records = rhythm(beats).slice(cut);
      const { model } = buildModel(
        brokenInput({
          records,
          failure: null,
          kept: { frames: { fromMs: 1, toMs: 6000 }, events: null },
        }),
      );
      const { frames, arrivals, happenings, lines } = model;
      const sizes = [frames.name.length, arrivals.frame.length, happenings.atMs.length];
      expect(lines).toHaveLength(records.length);
      for (const line of lines) expect(Math.floor(line / 3)).toBeLessThan(sizes[line % 3]!);
      for (const frame of arrivals.frame) expect(frame).toBeLessThan(frames.name.length);
      for (const kind of frames.kind) expect(model.kinds[kind]).toBeDefined();
      for (const outcome of arrivals.fate) expect(model.fates[outcome]).toBeDefined();
      for (const text of frames.words) expect(model.words[text]).toBeDefined();
      expect(frames.sentMs).toEqual(frames.sentMs.toSorted((a, b) => a - b));
    }),
  );
});

test('bars link to the lines of their records, even after records without a line', () => {
  const trace = new TraceWriter();
  trace.at(1, 'r1', 'timer', { at: 1, due: 1 });
  trace.world(2, 'battery', { robot: 'r1', percent: 50 });
  trace.at(3, 'r1', 'boot', { reason: 'start' });
  trace.world(4, 'fault', { fault: 'exhaust', members: ['r1'], what: 'no air time is left' });
  const { model, transcript } = buildModel(
    brokenInput({ records: trace.records(), failure: null }),
  );
  const line = model.lanes.find(({ id }) => id === 'wrong')!.bars[0]!.line;
  const text = model.happenings.words[Math.floor(model.lines[line]! / 3)]!;
  expect(model.words[text]).toBe('fault: no air time is left');
  expect(transcript.leftOut).toBe(1);
});

describe('descriptions', () => {
  const cast = participantsOf(ROBOTS, PADS, []);
  const messages: Readonly<Record<MessageKind, Message>> = {
    hello: { kind: 'hello', nonce: 1, disk: 2, offPad: true },
    welcome: { kind: 'welcome', answers: [{ to: 1, nonce: 1, boot: 1, otherDisk: false }] },
    request: { kind: 'request', pad: 0, epoch: 3, n: 2, urgency: 3 },
    token: {
      kind: 'token',
      pad: 0,
      to: 1,
      toBoot: 1,
      fence: fence(3, 7),
      released: fence(3, 6),
      lastServed: [],
      queue: [{ robot: 2, life: 0, urgency: 0, overtaken: 0 }],
    },
    hold: { kind: 'hold', pad: 0, fence: fence(3, 7), asking: [0, 2] },
    passed: { kind: 'passed', pad: 0, fence: fence(3, 7) },
    stuck: { kind: 'stuck', pad: 0, fence: fence(3, 7), disk: 9 },
    enter: { kind: 'enter', pad: 0, fence: fence(3, 7), attempt: 2, released: null },
    admit: { kind: 'admit', pad: 0, robot: 1, fence: fence(3, 7), attempt: 2, leaseMs: 2000 },
    refuse: {
      kind: 'refuse',
      pad: 0,
      robot: 1,
      fence: fence(3, 7),
      attempt: 2,
      reason: 'occupied',
      highest: fence(3, 8),
      waitMs: 99.6,
    },
    exit: { kind: 'exit', pad: 0, fence: fence(3, 7) },
    election: { kind: 'election', epoch: 3 },
    answer: { kind: 'answer', epoch: 3 },
    claim: { kind: 'claim', epoch: 4 },
    vote: {
      kind: 'vote',
      epoch: 4,
      candidate: 2,
      pads: [{ fence: fence(3, 7), holder: 0, holds: true, queue: [] }],
    },
    coordinator: { kind: 'coordinator', epoch: 4, disk: 0 },
    closed: { kind: 'closed', at: fence(3, 1), held: [0], draining: [] },
    beat: { kind: 'beat', epoch: 4, idle: false, pads: [{ fence: fence(4, 1), holder: null }] },
    change: {
      kind: 'change',
      version: 2,
      epoch: 4,
      made: true,
      change: { do: 'add', place: 4, id: 'r4', rank: 4, disk: 9 },
    },
    have: { kind: 'have', version: 1, agreed: 4 },
    history: {
      kind: 'history',
      version: 2,
      name: 0x9e3779b9,
      joinEpoch: 65_536,
      conflict: 'open',
      conflictAgoMs: 1500,
      wants: 1,
    },
    copy: {
      kind: 'copy',
      joinEpoch: 65_536,
      version: 1,
      committed: { epoch: 1002, change: { do: 'remove', place: 1 }, forced: true },
    },
    waiting: { kind: 'waiting', pads: [0] },
    obstructed: { kind: 'obstructed' },
    moved: {
      kind: 'moved',
      id: 7,
      robot: 1,
      left: 0,
      boot: 2,
      fence: { epoch: 3, counter: 4 },
      sequence: 9,
      ageMs: 1500,
    },
    mandate: { kind: 'mandate', pad: 0, history: 7 },
    recall: { kind: 'recall', pad: 0, id: 7 },
    whereabouts: { kind: 'whereabouts', id: 7, answer: 'contacts' },
    resting: { kind: 'resting', isResting: true },
    deadline: {
      kind: 'deadline',
      stage: 'due',
      inMs: 7_200_000,
      needsMs: 60_000,
      rankMs: 7_000_000,
      pads: [0],
    },
    forecast: { kind: 'forecast', charging: true, lastsMs: 7_200_000, needsMs: 60_000 },
    docking: {
      kind: 'docking',
      pad: 0,
      robot: 1,
      boot: 2,
      fence: { epoch: 3, counter: 4 },
      hasLeft: false,
    },
    present: { kind: 'present', pads: [0] },
  };

  test.each(Object.values(messages))('$kind', (message) => {
    expect(describeMessage(message, cast)).toMatchSnapshot();
    expect(groupOf(message.kind)).toBeDefined();
  });

  test('a pad without a controller has no line', () => {
    expect(cast.members).toEqual(ROBOTS);
    expect(cast.nameOf(3)).toBe('p1');
    expect(cast.nameOf(9)).toBe('#9');
    const trace = new TraceWriter();
    trace.at(1, 'p1', 'boot', { reason: 'start' });
    expect(participantsOf(ROBOTS, PADS, trace.records()).members).toEqual([...ROBOTS, 'p1']);
  });

  test('events of members and of the world are distinguished', () => {
    const trace = new TraceWriter();
    trace.at(1, 'r1', 'leader', { leader: 'r1', epoch: 2 });
    trace.at(2, 'r1', 'leader', { leader: 'r3', epoch: 2 });
    trace.at(3, 'r1', 'exit', { pad: 'p1', fence: [1, 2], reason: 'lease-over' });
    trace.at(4, 'r1', 'timer', { at: 4, due: 4 });
    trace.at(5, 'r1', 'constructor');
    const text = trace.records().map((record) => describeEvent(record, false));
    expect(text).toMatchInlineSnapshot(`
      [
        "becomes the leader of epoch 2",
        "accepts r3 as the leader of epoch 2",
        "releases p1 with fencing token (1,2): its lease expired",
        null,
        null,
      ]
    `);
  });
});

describe('the story', () => {
  const { transcript, participants } = buildModel(brokenInput());

  test('ends with the failure', () => {
    const last = lastBefore(transcript, participants.members, 5000, 5);
    expect(last).toHaveLength(5);
    expect(last.at(-1)?.text).toBe('guarantee S1 is violated: r2 may be on the pad beside r1');
    expect(last.at(-2)).toMatchObject({ who: 'r2', atMs: 5000 });
    expect(lastBefore(transcript, participants.members, 3000, 1)[0]?.text).toMatch(
      /^fault: r1 and/,
    );
  });

  test('lists a repeated event once', () => {
    const trace = new TraceWriter();
    for (const atMs of [1, 2, 3]) trace.at(atMs, 'r1', 'election', { epoch: 1 });
    for (const robot of ['r2', 'r3']) trace.at(4, robot, 'election', { epoch: 1 });
    trace.at(5, 'r2', 'alarm', { reason: 'x' });
    const built = buildModel(brokenInput({ records: trace.records(), failure: null }));
    const { lines, leftOut } = mainEvents(built.transcript, built.participants.members, 1);
    expect(lines).toMatchObject([{ who: 'r2', times: 1, line: 5 }]);
    expect(leftOut).toBe(1);
    const all = mainEvents(built.transcript, built.participants.members, 9);
    expect(all.lines[0]).toMatchObject({ who: 'r1', times: 3, others: ['r2', 'r3'], line: 0 });
  });
});

describe('a report with a record limit', () => {
  const keep = (records: readonly TraceRecord[], max: number, focusMs: number | null = null) => {
    const kept = new KeptRecords(focusMs, max);
    for (const record of records) kept.add(record);
    return kept.end();
  };
  const at = (record: TraceRecord, count: number) =>
    Array.from({ length: count }, (_, mono) => ({ ...record, mono }));
  const frames = at(rhythm(1)[0]!, 1000);
  const request = { ...brokenRecords().find(({ event }) => event === 'request')!, mono: 5 };

  test('keeps all events, and the latest frames', () => {
    expect(keep([request, ...frames], 100)).toEqual({
      records: [request, ...frames.slice(-99)],
      kept: { frames: { fromMs: 901, toMs: 999 }, events: null },
    });
  });

  test('keeps the frames around a chosen moment, in whatever order they come', () => {
    expect(keep([...frames.toReversed(), request], 100, 300)).toEqual({
      records: [request, ...frames.slice(251, 350)],
      kept: { frames: { fromMs: 251, toMs: 349 }, events: null },
    });
  });

  test('keeps the latest events and some frames if there are too many events', () => {
    const { records, kept } = keep([...at(request, 1000), ...frames], 100);
    expect(records.filter(({ event }) => event === 'request')).toHaveLength(50);
    expect(records).toHaveLength(100);
    expect(kept.events).toEqual({ fromMs: 950, toMs: 999 });
  });

  test('keeps a short run unchanged', () => {
    expect(keep(frames, 1000)).toEqual({ records: frames, kept: { frames: null, events: null } });
  });
});

describe('the focus', () => {
  const whole = { fromMs: 0, toMs: 100_000 };
  const framesMs = Array.from({ length: 10_000 }, (_, count) => count * 10);
  const evidence = { whole, framesMs, clashes: [], healsMs: [] };

  test('covers the whole run if there is no failure', () => {
    expect(focusOf({ ...evidence, failure: null })).toEqual(whole);
  });

  test('of L1 begins with the heal, unless that is too long ago', () => {
    const failure = { promise: 'L1', atMs: 90_000, what: '' };
    const near = focusOf({ ...evidence, failure, healsMs: [1000, 89_500, 95_000] });
    expect(near.fromMs).toBeLessThan(89_500);
    expect(near.fromMs).toBeGreaterThan(89_400);
    const far = focusOf({ ...evidence, failure, healsMs: [1000] });
    expect(far.fromMs).toBeGreaterThan(88_000);
  });

  test('always contains the failure, and stays within the run', async () => {
    await fc.assert(
      fc.property(
        fc.integer({ min: 0, max: 100_000 }),
        fc.constantFrom('S1', 'S3', 'L2', 'crash'),
        fc.array(fc.integer({ min: 0, max: 100_000 })),
        (atMs, promise, times) => {
          const sorted = times.toSorted((a, b) => a - b);
          const focus = focusOf({
            whole,
            failure: { promise, atMs, what: '' },
            framesMs: sorted,
            clashes: [],
            healsMs: sorted,
          });
          expect(focus.fromMs).toBeLessThanOrEqual(atMs);
          expect(focus.toMs).toBeGreaterThan(atMs);
          expect(focus.fromMs).toBeGreaterThanOrEqual(0);
        },
      ),
    );
  });
});
