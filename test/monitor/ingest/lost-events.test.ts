/** Which gaps in `seq` count as lost events, and what the log says about them. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LostEvents } from '../../../monitor/ingest/lost-events.ts';
import { SEED } from '../../support/seed.ts';

function stage() {
  const logged: string[] = [];
  const lost = new LostEvents((text) => logged.push(text));
  let nowMs = 1000;
  /** Each event is sent 100 ms after the previous one, unless `fields` has other times. */
  const send = (seqs: readonly number[], fields: object = {}, id = 'r1') => {
    for (const seq of seqs) {
      nowMs += 100;
      const event = { v: 1, t: nowMs, mono: nowMs, from: id, boot: 1, seq, event: 'body' } as const;
      lost.take({ what: 'event', kind: 'robots', id, event: { ...event, ...fields } });
    }
  };
  const frames = (heard: number) => {
    const state = { frames: { sent: { hello: 1 }, heard: { beat: heard } } };
    lost.take({ what: 'state', kind: 'robots', id: 'r1', state, retained: false });
  };
  /** Returns the total after this many seconds. */
  const after = (seconds = 5) => {
    for (let tick = 0; tick < seconds; tick += 1) lost.tick();
    return lost.total;
  };
  return { lost, logged, send, frames, after };
}

describe('the count', () => {
  it.each([
    ['no gap', [1, 2, 3], 0],
    ['two gaps', [1, 3, 4, 8], 4],
    ['a member that ran before the monitor', [5000, 5001], 0],
    ['duplicates', [1, 2, 2, 3, 3, 4], 0],
    ['a duplicate with a new time', [1, 2, 3, 4, 5, 2, 6], 0],
    ['a late event', [1, 3, 2, 4], 0],
    ['a late event that arrives twice', [1, 5, 3, 3, 6], 2],
    ['a restart under the same boot number, and then a gap', [700, 701, 3, 4, 6], 1],
    ['an absurd number between two events', [1, 2, Number.MAX_SAFE_INTEGER, 3, 5], 1],
    ['absurd numbers in a row', [1, 1e9, 2e9, 3e9, 2, 4], 1],
    ['a forged low number', [5000, 0, 5001, 5003], 1],
  ])('%s', (_, seqs, expected) => {
    const { send, after } = stage();
    send(seqs);
    expect(after()).toBe(expected);
  });

  it('starts again with each boot number, which may also change without a restart', () => {
    const { send, after } = stage();
    send([1, 2, 3]);
    send([9, 10], { boot: 2 });
    send([11, 13], { boot: 4000 });
    send([40], { boot: 1 });
    expect(after()).toBe(1);
  });

  it('survives an event with another boot number', () => {
    const { send, after } = stage();
    send([1, 2]);
    send([77], { boot: 9 });
    send([4]);
    expect(after()).toBe(1);
  });

  it('keeps members apart, and forgets a removed one', () => {
    const { lost, send, after } = stage();
    send([1]);
    send([50], {}, 'r2');
    send([2]);
    lost.take({ what: 'cleared', kind: 'robots', id: 'r2' });
    send([60], {}, 'r2');
    expect(after()).toBe(0);
  });

  it('waits for late events, and never decreases', () => {
    const { send, after } = stage();
    send([1, 4]);
    expect(after(2)).toBe(0);
    send([2], { t: 1 });
    expect(after()).toBe(1);
    send([3], { t: 2 });
    send([5]);
    expect(after()).toBe(1);
  });

  it('ignores members behind a gateway', () => {
    const { send, after } = stage();
    send([1, 9, 30], { via: 'p1' });
    expect(after()).toBe(0);
  });

  it('is exact for any mix of loss, duplicates and swapped neighbours', async () => {
    const fates = fc.array(fc.constantFrom('sent', 'lost', 'twice', 'swapped'), { maxLength: 300 });
    await fc.assert(
      fc.property(fates, (all) => {
        const { send, after } = stage();
        const seqs = [0];
        for (const [index, fate] of all.entries()) {
          const seq = index + 1;
          if (fate === 'swapped' && seqs.length > 1) seqs.splice(-1, 0, seq);
          else if (fate === 'twice') seqs.push(seq, seq);
          else if (fate !== 'lost') seqs.push(seq);
        }
        for (const seq of [...seqs, all.length + 1]) send([seq], { t: seq, mono: seq });
        expect(after()).toBe(all.filter((fate) => fate === 'lost').length);
      }),
      { seed: SEED },
    );
  });
});

describe('--trace-frames of a released member', () => {
  it('causes gaps that do not count as lost events', () => {
    const { send, frames, after } = stage();
    frames(100);
    send([230, 290], { mono: 1 });
    send([291], { mono: 1.2 });
    frames(150);
    send([350, 352]);
    expect(after()).toBe(0);
  });

  it('is recognized after a restart, when events precede the first state', () => {
    const { send, frames, after } = stage();
    frames(5000);
    send([4, 9], { boot: 2 });
    frames(3);
    expect(after()).toBe(0);
  });

  it('is not assumed of a member with fewer events than frames', () => {
    const { send, frames, after } = stage();
    frames(100);
    send([10, 12, 14]);
    expect(after()).toBe(2);
  });

  it('is not assumed of a fast member that loses every third event', () => {
    const { send, frames, after } = stage();
    frames(100);
    send([301, 302, 304, 305, 307, 308]);
    expect(after()).toBe(2);
  });
});

describe('the log', () => {
  it('reports a loss immediately, and then at most once a minute', () => {
    const { send, after, logged } = stage();
    send([1, 3]);
    after();
    expect(logged).toEqual([expect.stringMatching(/^lost 1 event from r1\. .*Check the network/)]);
    for (const id of ['r2', 'r3', 'r4', 'r5', 'r6']) send([1, 4], {}, id);
    after(50);
    expect(logged).toHaveLength(1);
    after(600);
    expect(logged).toHaveLength(2);
    expect(logged[1]).toMatch(/^lost 10 events from r2, r3, r4 and 2 more\./);
  });

  it("blames the monitor's own outage only for the gaps that span it", () => {
    const { lost, send, after, logged } = stage();
    send([1]);
    lost.noteOutage();
    send([5]);
    expect(after(100)).toBe(3);
    send([7]);
    after();
    expect(logged.map((text) => text.includes('was disconnected'))).toEqual([true, false]);
  });
});
