import { describe, expect, test } from 'vitest';
import { alarms, judge, stays, type TraceLine } from './judge.ts';

let seq = 0;
function line(mono: number, from: string, event: string, more: Partial<TraceLine> = {}): TraceLine {
  seq += 1;
  return { t: mono, mono, from, boot: 1, seq, event, ...more };
}

const pad = 'p1';
const enter = (mono: number, from: string, counter: number, until: number) =>
  line(mono, from, 'enter', { pad, epoch: 1, fence: [1, counter], until });
const renew = (mono: number, from: string, counter: number, until: number) =>
  line(mono, from, 'renew', { pad, epoch: 1, fence: [1, counter], until });
const exit = (mono: number, from: string, counter: number, reason = 'done') =>
  line(mono, from, 'exit', { pad, epoch: 1, fence: [1, counter], reason });
const admit = (mono: number, from: string, robot: string, fence: readonly [number, number]) =>
  line(mono, from, 'admit', { pad, epoch: fence[0], fence, robot });

const nobody = { robots: [] };

describe('a stay on the pad', () => {
  test('ends with its exit', () => {
    expect(stays([enter(10, 'r1', 1, 2000), exit(30, 'r1', 1)])).toMatchObject([
      { robot: 'r1', fromMs: 10, untilMs: 30 },
    ]);
  });

  test('ends with its lease when the process is killed or frozen', () => {
    expect(stays([enter(10, 'r1', 1, 2000)])).toMatchObject([{ untilMs: 2000 }]);
    expect(stays([enter(10, 'r1', 1, 2000), exit(5000, 'r1', 1)])).toMatchObject([
      { untilMs: 2000 },
    ]);
  });

  test('continues after a renewal', () => {
    const lines = [enter(10, 'r1', 1, 2000), renew(700, 'r1', 1, 2700)];
    expect(stays(lines)).toMatchObject([{ fromMs: 10, untilMs: 2700 }]);
  });

  test('ends when its robot restarts', () => {
    const lines = [enter(10, 'r1', 1, 2000), line(500, 'r1', 'boot', { boot: 2 })];
    expect(stays(lines)).toMatchObject([{ untilMs: 500 }]);
  });
});

