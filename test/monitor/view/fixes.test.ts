/** The buttons of alarms, and the warnings about commands that a member cannot obey. */

import { describe, expect, test } from 'vitest';
import { answersTo } from '../../../monitor/page/swarm/command-options.ts';
import { actionsOf, whyOutdated } from '../../../monitor/view/alarm-actions.ts';
import { alarmKey } from '../../../monitor/view/alarm-groups.ts';
import type { CommandRequest } from '../../../monitor/view/wire.ts';
import { fixText } from '../../../src/protocol/fix.ts';
import type { SentState } from '../../support/states.ts';
import { openMonitor } from '../page/text-page.ts';
import { Stage, THREE_AND_A_PAD } from './stage.ts';

const LED = { leader: 'r3', epoch: 2 };
const WORKING = { ...LED, phase: 'working', place: 'away', battery: 60 };
const HELD_PAD = { pads: [{ pad: 'p1', service: 'held', lease: null }] };
const FAULT = { phase: 'fault', fault: 'run "roost release r2"' };
const alarm = (alarmCode: string): SentState => ({ alarm: 'TEXT', alarmCode, alarmPad: 'p1' });
const CABLE = { ...alarm('charging-off-dock'), phase: 'parked', charging: true };
const leftOnPad = (robot: string): SentState => ({
  ...LED,
  alarm: 'TEXT',
  alarms: [{ code: 'robot-left-on-pad', pad: 'p1', robot }],
});

const DISABLED = { held: true, disabled: true, parkedBy: 'operator' };

function stageWith(r1: SentState, p1: SentState = {}): Stage {
  const stage = new Stage()
    .online('r1', 'r2', 'r3', 'p1')
    .state('r2', WORKING)
    .state('r3', WORKING);
  return stage
    .state('r1', { ...WORKING, ...r1 })
    .state('p1', { ...LED, ...p1 })
    .at(65);
}

test.each<[string, string, SentState, SentState?]>([
  ['other-fault', 'resume r1', FAULT],
  ['contacts-failed', 'charge r1', alarm('contacts-failed')],
  ['dock-crashed', 'charge r1', alarm('dock-crashed')],
  ['charging-off-dock', 'release r1', CABLE],
  ['may-be-on-pad', 'release p1,release r1', alarm('may-be-on-pad')],
  ['held-on-pad', 'release p1,resume r1', { ...alarm('held-on-pad'), held: true, place: 'docked' }],
  [
    'held-on-pad',
    'release p1,enable r1',
    { ...alarm('held-on-pad'), ...DISABLED, place: 'docked' },
  ],
  ['battery-critical', 'enable r1', { battery: 5, ...DISABLED }],
  ['battery-critical', 'resume r1', { battery: 5, held: true }],
  ['pad-out-of-service', 'resume p1', { battery: 5 }, HELD_PAD],
  ['pad-blocked', 'charge p1', {}, { ...alarm('pad-blocked'), contact: true }],
  ['robot-left-on-pad', 'release p1', {}, leftOnPad('r1')],
  ['state-lost', '', alarm('state-lost')],
])('the alarm %s has the buttons "%s"', (code, expected, robot, pad) => {
  const { view } = stageWith(robot, pad);
  const requests = answersTo(view.alarms, view).map(([, { request }]) => request as CommandRequest);
  expect(view.alarms[0]).toMatchObject({ code, mend: fixText(view.alarms[0]!.fix!) });
  expect(requests.map(({ verb, member }) => `${verb} ${member}`).join()).toBe(expected);
  for (const request of requests) expect(whyOutdated(request, view)).toBeNull();
});

test.each<[string, (stage: Stage) => Stage]>([
  [
    'the robot has a new turn',
    (stage) => stage.enter('r1', 'p1', [2, 5]).state('r1', { ...WORKING, phase: 'approaching' }),
  ],
  ['another robot was left there', (stage) => stage.state('p1', leftOnPad('r2')).at(66)],
  [
    'the alarm was raised again',
    (stage) => stage.state('p1', LED).at(70).offline('r1').state('p1', leftOnPad('r1')).at(73),
  ],
])('an old card cannot release a pad after %s', (_, change) => {
  const stage = stageWith({}, leftOnPad('r1'));
  const request = { ...actionsOf(stage.view.alarms[0]!, stage.view)[0]!, reason: null };
  expect(whyOutdated(request, change(stage).view)).not.toBeNull();
});

