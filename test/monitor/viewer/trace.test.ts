/** What the viewer knows of a trace, and what buttons and keys do, without a browser. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  type Action,
  applyAction,
  selectedLine,
  selectLine,
  type ViewState,
} from '../../../monitor/viewer/actions.ts';
import { Causality } from '../../../monitor/viewer/causality.ts';
import {
  DEFAULT_FILTER,
  FilteredModel,
  filterGroupsOf,
} from '../../../monitor/viewer/filtered-model.ts';
import { layoutOf, memberLines } from '../../../monitor/viewer/layout.ts';
import { ModelIndex } from '../../../monitor/viewer/model-index.ts';
import { lineText, sentenceOf } from '../../../monitor/viewer/sentences.ts';
import { clampSpan, lengthOf } from '../../../monitor/viewer/span.ts';
import { buildModel } from '../../../sim/report/build-model.ts';
import type { Message } from '../../../src/protocol/index.ts';
import { brokenInput, rhythm, TraceWriter } from '../../sim/report/sample.ts';
import { type Event, execution, MEMBERS, pastsOf } from '../../sim/run/execution.ts';

const broken = new ModelIndex(buildModel(brokenInput()).model);

describe('the trace index', () => {
  const dataOf = (beats: number) =>
    new ModelIndex(buildModel(brokenInput({ records: rhythm(beats), failure: null })).model);

  test('finds all frames that are in flight during a window', async () => {
    const data = dataOf(900);
    const { frames, arrivals } = data.model;
    await fc.assert(
      fc.property(
        fc.integer({ min: -100, max: 95_000 }),
        fc.integer({ min: 1, max: 5000 }),
        (fromMs, forMs) => {
          const seen = new Set(data.framesWithin({ fromMs, toMs: fromMs + forMs }));
          frames.sentMs.forEach((sentMs, frame) => {
            const heardMs = [...data.arrivalsOf(frame)].map((arrival) => arrivals.atMs[arrival]!);
            const lastMs = Math.max(sentMs, ...heardMs);
            if (sentMs < fromMs + forMs && lastMs >= fromMs) expect(seen).toContain(frame);
          });
          // Whole chunks are left out before the window, and all that comes after it.
          expect(seen.size).toBeLessThan(forMs / 100 + 3 * 128);
        },
      ),
      { numRuns: 30 },
    );
  });

  test('lists each arrival exactly once, under its frame', () => {
    const data = dataOf(40);
    const { frames, arrivals } = data.model;
    const all = frames.name.flatMap((_, frame) => [...data.arrivalsOf(frame)]);
    expect(all.toSorted((a, b) => a - b)).toEqual(arrivals.frame.map((_, index) => index));
  });

  test('finds the line at a given time, or the nearest one', () => {
    for (let line = 0; line < broken.atMs.length; line += 1)
      expect(broken.lineOf(broken.momentOf(line))).toBe(line);
    expect(broken.atMs[broken.lineOf({ atMs: 3110, nth: 0 })]).toBe(3100.25);
    expect(broken.lineOf({ atMs: 1e9, nth: 0 })).toBe(broken.atMs.length - 1);
    const empty = new ModelIndex(buildModel(brokenInput({ records: [], failure: null })).model);
    expect(empty.lineOf({ atMs: 5, nth: 0 })).toBe(-1);
  });

  test('renders the lines of a trace as sentences', () => {
    const sentenceAt = (atMs: number) => sentenceOf(broken, broken.lineAt(atMs));
    expect(sentenceAt(1001)).toMatchInlineSnapshot(
      `"sends ENTER p1, fencing token (1,2), attempt 1 → received by r2 p1; lost: collision (r3)"`,
    );
    expect(sentenceAt(1001.25)).toMatchInlineSnapshot(
      `"receives ENTER p1, fencing token (1,2), attempt 1, from r1"`,
    );
    expect(sentenceAt(3100.25)).toMatchInlineSnapshot(
      `"does not receive ENTER p1, fencing token (1,2), attempt 2, from r1 (cut: the link between sender and receiver was down)"`,
    );
    expect(lineText(broken, broken.lineAt(3601))).toMatchInlineSnapshot(
      `"3.601 s  r3 creates a new token for p1 with fencing token (2,1): the token holder is not responding"`,
    );
  });
});

describe('the filter', () => {
  const linesWith = (choice: Partial<typeof DEFAULT_FILTER>) =>
    [...new FilteredModel(broken, { ...DEFAULT_FILTER, ...choice }).lines].map((line) =>
      lineText(broken, line),
    );

  test('selects lines by checkboxes and search text', () => {
    const all = linesWith({});
    expect(all.length).toBeGreaterThan(20);
    const arrival = lineText(broken, broken.lineAt(1001.25));
    expect(all).not.toContain(arrival);
    expect(linesWith({ arrivals: true })).toContain(arrival);
    const mint = sentenceOf(broken, broken.lineAt(3601));
    expect(linesWith({ search: ` R3  ${mint}` })).toEqual([]);
    expect(linesWith({ search: ` R3 ${mint} ` })).toHaveLength(1);
    const names = filterGroupsOf(broken).flatMap(({ of, names }) =>
      names.map((name) => `${of} ${name}`),
    );
    expect(names).toContain('fault partition');
    expect(linesWith({ hidden: new Set(names) }).every((text) => !/ r\d /.test(text))).toBe(true);
  });

  test('shows only the most active of 2,000 members', () => {
    const robots = Array.from({ length: 2000 }, (_, index) => `r${index + 1}`);
    const trace = new TraceWriter();
    for (const robot of robots) trace.at(1, robot, 'request', { pad: 'p1' });
    trace.at(2, 'r1999', 'request', { pad: 'p1' });
    const records = trace.records();
    const { model } = buildModel(brokenInput({ robots, records, failure: null }));
    const data = new ModelIndex(model);
    const shown = new FilteredModel(data, DEFAULT_FILTER);
    expect(shown.left).toBe(2000 - 150);
    expect(shown.members[1998]).toBe(true);
    const strips = layoutOf(data, new Set(), shown.members);
    const heights = memberLines(strips, shown.members).filter((y) => y !== null);
    expect(new Set(heights).size).toBe(150);
    // More than that no canvas can be.
    expect(Math.max(...heights)).toBeLessThan(8000);
  });
});

describe('buttons and keys', () => {
  const { model } = broken;
  const scene = { data: broken, shown: new FilteredModel(broken, DEFAULT_FILTER), whole: model };
  const first: ViewState = { view: clampSpan(model, model), chosen: null };
  const after = (look: ViewState, ...acts: Action[]) =>
    acts.reduce((now, act) => applyAction({ ...scene, look: now }, act), look);
  const lineAfter = (look: ViewState) => selectedLine({ data: broken, look });

  test('jump to the violation on the first press, and zoom in on the second', () => {
    const there = after(first, 'wrong');
    expect(sentenceOf(broken, lineAfter(there))).toMatchInlineSnapshot(
      `"guarantee S1 is violated: r2 may be on the pad beside r1"`,
    );
    expect(there.view.fromMs).toBeLessThan(5000);
    expect(there.view.toMs).toBeGreaterThan(5000);
    const closer = after(there, 'wrong');
    expect(lengthOf(closer.view)).toBeCloseTo(lengthOf(there.view) / 6);
    expect(after(closer, 'whole').view).toEqual({ fromMs: model.fromMs, toMs: model.toMs });
  });

  test('step between lines, and keep the selection in place while zooming', () => {
    const there = after(first, 'wrong');
    expect(lineAfter(after(there, 'previous'))).toBeLessThan(lineAfter(there));
    expect(lineAfter(after(there, 'previous', 'next'))).toBe(lineAfter(there));
    expect(lineAfter(after(there, 'clear'))).toBe(-1);
    const { view } = after(there, 'in', 'in', 'out', 'out');
    expect(view.fromMs).toBeCloseTo(there.view.fromMs);
    const share = (look: ViewState) => (5000 - look.view.fromMs) / lengthOf(look.view);
    expect(share(after(there, 'in'))).toBeCloseTo(share(there));
  });

  test('pan by fractions of the window', () => {
    const near = after(first, 'in', 'in');
    expect(after(near, 'later', 'earlier').view.fromMs).toBeCloseTo(near.view.fromMs);
    expect(after(near, 'start').view.fromMs).toBe(model.fromMs);
    expect(after(near, 'end').view.toMs).toBe(model.toMs);
    const far = selectLine({ data: broken, look: after(near, 'start', 'in', 'in') }, 0);
    expect(far.view.fromMs).toBeLessThanOrEqual(broken.atMs[0]!);
  });
});

const MESSAGE: Message = { kind: 'election', epoch: 1 };
const ROBOTS = Array.from({ length: MEMBERS }, (_, member) => `r${member + 1}`);

/** Each event sends a frame; one that hears another event's frame does that first, and loses one, too. */
function recordsOf(events: readonly Event[]) {
  const trace = new TraceWriter();
  const frameOf = (at: number) => ({ kind: 'election', bytes: 24, frame: `f/1/${at}` });
  events.forEach(({ member, heard }, at) => {
    const who = ROBOTS[member]!;
    if (heard !== null) {
      const sender = ROBOTS[events[heard]!.member];
      trace.at(at, who, 'rx', { ...frameOf(heard), sender, message: MESSAGE });
    }
    trace.at(at, who, 'tx', { ...frameOf(at), message: MESSAGE });
    if (at > 0) trace.world(at, 'lost', { frame: `f/1/${at - 1}`, to: who, reason: 'struck' });
  });
  return trace.records();
}

test('lines are ordered as before, after or concurrent according to received frames', async () => {
  await fc.assert(
    fc.property(execution, (events) => {
      const records = recordsOf(events);
      const { model, transcript } = buildModel(
        brokenInput({ robots: ROBOTS, records, failure: null }),
      );
      const causes = new Causality(new ModelIndex(model));
      const lines = records.flatMap(({ event }, at) =>
        event === 'tx' ? [transcript.lineOf[at]!] : [],
      );
      const pasts = pastsOf(events);
      lines.forEach((line, at) => {
        lines.forEach((other, later) => {
          const before = pasts[later]!.has(at) && 'before';
          const after = pasts[at]!.has(later) && 'after';
          const expected = at === later ? null : before || after || 'concurrent';
          expect(causes.relation(line, other)).toBe(expected);
        });
      });
      const lost = records.findIndex(({ event }) => event === 'lost');
      if (lost >= 0) expect(causes.relation(transcript.lineOf[lost]!, lines[0]!)).toBeNull();
    }),
  );
});
