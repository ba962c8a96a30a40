/** What is said beside the protocol takes sequence numbers and marks the replay guard: a replay must know. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { TraceError } from '../../../sim/replay/lines.ts';
import { ADMINISTRATOR, type ServiceFrame } from '../../../src/wire/service-frames.ts';
import { MemberRig, report } from './rig.ts';
import { replay } from './storms.ts';

/** The trace without the lines that fit, and without a gap in its numbers. */
function without(lines: readonly string[], fits: (record: { event: string }) => boolean): string[] {
  return lines
    .map((line) => JSON.parse(line))
    .filter((record) => !fits(record))
    .map((record, index) => JSON.stringify({ ...record, seq: index + 1 }));
}

const isServiceRecord = ({ event }: { event: string }) => event === 'aside';

describe('service frames that a member sends', () => {
  it('consume sequence numbers', () => {
    const rig = new MemberRig().wait(30).say().say().wait(300).say().wait(3000);
    rig.driver.close();
    expect(rig.events().filter((event) => event === 'aside')).toHaveLength(3);
    const { differences, outputs, steps } = replay(rig.lines);
    expect(differences).toEqual([]);
    // The asides count: but for the life and the saves nothing of the trace is left out.
    const rest = rig.events().filter((event) => event === 'life' || event === 'saved');
    expect(steps + outputs + rest.length).toBe(rig.lines.length);
    expect(replay(without(rig.lines, isServiceRecord)).differences[0]).toMatchObject({
      expected: { event: 'tx' },
      got: { event: 'tx' },
    });
  });

  it('are neither sent nor traced before the boot number is saved', () => {
    const rig = new MemberRig();
    rig.driver.close();
    rig.say();
    expect(rig.events()).not.toContain('aside');
  });

  it('can be sent during any step, also several at a time', async () => {
    const coinFlips = fc.array(fc.boolean(), { minLength: 40, maxLength: 40 });
    const steps = fc.array(
      fc.oneof(
        fc.nat(400).map((ms) => (rig: MemberRig) => rig.wait(ms)),
        fc.constant((rig: MemberRig) => rig.say()),
        fc.constant((rig: MemberRig) => rig.prove()),
        fc.nat(9).map((epoch) => (rig: MemberRig) => rig.hear({ kind: 'claim', epoch })),
        fc.nat(9).map((number) => (rig: MemberRig) => rig.hear(report(number))),
        fc.nat(9).map((ticket) => (rig: MemberRig) => {
          rig.driver.feed({ type: 'command', verb: 'charge', ticket });
        }),
      ),
      { minLength: 5, maxLength: 40 },
    );
    let said = 0;
    await fc.assert(
      fc.property(coinFlips, steps, fc.boolean(), (flips, acts, ends) => {
        const rig = new MemberRig();
        let asked = 0;
        rig.speaks = () => flips[asked++ % flips.length]!;
        for (const act of acts) act(rig);
        if (ends) rig.driver.feed({ type: 'stop', reason: 'test', now: true });
        if (ends) rig.driver.close();
        said += rig.events().filter((event) => event === 'aside').length;
        expect(replay(rig.lines).differences).toEqual([]);
      }),
      { numRuns: 150 },
    );
    expect(said).toBeGreaterThan(300);
  });
});

describe('service frames that a member receives', () => {
  it('advance the replay guard, so a late frame is also refused in the replay', () => {
    const rig = new MemberRig().wait(30).prove();
    const late = rig.peer.seal({ kind: 'claim', epoch: 4 })!;
    for (let number = 0; number < 70; number += 1) rig.hear(report(number));
    rig.driver.hear(late);
    rig.wait(300);
    expect(rig.heard).toHaveLength(70);
    expect(JSON.parse(rig.lines.findLast((line) => line.includes('"drop"'))!)).toMatchObject({
      reason: 'replayed',
      kind: 'claim',
    });
    expect(replay(rig.lines).differences).toEqual([]);
    // Without the records of the asides nobody could know.
    expect(replay(without(rig.lines, isServiceRecord)).differences[0]).toMatchObject({
      expected: { event: 'drop' },
      got: { event: 'rx' },
    });
  });

  it('from a new incarnation make the earlier frames of that sender stale', () => {
    const rig = new MemberRig().wait(30).prove();
    const former = rig.peer.seal({ kind: 'claim', epoch: 4 })!;
    rig.peer.startBoot(2);
    rig.hear(report(0));
    rig.driver.hear(former);
    expect(replay(rig.lines).differences).toEqual([]);
    expect(replay(without(rig.lines, isServiceRecord)).differences).toHaveLength(1);
  });

  it('are recorded with their bytes if duplicated or from an unknown sender', () => {
    const rig = new MemberRig().wait(30).hear(report(1)).wait(10).prove();
    const frame = rig.peer.seal(report(2))!;
    rig.driver.hear(frame);
    rig.driver.hear(frame);
    rig.wait(300);
    const drops = rig.lines.map((line) => JSON.parse(line)).filter(({ event }) => event === 'drop');
    expect(drops.map(({ reason, kind }) => `${reason} ${kind}`)).toEqual([
      'unproven report',
      'replayed report',
    ]);
    expect(replay(rig.lines).differences).toEqual([]);
  });

  it('may come from the administrator, who is in no roster', () => {
    const rig = new MemberRig().wait(30);
    const serviceFrame: ServiceFrame = { kind: 'roll', keyId: 2 };
    const frame = { source: ADMINISTRATOR, boot: 7, sequence: 9, message: serviceFrame } as const;
    rig.driver.take({ type: 'aside', aside: serviceFrame, frame: { ...frame, tag: [1, 2] } }, 30);
    rig.wait(300);
    expect(rig.lines.find((line) => line.includes('"aside"'))).toContain('"#255/7/9"');
    expect(replay(rig.lines).differences).toEqual([]);
  });
});