describe('a warning names the fix', () => {
  const caveat = ({ fold }: Stage, verb: CommandRequest['verb'], member = 'r1'): string =>
    fixText(fold.caveatOf({ verb, member }) ?? '');

  test.each<[string, RegExp, () => Stage]>([
    ['is healthy', /^$/, () => stageWith({})],
    ['is parked', /^$/, () => stageWith({ parkedBy: 'operator' })],
    ['has a fault', /fault remains/, () => stageWith(FAULT)],
    ['is plugged in', /Unplug r1/, () => stageWith(CABLE)],
    ['may be on a pad', /roost release r1/, () => stageWith(alarm('may-be-on-pad'))],
    ['cannot navigate', /Start Nav2/, () => stageWith(alarm('navigation-unavailable'))],
    ['has no level', /Check the sensor/, () => stageWith(alarm('gauge-silent'))],
    ['has no link', /roost doctor/, () => stageWith(alarm('all-links-down'))],
    ['has only a held pad', /roost resume p1/, () => stageWith({}, HELD_PAD)],
    ['has only a blocked pad', /roost release p1/, () => stageWith({}, leftOnPad('r2'))],
    ['has only a faulty pad', /p1 has a fault/, () => stageWith({}, { fault: 'TEXT' })],
    ['has only an offline pad', /Check the power/, () => stageWith({}).offline('p1')],
  ])('after charge, park and resume, if needed, for a robot that %s', (_, expected, open) => {
    const stage = open();
    for (const verb of ['charge', 'park', 'resume'] as const)
      expect(caveat(stage, verb)).toMatch(expected);
    expect(caveat(stage, 'hold')).toBe('');
  });

  test('after the other commands', () => {
    expect(caveat(stageWith(CABLE), 'release')).toContain('not on a pad');
    expect(caveat(stageWith({}).offline('r2').offline('r3'), 'lead')).toContain('Switch on');
    expect(caveat(stageWith({}, { fault: 'TEXT' }), 'resume', 'p1')).toContain('has a fault');
    expect(caveat(stageWith({}, HELD_PAD), 'resume', 'p1')).toBe('');
    expect(caveat(stageWith({ ...FAULT, place: 'docked' }), 'hold', 'p1')).toContain(
      'cannot leave',
    );
    const disabled = stageWith({ ...alarm('held-on-pad'), ...DISABLED, place: 'docked' });
    expect(caveat(disabled, 'release', 'p1')).toContain('--moved r1');
  });
});

test('a missing majority is shown only once a robot has no pad with a controller', () => {
  const p2 = { kind: 'pads', id: 'p2', zone: 'east', guard: 'robots' } as const;
  const stage = new Stage({ expected: [...THREE_AND_A_PAD, p2] }).online('r1', 'p1');
  stage
    .state('r1', { ...WORKING, leader: null })
    .state('p1', {})
    .offline('r2')
    .offline('r3');
  stage.event('r1', 'alarm', { code: 'no-majority', reason: 'TEXT' });
  const codes = (seconds: number): string[] =>
    stage.at(seconds).view.alarms.map(({ code }) => code);
  expect(codes(45)).toEqual(['member-offline', 'member-offline']);
  stage.state('p1', HELD_PAD);
  expect(codes(65)).toContain('no-majority');
});

test('a link puts its card first, and a confirmation closes when the alarm names another robot', async () => {
  const stage = stageWith(FAULT, leftOnPad('r2'));
  const page = await openMonitor(stage.view);
  await page.goTo('#token=TOKEN');
  await page.goTo(`#alarm/${alarmKey(stage.view.alarms[1]!)}`);
  expect(page.text('.alarm-text')).toContain(stage.view.alarms[1]!.text);
  await page.goTo('#alarm/member-alarm:p1:robot-left-on-pad/1');
  expect(page.text('.alarm-ended')).toContain('raised again');
  await page.fire('.alarm-answers button', 'click');
  expect(page.text('.confirm')).toContain('Are r2 and everything else out of its way?');
  await page.show(stage.state('p1', leftOnPad('r3')).at(66).view);
  expect(page.text('.alarm-answers')).toBe('I have moved r3 off the pad');
});
