/** A trace that cannot be replayed is refused with the line, what is wrong there, and how to fix it. */
import { beforeAll, describe, expect, it } from 'vitest';
import { version } from '../../../firmware/platform/manifest.ts';
import { TraceError } from '../../../sim/replay/lines.ts';
import { TraceReplay } from '../../../sim/replay/trace-replay.ts';
import { replay, traceOf } from './storms.ts';

let trace: readonly string[] = [];
beforeAll(() => {
  trace = traceOf(1, 4000)
    .filter((line) => JSON.parse(line).from === 'r1')
    .slice(0, 200);
});

/** `line: message` of the refusal; null when there is none. */
function refusal(lines: readonly string[], only: string | null = null): string | null {
  try {
    replay(lines, only);
    return null;
  } catch (error) {
    if (!(error instanceof TraceError)) throw error;
    return `${error.line}: ${error.message}`;
  }
}

/** The trace with this record, the first of its event, changed. */
function withChange(event: string, change: Record<string, unknown>): [string[], number] {
  const index = trace.findIndex((line) => JSON.parse(line).event === event);
  const record = { ...JSON.parse(trace[index]!), ...change };
  return [trace.with(index, JSON.stringify(record)) as string[], index + 1];
}

/** Checks the line of the refusal, and returns its message without line numbers. */
function refusalAt(line: number, lines: readonly string[]): string {
  const [, at, message = ''] = /^(\d+): (.*)$/s.exec(refusal(lines) ?? '') ?? [];
  expect(Number(at)).toBe(line);
  return message.replace(`head -n ${line - 1}`, 'head -n PREVIOUS');
}

it('an unchanged trace is accepted', () => {
  expect(refusal(trace)).toBeNull();
});

describe('replay rejects a line', () => {
  it('that is truncated in the middle of the trace', () => {
    const cut = trace.with(9, trace[9]!.slice(0, 40));
    expect(refusalAt(10, cut).replace(cut[9]!, 'CUT')).toMatchInlineSnapshot(
      `"invalid JSON: CUT; the line may be truncated or corrupted, so replay only the lines before it (head -n PREVIOUS)"`,
    );
  });

  it.each([
    [''],
    ['roost: hello \x1b[31m'],
    ['[1,2]'],
    ['7'],
    ['{"level":"info","msg":"x"}'],
    ['{"v":1,"t":1,"mono":1,"from":7}'],
    ['{"v":2}'],
  ])('that is not a trace record: %j', (text) => {
    expect(refusalAt(5, trace.toSpliced(4, 0, text))).toMatchSnapshot();
  });

  it('that follows a missing one', () => {
    expect(refusalAt(7, trace.toSpliced(6, 3))).toMatchInlineSnapshot(
      `"records from r1 are missing: the sequence number jumps from 6 to 10; the disk was full or lines were removed, so replay only the lines before this one (head -n PREVIOUS)"`,
    );
  });
});