describe('the judge', () => {
  test('accepts consecutive stays', () => {
    const lines = [
      line(0, 'r1', 'boot'),
      line(1, 'r1', 'leader', { leader: 'r1', epoch: 1 }),
      line(1, 'r1', 'mint', { pad, epoch: 1, fence: [1, 1] }),
      admit(9, 'p1', 'r1', [1, 2]),
      enter(10, 'r1', 2, 2000),
      exit(30, 'r1', 2),
      admit(30.5, 'p1', 'r2', [1, 4]),
      enter(31, 'r2', 4, 2031),
    ];
    expect(judge(lines, { robots: ['r1', 'r2'] })).toEqual([]);
  });

  test('reports two robots on one pad, in any order of the files', () => {
    const lines = [enter(29, 'r2', 2, 2029), enter(10, 'r1', 1, 2000), exit(30, 'r1', 1)];
    expect(judge(lines, nobody)).toEqual([
      'S1: r2 entered p1 with (1,2) at 29.000, 1.000 ms before r1 with (1,1) was out',
    ]);
  });

  test('reports a stay that outlasts the next one', () => {
    const lines = [
      enter(10, 'r1', 1, 2000),
      enter(20, 'r2', 2, 2020),
      exit(30, 'r2', 2),
      enter(40, 'r3', 3, 2040),
    ];
    expect(judge(lines, nobody).filter((violations) => violations.startsWith('S1'))).toHaveLength(
      2,
    );
  });

  test('reports an admission during the lease of a killed robot', () => {
    const lines = [enter(10, 'r1', 1, 2000), enter(1999, 'r2', 2, 3999)];
    expect(judge(lines, nobody)).toHaveLength(1);
    expect(judge([enter(10, 'r1', 1, 2000), enter(2000, 'r2', 2, 3999)], nobody)).toEqual([]);
  });

  test('checks each pad separately', () => {
    const other = { ...enter(20, 'r2', 1, 2020), pad: 'p2' };
    expect(judge([enter(10, 'r1', 1, 2000), other], nobody)).toEqual([]);
  });

  test('reports fences that do not increase, also across a restart', () => {
    const lines = [
      admit(10, 'p1', 'r1', [2, 7]),
      { ...admit(20, 'p1', 'r2', [2, 7]), boot: 2 },
      admit(25, 'r3', 'r1', [2, 7]),
      admit(30, 'p1', 'r1', [1, 9]),
    ];
    expect(judge(lines, nobody)).toEqual([
      'S3: p1 at p1: admit of (2,7) (r2) after (2,7) (r1)',
      'S3: p1 at p1: admit of (1,9) (r1) after (2,7) (r2)',
    ]);
  });

  test('reports an admission with an old fence', () => {
    const lines = [enter(10, 'r1', 5, 20), enter(30, 'r2', 4, 2030)];
    expect(judge(lines, nobody)).toEqual(['S4: p1: enter of (1,4) (r2) after (1,5) (r1)']);
  });

  test('reports two tokens or two leaders in one epoch', () => {
    const lines = [
      line(1, 'r1', 'mint', { pad, epoch: 3, fence: [3, 1] }),
      line(2, 'r2', 'mint', { pad, epoch: 3, fence: [3, 1] }),
      line(3, 'r2', 'mint', { pad: 'p2', epoch: 3, fence: [3, 1] }),
      line(4, 'r1', 'leader', { leader: 'r1', epoch: 3 }),
      line(5, 'r2', 'leader', { leader: 'r2', epoch: 3 }),
    ];
    expect(judge(lines, nobody)).toEqual([
      'S2: two tokens for p1, epoch 3: by r1 and by r2',
      'S2: two leaders of epoch 3: r1, and r2 says r2',
    ]);
  });

  test('accepts one token each from a controller and a leader, with separate counters', () => {
    const mint = (from: string, counter: number) =>
      line(seq, from, 'mint', { pad, epoch: 3, fence: [3, counter] });
    expect(judge([mint('r1', 1), mint(pad, 2 ** 30)], nobody)).toEqual([]);
    expect(judge([mint(pad, 2 ** 30), mint(pad, 2 ** 30 + 9)], nobody)).toEqual([
      'S2: two tokens for p1, epoch 3: by p1 and by p1',
    ]);
    expect(judge([mint(pad, 1)], nobody)).toEqual([
      'S2: p1 minted (3,1), outside its own counters',
    ]);
  });

  test('accepts a readmission only for a lease that was granted', () => {
    const readmit = (robot: string) => ({ ...admit(9, 'p1', robot, [1, 2]), event: 'readmit' });
    const first = admit(1, 'p1', 'r1', [1, 2]);
    expect(judge([first, readmit('r1')], nobody)).toEqual([]);
    expect(judge([first, readmit('r2')], nobody)).toEqual([
      'S3: p1 at p1: readmit of (1,2) (r2), which it never admitted',
    ]);
  });

  test('reports an exit for an unexpected failure', () => {
    const lines = [exit(1, 'r1', 1, 'not-renewed'), exit(2, 'r1', 2, 'missed-dock')];
    expect(judge(lines, nobody)).toEqual(['exit of r1 from p1: missed-dock']);
    expect(judge(lines, { ...nobody, expectedExits: ['missed-dock'] })).toEqual([]);
  });

  test('reports a repeated boot number', () => {
    const lines = [line(1, 'r1', 'boot'), line(9, 'r1', 'boot')];
    expect(judge(lines, nobody)).toEqual(['S5: r1 booted as 1 after 1']);
    expect(judge(lines, { ...nobody, lostDisks: ['r1'] })).toEqual([]);
  });

  test('reports a robot that never entered', () => {
    expect(judge([enter(1, 'r1', 1, 2)], { robots: ['r1', 'r2'] })).toEqual([
      'L1: r2 never got in',
    ]);
  });

  const alarm = (mono: number, code: string) => line(mono, 'r1', 'alarm', { code, reason: 'why' });
  const body = (mono: number, phase: string) => line(mono, 'r1', 'body', { phase, battery: 5 });

  test('reports an alarm unless its code or its text is expected', () => {
    const lines = [alarm(1, 'pad-blocked')];
    expect(alarms(lines, ['no-charge', /how/])).toEqual(['alarm pad-blocked of r1: why']);
    expect(alarms(lines, ['pad-blocked'])).toEqual([]);
    expect(alarms(lines, [/why/])).toEqual([]);
  });

  test.each([
    ['battery-critical', 'waiting'],
    ['gauge-frozen', 'working'],
    ['blocking-pad', 'leaving'],
  ] as const)('reports %s of a robot that is %s, even if it recovers', (code, phase) => {
    const lines = [body(1, phase), alarm(2, code), body(3, 'working')];
    expect(judge(lines, { robots: [] })).toHaveLength(1);
  });

  test('accepts an unavailable program only before its first report after a boot', () => {
    const unavailable = alarm(3, 'program-unavailable');
    expect(alarms([unavailable])).toEqual([]);
    expect(alarms([body(1, 'working'), unavailable])).toHaveLength(1);
    expect(alarms([body(1, 'working'), line(2, 'r1', 'boot'), unavailable])).toEqual([]);
  });

  test('accepts a missing majority only if a leader is elected later', () => {
    const leader = line(2, 'r2', 'leader', { leader: 'r2', epoch: 3 });
    expect(alarms([alarm(1, 'no-majority'), leader])).toEqual([]);
    expect(alarms([leader, alarm(3, 'no-majority')])).toHaveLength(1);
    expect(alarms([alarm(1, 'no-majority')])).toHaveLength(1);
  });
});
