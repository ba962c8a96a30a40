/** Alarms that relate several visits, or the reports of a robot and two pads. */
import { describe, expect, test } from 'vitest';
import { Stage, THREE_AND_A_PAD } from './stage.ts';

const BLOCKED = { phase: 'free', contact: true, ...alarm('pad-blocked') };

function alarm(code: string, pad?: string) {
  return { alarm: code, alarmCode: code, alarms: [{ code, reason: code, ...(pad && { pad }) }] };
}

function twoPads(): Stage {
  const expected = [...THREE_AND_A_PAD, { kind: 'pads', id: 'p2', zone: 'east' } as const];
  const stage = new Stage({ expected, silentAfterMs: 1e9, leaderGraceMs: 1e9 });
  return stage.online('r1', 'r2', 'r3', 'p1', 'p2');
}

function dock(stage: Stage, id: string, pad: string, seconds: number): Stage {
  stage.at(seconds).enter(id, pad, [1, seconds], 600).event(id, 'body', { phase: 'charging' });
  return stage.at(seconds + 1).state(id, { phase: 'charging', place: 'docked', battery: 30 });
}

const causesOf = ({ view }: Stage) =>
  view.alarms.flatMap(({ causedBy, code }) => (causedBy ? [] : code));

test.each([
  ['no-charge', ['no-charge']],
  ['charger-weak', ['charger-weak']],
  ['approach-timeout', []],
])('%s stays until its own pad has worked', (code, afterDocking) => {
  const stage = twoPads().state('r1', { phase: 'working', ...alarm(code, 'p1') });
  dock(stage, 'r1', 'p2', 10).at(100).state('r1', { phase: 'charging', battery: 60 });
  expect(causesOf(stage.at(110))).toEqual([code]);
  // A gauge that follows the voltage jumps on any live contacts.
  dock(stage, 'r2', 'p1', 120).at(125).state('r2', { phase: 'charging', battery: 45 });
  expect(causesOf(stage.at(200))).toEqual(afterDocking);
  stage.state('r2', { phase: 'charging', battery: 55 });
  expect(causesOf(stage.at(210))).toEqual([]);
});

test.each([
  ['as the robot docks', 59, false, 'wrong-pad'],
  ['long before', 1, false, 'pad-blocked'],
  ['while the first pad has contact too', 59, true, 'pad-blocked'],
])('another pad gets contact %s', (_, seconds, contact, code) => {
  const stage = twoPads().state('p1', { phase: 'leased', contact });
  dock(stage.at(seconds).state('p2', BLOCKED), 'r1', 'p1', 60);
  expect(causesOf(stage.at(90))).toEqual([code]);
});

test('a robot without a gauge clears wrong-pad when the right pad detects it', () => {
  const stage = twoPads().state('p1', { phase: 'leased', contact: false });
  dock(stage.at(59).state('p2', BLOCKED), 'r1', 'p1', 60);
  expect(causesOf(stage.at(90))).toEqual(['wrong-pad']);
  stage
    .state('p2', { phase: 'free', contact: false })
    .state('p1', { phase: 'leased', contact: true });
  stage.state('r1', { phase: 'charging', place: 'docked', battery: null });
  expect(causesOf(stage.at(120))).toEqual([]);
});

test('a robot that charges on one pad does not explain an object on the other', () => {
  const stage = dock(twoPads().state('p1', { phase: 'leased', contact: true }), 'r1', 'p1', 1);
  stage.state('r1', { phase: 'charging', place: 'docked', ...alarm('wrong-pad', 'p2') });
  expect(causesOf(stage.at(60).state('p2', BLOCKED).at(100))).toEqual(['wrong-pad', 'pad-blocked']);
});

test('a pad that has admitted the robot on its contacts is no longer blocked', () => {
  const stage = twoPads().event('p1', 'alarm', { code: 'pad-blocked', reason: 'blocked' });
  expect(causesOf(stage.at(1))).toEqual(['pad-blocked']);
  expect(causesOf(stage.state('p1', { phase: 'leased', contact: true }).at(5))).toEqual([]);
});

describe.each(['gauge-stuck', 'contacts-failed'])('%s', (code) => {
  test.each(['p1', 'p2'])('on p1 ends the suspicion of %s', (pad) => {
    const stage = twoPads();
    for (const id of ['r1', 'r2'])
      stage.state(id, { phase: 'working', ...alarm('no-charge', pad) });
    expect(causesOf(stage.at(5))).toEqual(['pad-not-charging']);
    for (const [id, seconds] of [
      ['r1', 10],
      ['r2', 1000],
    ] as const)
      dock(stage, id, 'p1', seconds).state(id, { phase: 'working', ...alarm(code, 'p1') });
    expect(stage.at(1100).view.alarms).toMatchObject([
      { code, member: 'r1', pad: null },
      { code, member: 'r2', pad: null },
    ]);
  });

  test('explains a critical battery, and clears when the robot charges on any pad', () => {
    const stage = twoPads().state('r1', { phase: 'parked', battery: 0, ...alarm(code, 'p1') });
    expect(stage.at(1).at(20).view.alarms).toHaveLength(2);
    expect(causesOf(stage)).toEqual([code]);
    expect(causesOf(dock(stage, 'r1', 'p2', 30).at(100))).toEqual([]);
  });
});
