/** A replay does what was recorded, line by line, and finds the line where the code does otherwise. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { Member } from '../../../src/protocol/index.ts';
import { ReplayGuard } from '../../../src/wire/guard.ts';
import { replay, traceOf as simulate, storm } from './storms.ts';

const traces = new Map<number, readonly string[]>();

/** Many tests start from the same trace, so each seed is simulated once. */
function traceOf(seed: number): readonly string[] {
  if (!traces.has(seed)) traces.set(seed, simulate(seed));
  return traces.get(seed)!;
}

interface Fields {
  [field: string]: unknown;
}

/** The trace with the first record that fits changed, and the number of its line. */
function changed(
  lines: readonly string[],
  fits: (record: Fields) => boolean,
  change: (record: Fields) => void,
): { readonly lines: string[]; readonly number: number } {
  const index = lines.findIndex((line) => fits(JSON.parse(line)));
  const record = JSON.parse(lines[index]!);
  change(record);
  return { lines: lines.with(index, JSON.stringify(record)), number: index + 1 };
}

/** Takes a line out, and closes the gap in the member's numbers. */
function without(lines: readonly string[], index: number): string[] {
  const { from, seq } = JSON.parse(lines[index]!);
  return lines.toSpliced(index, 1).map((line) => {
    const record = JSON.parse(line);
    return record.from === from && record.seq > seq
      ? JSON.stringify({ ...record, seq: record.seq - 1 })
      : line;
  });
}

afterEach(() => vi.restoreAllMocks());

describe('the trace of a storm', () => {
  it('replays with top-ups, pad fit, jobs and a schedule', () => {
    const lines = simulate(3, 24_000, {
      pads: 2,
      charging: { requestBelow: 35, topUpBelow: 60, chargeTo: 90, criticalBelow: 10 },
      fleet: { r1: { pads: [1] } },
      jobs: { jobMs: 1_200_000, idleMs: 1_200_000, reports: true, needPercent: 55 },
      schedule: [{ from: '01:00', to: '03:00', topUpBelow: 95, chargeTo: 100 }],
    });
    for (const key of ['"levels":{', '"activity":"idle"', '"ready":55'])
      expect(
        lines.some((line) => line.includes(key)),
        key,
      ).toBe(true);
    expect(replay(lines).differences).toEqual([]);
  });

  it.each([6, 18, 21, 22, 45])('replays without a difference, seed %i', (seed) => {
    const lines = traceOf(seed);
    const { lives, steps, outputs, differences, members } = replay(lines);
    expect(differences).toEqual([]);
    // The more there was, the more this means.
    expect(members.length).toBeGreaterThanOrEqual(3);
    expect(lives).toBeGreaterThan(members.length);
    expect(steps).toBeGreaterThan(1000);
    expect(outputs).toBeGreaterThan(300);
    // Nothing is left out: what is neither life nor step nor output is a frame that was refused, a
    // save that was done, or an end.
    const rest = lines.filter((line) => {
      const { event, at } = JSON.parse(line);
      return at === undefined && ['life', 'drop', 'saved'].includes(event);
    });
    expect(steps + outputs + rest.length).toBe(lines.length);
  });

  it('survives JSON encoding, and no record changes after it is emitted', () => {
    const records: unknown[] = [];
    const lines: string[] = [];
    storm(32, 24_000, (record) => {
      records.push(record);
      lines.push(JSON.stringify(record));
    });
    // No undefined, infinite or negative zero among them, and no object that was changed later.
    expect(lines.map((line) => JSON.parse(line))).toStrictEqual(records);
  });

  it('has each kind of record', () => {
    const kinds = new Set<string>();
    for (const seed of [6, 51]) for (const line of traceOf(seed)) kinds.add(JSON.parse(line).event);
    const usual = ['life', 'input', 'timer', 'rx', 'drop', 'saved', 'own', 'closed'];
    const outputs = ['tx', 'persist', 'prove', 'command', 'lease', 'reboot'];
    expect([...kinds]).toEqual(expect.arrayContaining([...usual, ...outputs]));
  });

  it('can be replayed for a single member', () => {
    const lines = traceOf(51);
    const all = replay(lines);
    const each = all.members.map((member) => replay(lines, member));
    expect(each.map(({ members }) => members)).toEqual(all.members.map((member) => [member]));
    expect(each.reduce((sum, { steps }) => sum + steps, 0)).toBe(all.steps);
  });

  it('replays the same with records of the world in it', () => {
    const lines: string[] = [];
    storm(40, 24_000, (record) => lines.push(JSON.stringify(record)));
    const events = lines.map((line) => JSON.parse(line)).filter(({ from }) => from === 'world');
    expect(new Set(events.map(({ event }) => event))).toEqual(
      new Set(['start', 'down', 'battery', 'fault', 'heal', 'lost', 'freeze', 'thaw']),
    );
    expect(replay(lines)).toEqual(replay(traceOf(40)));
  });
});

it('fields that an old trace lacks are replayed as unmeasured', () => {
  const withBoth = (value: null | undefined) =>
    traceOf(51).map((line) => {
      const record = JSON.parse(line);
      for (const report of [record.report, record.input?.report])
        for (const field of ['charging', 'alarm'])
          if (report && field in report) report[field] = value;
      return JSON.stringify(record);
    });
  const lines = withBoth(undefined);
  expect(lines.join()).not.toContain('"charging":null');
  const replayed = replay(lines);
  expect(replayed.steps).toBeGreaterThan(1000);
  expect(replayed).toEqual(replay(withBoth(null)));
});