describe('replay rejects a trace', () => {
  it('that was recorded without frames', () => {
    const events = [
      '{"v":1,"t":1,"mono":1,"from":"r1","boot":1,"seq":1,"event":"boot","reason":"x"}',
    ];
    expect(refusalAt(1, events)).toMatchInlineSnapshot(
      `"r1 was recorded without --trace-frames, or the start of its trace is missing; record a new trace file with --trace-frames"`,
    );
  });

  it('whose beginning is missing', () => {
    expect(refusalAt(1, trace.slice(1))).toMatchInlineSnapshot(
      `"the startup record ('life') of r1 is missing before this line; use a complete trace, recorded with --trace-frames by this version of Roost"`,
    );
  });

  it('that continues with a run without frames', () => {
    const boot = { ...JSON.parse(trace[3]!), seq: 1, event: 'boot', reason: 'restart' };
    expect(refusalAt(21, [...trace.slice(0, 20), JSON.stringify(boot)])).toMatchInlineSnapshot(
      `"r1 restarts without a startup record ('life'), so this run was recorded without --trace-frames; replay only the lines before this one (head -n PREVIOUS), or record a new trace"`,
    );
  });

  it('that is empty, or has only records of the world', () => {
    const nothing = refusal([]);
    expect(nothing).toMatchInlineSnapshot(
      `"null: no member records found; record a trace with --trace FILE --trace-frames"`,
    );
    const world = '{"v":1,"t":1,"mono":1,"from":"world","boot":0,"seq":1,"event":"heal"}';
    expect(refusal([world])).toBe(nothing);
  });

  it('that lacks the requested member', () => {
    expect(refusal(trace, 'r9')).toMatchInlineSnapshot(
      `"null: no records found for r9; the trace has records for r1"`,
    );
  });

  it('with an output before the first input', () => {
    const [first, , ...rest] = trace.map((line) => JSON.parse(line));
    const lines = [first, ...rest.map((record) => ({ ...record, seq: record.seq - 1 }))];
    const shifted = lines.map((record) => JSON.stringify(record));
    expect(refusalAt(2, shifted)).toMatchInlineSnapshot(
      `"r1 has an output record before its first input record; earlier lines are missing or out of order, so use the unmodified trace"`,
    );
  });
});

describe('replay rejects a start record', () => {
  it.each([
    [{ format: 2 }],
    [{ wire: 9, roost: '7.1.0' }],
    [{ format: undefined, roost: 4 }],
    [{ seed: 'x' }],
    [{ role: 'dog' }],
    [{ durable: {} }],
    [{ report: { place: 'moon' } }],
  ])('that contains %j', (change) => {
    const [lines, number] = withChange('life', change);
    expect(refusalAt(number, lines).replace(version, 'VERSION')).toMatchSnapshot();
  });

  it.each([[{ self: 99 }], [{ self: 1 }], [{ self: 5 }], [{ timing: {} }], [{ undockMs: -1 }]])(
    'whose configuration contains %j',
    (change) => {
      const { config } = JSON.parse(trace[0]!);
      expect(config.roster.robots).toHaveLength(5);
      const [lines, number] = withChange('life', { config: { ...config, ...change } });
      expect(refusalAt(number, lines)).toMatchSnapshot();
    },
  );
});

describe('replay rejects the input', () => {
  const message = { kind: 'beat', epoch: 1, idle: false, pads: [] };
  it.each([
    ['timer', { at: undefined }],
    ['input', { at: '7' }],
    ['input', { input: { type: 'dance' } }],
    ['input', { input: { type: 'stop', reason: 7, now: true } }],
    ['saved', { save: undefined }],
    ['rx', { at: null }],
    ['rx', { bytes: '30' }],
    ['rx', { frame: 'r77/1/2' }],
    ['rx', { frame: 12 }],
    ['rx', { message: undefined }],
    ['rx', { message: { kind: 'song' } }],
    ['rx', { message }],
    ['rx', { message: { kind: 'exit', pad: 5, fence: { epoch: 1, counter: 1 } } }],
  ])('%s with %j', (event, change) => {
    const [lines, number] = withChange(event, change);
    expect(refusalAt(number, lines)).toMatchSnapshot();
  });
});

describe('a last line', () => {
  function endingWith(text: string): { readonly cutLine: number | null; readonly steps: number } {
    const replaying = new TraceReplay(null);
    const lines = trace.slice(0, 50);
    for (const [index, line] of lines.entries())
      replaying.take({ text: line, number: index + 1, ended: true });
    replaying.take({ text, number: 51, ended: false });
    return replaying.end();
  }

  it('that was truncated is ignored', () => {
    const before = replay(trace.slice(0, 50));
    for (const length of [1, 20, trace[50]!.length - 1]) {
      const { cutLine, steps } = endingWith(trace[50]!.slice(0, length));
      expect([cutLine, steps]).toEqual([51, before.steps]);
    }
  });

  it('that only lacks its line break is replayed', () => {
    expect(endingWith(trace[50]!).cutLine).toBeNull();
  });
});
