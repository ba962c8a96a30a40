/** A robot that stays on a pad without responding is one problem, with one root alarm. */

import { expect, test } from 'vitest';
import { MEMBER_STATE } from '../../../monitor/ingest/state.ts';
import { commandsTo } from '../../../monitor/page/swarm/command-options.ts';
import { isOver } from '../../../monitor/view/alarm-end.ts';
import type { SentState } from '../../support/states.ts';
import { START_MS, Stage, THREE_AND_A_PAD } from './stage.ts';

const CODE = 'robot-left-on-pad';
const LED = { leader: 'r3', epoch: 1 };
const RULES = {
  charging: { requestBelow: 30, criticalBelow: 10 },
  robots: new Map(),
  corridors: new Map(),
  leaseMs: 2000,
  dockedLeaseMs: 10_000,
  gateway: null,
  repeaters: [],
};

function left(robots: Record<string, string>): SentState {
  const alarms = Object.entries(robots).map(([pad, robot]) => ({ code: CODE, pad, robot }));
  return { alarm: 'left', alarms };
}

const running = () =>
  new Stage({ rules: new Map([['east', RULES]]) }).online('r2', 'p1').state('r3', LED);
const docked = () =>
  running().enter('r1', 'p1', [1, 1], 10).state('r1', { phase: 'charging', place: 'docked' });
const roots = ({ view }: Stage) => view.alarms.filter(({ causedBy }) => causedBy === undefined);

test("the pad's alarm follows the robot's, and outlasts an acknowledgment", () => {
  const stage = docked()
    .offline('r1')
    .at(20)
    .state('p1', left({ p1: 'r1' }))
    .at(21);
  expect(roots(stage)).toMatchObject([
    { id: 'member-silent:r1', mend: expect.stringContaining('roost release p1') },
  ]);
  expect(roots(stage)[0]!.effects).toContain(
    'p1 admits no other robot until r1 reports, or you state that you have moved it',
  );
  stage.feed({ what: 'looked', id: 'r1', atMs: START_MS }).at(22);
  expect(stage.view.alarms).toMatchObject([{ code: CODE, severity: 'critical', pad: 'p1' }]);
});

test("after a power cut, the pad's alarm explains the missing robot until the pad is released", () => {
  const stage = running()
    .event('p1', 'alarm', { code: CODE, pad: 'p1' })
    .state('p1', left({ p1: 'r1' }));
  stage.at(50).online('r2', 'r3', 'p1').at(90);
  const [alarm] = roots(stage);
  expect(stage.view.alarms).toMatchObject([
    { code: CODE, severity: 'critical', text: expect.stringMatching(/^r1 .* pad p1/) },
    { code: 'member-never-connected', causedBy: alarm!.id },
  ]);
  expect(new Map(commandsTo(stage.view.pads.p1!, String)).has('release')).toBe(true);
  expect(stage.state('p1', {}).at(95).alarmIds).toEqual(['member-silent:r1']);
  expect(isOver(alarm!, stage.view, 0, 60_000)).toBe(true);
});

test('each pad that robots guard has one alarm, which survives a change of leader', () => {
  const pads = ['p1', 'p2'].map(
    (id) => ({ kind: 'pads', id, zone: 'east', guard: 'robots' }) as const,
  );
  const stage = new Stage({ expected: [...THREE_AND_A_PAD.slice(0, 3), ...pads] }).online(
    'r1',
    'r2',
  );
  const report = left({ p1: 'r4', p2: 'r5' });
  const { alarms } = stage.state('r3', { ...LED, ...report }).at(1).view;
  expect(alarms).toMatchObject([{ pad: 'p1' }, { pad: 'p2' }]);
  stage
    .state('r3', { leader: null })
    .at(6)
    .state('r2', { leader: 'r2', epoch: 2, ...report });
  expect(stage.at(9).view.alarms).toEqual(alarms);
  expect(stage.view.robots.r2!.alarm).toBeNull();
});

test("a robot that starts on hold on a pad explains the pad's own alarm", () => {
  const stage = running()
    .state('r1', { alarm: 'held', alarms: [{ code: 'held-on-pad', pad: 'p1' }] })
    .state('p1', { alarm: 'blocked', alarms: [{ code: 'pad-blocked' }] });
  expect(roots(stage.at(1))).toMatchObject([
    { code: 'held-on-pad', severity: 'critical', member: 'r1', pad: 'p1' },
  ]);
});

test("a robot that may be on a pad explains the pad's alarm, and offers no hold", () => {
  const stage = running()
    .state('r1', { held: false, alarm: 'unsure', alarms: [{ code: 'may-be-on-pad' }] })
    .state('p1', { alarm: 'blocked', alarms: [{ code: 'pad-blocked' }] });
  expect(roots(stage.at(1))).toMatchObject([{ code: 'may-be-on-pad', member: 'r1' }]);
  const verbs = commandsTo(stage.view.robots.r1!, String).map(([verb]) => verb);
  expect(verbs).toEqual(['release', 'disable']);
});

test('a docked robot that restarts raises an alarm only if it does not return', () => {
  const lease = { pad: 'p1', fence: [1, 1] };
  const restarting = () =>
    docked()
      .event('r1', 'exit', { ...lease, reason: 'restart' })
      .event('r1', 'stop')
      .offline('r1')
      .at(30);
  const back = restarting();
  expect(back.alarmIds).toEqual([]);
  back
    .event('r1', 'boot')
    .event('r1', 'enter', { ...lease, resumed: true, until: 60_000 })
    .at(31);
  expect(back.view.pads.p1).toMatchObject({ occupant: { robot: 'r1' }, entries: 1 });
  expect(roots(restarting().at(65))).toMatchObject([
    { member: 'r1', pad: 'p1', severity: 'critical' },
  ]);
});

test('the alarm is raised even if the pad knows the robot only by its number', () => {
  const stage = running()
    .state('p1', MEMBER_STATE.read(left({ p1: '#4' }))!)
    .at(1);
  expect(stage.view.alarms).toMatchObject([
    { code: CODE, text: expect.stringMatching(/^A robot/) },
  ]);
});