describe('a difference', () => {
  it('is reported at the line of a changed output', () => {
    const { lines, number } = changed(
      traceOf(51),
      ({ event, kind }) => event === 'tx' && kind === 'request',
      (record) => {
        (record.message as Fields).urgency = 3;
      },
    );
    const { differences } = replay(lines);
    expect(differences).toHaveLength(1);
    expect(differences[0]).toMatchObject({
      line: number,
      member: JSON.parse(lines[number - 1]!).from,
      expected: { event: 'tx', kind: 'request', message: { urgency: 3 } },
      got: { event: 'tx', kind: 'request' },
    });
  });

  it.each(['tx', 'timer', 'enter', 'persist', 'lease', 'own', 'command'])(
    'is reported at a %s record with a changed field',
    (event) => {
      const fields: Fields = {
        tx: { bytes: 99 },
        timer: { due: 1 },
        enter: { epoch: 99 },
        persist: { save: 99 },
        lease: { endsAtMs: 1 },
        own: { input: {} },
        command: { command: { do: 'dance' } },
      };
      const { lines, number } = changed(
        traceOf(51),
        (record) => record.event === event,
        (record) => Object.assign(record, fields[event]),
      );
      expect(replay(lines).differences).toMatchObject([{ line: number, expected: { event } }]);
    },
  );

  it('is reported where an output is missing from the trace', () => {
    const lines = traceOf(51);
    const index = lines.findIndex((line) => JSON.parse(line).event === 'tx');
    const record = JSON.parse(lines[index]!);
    const [difference] = replay(without(lines, index)).differences;
    expect(difference).toMatchObject({
      member: record.from,
      got: { event: 'tx', frame: record.frame },
    });
    expect(difference!.line).toBeGreaterThan(index);
  });

  it('is reported at a record that the code does not produce', () => {
    const lines = traceOf(51);
    const index = lines.findIndex((line) => JSON.parse(line).event === 'saved');
    const more = JSON.parse(lines[index]!);
    // A save that was never asked for.
    const { lines: odd, number } = changed(
      lines,
      (record) => record.seq === more.seq,
      (record) => {
        Object.assign(record, { event: 'saved', save: 1000 });
      },
    );
    expect(replay(odd).differences[0]).toMatchObject({ line: number, got: null });
  });

  it('results from a changed configuration', () => {
    const { lines } = changed(
      traceOf(51),
      ({ event, from }) => event === 'life' && from === 'r2',
      (record) => {
        ((record.config as Fields).timing as Fields).beatMs = 301;
      },
    );
    const { differences } = replay(lines);
    expect(differences.map(({ member }) => member)).toEqual(['r2']);
  });

  it('results from code that accepts replayed frames', () => {
    const lines = traceOf(32);
    const number = 1 + lines.findIndex((line) => JSON.parse(line).reason === 'replayed');
    expect(number).toBeGreaterThan(0);
    const check = ReplayGuard.prototype.check;
    vi.spyOn(ReplayGuard.prototype, 'check').mockImplementation(function (
      this: ReplayGuard,
      ...frame
    ) {
      const verdict = check.apply(this, frame);
      return verdict === 'replayed' ? 'fresh' : verdict;
    });
    expect(replay(lines).differences[0]).toMatchObject({
      line: number,
      expected: { event: 'drop', reason: 'replayed' },
      got: { event: 'rx' },
    });
  });

  it('results from code that throws', () => {
    const lines = traceOf(51);
    const step = Member.prototype.step;
    vi.spyOn(Member.prototype, 'step').mockImplementation(function (this: Member, input, nowMs) {
      if (input.type === 'message' && input.message.kind === 'token')
        throw new Error('no such pad');
      return step.call(this, input, nowMs);
    });
    const [difference] = replay(lines).differences;
    expect(difference!.got).toEqual({ event: 'crash', reason: 'no such pad' });
    // The frame itself was heard as before: what it led to stands after it.
    expect(difference!.line).toBeGreaterThan(
      lines.findIndex((line) => JSON.parse(line).kind === 'token'),
    );
  });

  it('ends only the replay of its incarnation', () => {
    const lines = traceOf(45);
    const lives = lines.filter((line) => /"event":"life"/.test(line) && /"from":"r1"/.test(line));
    expect(lives.length).toBeGreaterThan(1);
    const { lines: odd } = changed(
      lines,
      ({ event, from }) => event === 'tx' && from === 'r1',
      (record) => Object.assign(record, { bytes: 1 }),
    );
    const good = replay(lines);
    const { differences, lives: replayed, steps } = replay(odd);
    expect([differences.length, replayed]).toEqual([1, good.lives]);
    expect(steps).toBeLessThan(good.steps);
  });
});

describe('the trace of a killed member', () => {
  it('replays when it is cut off at any record', () => {
    const lines = traceOf(51).filter((line) => JSON.parse(line).from === 'r2');
    // At any record, also in the middle of what followed from one input.
    for (let kept = 2; kept < 120; kept += 1)
      expect(replay(lines.slice(0, kept)).differences).toEqual([]);
  });

  it('continues with its next incarnation', () => {
    const lines = traceOf(51).filter((line) => JSON.parse(line).from === 'r2');
    const twice = [...lines.slice(0, 57), ...lines];
    expect(replay(twice)).toMatchObject({ differences: [], lives: replay(lines).lives + 1 });
  });

  it('must be complete if it ends with a closed record', () => {
    const all = traceOf(51);
    const { from } = JSON.parse(all.find((line) => JSON.parse(line).event === 'closed')!);
    const lines = all.filter((line) => JSON.parse(line).from === from);
    const events = lines.map((line) => JSON.parse(line).event as string);
    const end = events.indexOf('closed');
    const incarnation = lines.slice(0, end + 1);
    expect(replay(incarnation).differences).toEqual([]);
    const shorter = without(incarnation, events.lastIndexOf('tx', end));
    expect(replay(shorter).differences).toHaveLength(1);
  });
});