describe('the record of a service frame', () => {
  const rig = new MemberRig().wait(30).say().wait(30).prove().hear(report(1)).wait(300);
  const own = rig.lines.findIndex((line) => line.includes('"frame":"r1/1/2"'));
  const heard = rig.lines.findLastIndex((line) => line.includes('"event":"aside"'));

  function refusal(index: number, change: object): string | null {
    const record = { ...JSON.parse(rig.lines[index]!), ...change };
    try {
      replay(rig.lines.with(index, JSON.stringify(record)));
      return null;
    } catch (error) {
      if (!(error instanceof TraceError)) throw error;
      return `${error.line}: ${error.message}`;
    }
  }

  it('has the expected fields', () => {
    expect(JSON.parse(rig.lines[own]!)).toMatchObject({ event: 'aside', kind: 'report' });
    expect(JSON.parse(rig.lines[heard]!)).toMatchObject({ event: 'aside', frame: 'r2/1/2' });
    expect(replay(rig.lines).differences).toEqual([]);
  });

  it.each([
    ['own', { kind: 'song' }, 'kind: '],
    ['own', { kind: undefined }, 'kind: '],
    ['own', { kind: 'hello' }, 'kind: '],
    ['own', { frame: 'r1/x/2' }, 'frame: '],
    ['own', { frame: undefined }, 'frame: '],
    ['heard', { kind: 7 }, 'kind: '],
    ['heard', { frame: 'r9/1/2' }, 'frame: '],
    ['heard', { frame: '#253/1/2' }, 'frame: '],
    ['heard', { frame: '#255/1' }, 'frame: '],
  ])('%s, with %j, is refused', (which, change, what) => {
    const index = which === 'own' ? own : heard;
    const error = refusal(index, change);
    expect(error).toMatch(
      new RegExp(`^${index + 1}: .*\\baside\\b.*: ${what}.*head -n ${index}\\b`),
    );
  });

  it('of an unknown kind is explained', () => {
    expect(refusal(own, { kind: 'song' })?.replaceAll(/\b\d+\b/g, 'N')).toMatchInlineSnapshot(
      `"N: invalid 'aside' record from r1: kind: unknown service frame type; the trace was edited or written by another version of Roost, so replay only the lines before this one (head -n N)"`,
    );
  });

  it('with another sequence number is a difference at its line', () => {
    const record = { ...JSON.parse(rig.lines[own]!), frame: 'r1/1/3' };
    const lines = rig.lines.with(own, JSON.stringify(record));
    expect(replay(lines).differences[0]).toMatchObject({
      line: own + 1,
      expected: { event: 'aside', frame: 'r1/1/3' },
      got: { event: 'aside', frame: 'r1/1/2' },
    });
  });

  it('is a difference where the member could not have sent it', () => {
    const closed = [...rig.lines];
    const { t, mono } = JSON.parse(closed.at(-1)!);
    const more = (event: string, fields: object) => {
      const stamp = { v: 1, t, mono, from: 'r1', boot: 1, seq: closed.length + 1 };
      closed.push(JSON.stringify({ ...stamp, event, ...fields }));
    };
    more('closed', {});
    more('aside', { kind: 'report', frame: 'r1/1/99' });
    expect(replay(closed).differences[0]).toMatchObject({
      line: closed.length,
      expected: { event: 'aside' },
      got: null,
    });
  });
});
