/** Members with several links: their status, and the alarms about them. */

import { expect, test } from 'vitest';
import { MEMBER_STATE } from '../../../monitor/ingest/state.ts';
import { Stage } from './stage.ts';

const LOST = 'redundancy lost: udp is down';
const IDS = ['r1', 'r2', 'r3', 'p1'];
const CALM = { zone: 'east', leader: 'r3', epoch: 2 };

const alarmsOf = ({ view }: Stage) =>
  view.alarms.map(({ severity, text }) => `${severity} ${text}`);

test('the view has the links of a member that reports some', () => {
  const links = [{ name: 'udp', transport: 'udp', up: false, reason: 'it is silent' }];
  const stage = new Stage()
    .state('r1', MEMBER_STATE.read({ links })!)
    .state('r2', MEMBER_STATE.read({})!);
  expect(stage.view.robots.r1!.links).toEqual(links);
  expect(stage.view.robots.r2).not.toHaveProperty('links');
  expect(stage.state('r1', {}).view.robots.r1).not.toHaveProperty('links');
  expect(MEMBER_STATE.read({ links: [{ name: 'udp' }] })).toBeUndefined();
});

test('members that lost the same link share one alarm, which hides no other', () => {
  const stage = new Stage().online(...IDS);
  for (const id of IDS) stage.state(id, { ...CALM, alarm: LOST, alarmCode: 'link-down' });
  stage.event('r1', 'alarm', { reason: 'cannot dock' });
  expect(alarmsOf(stage.at(1)).sort()).toEqual([
    `warning p1, r1, r2 and r3: ${LOST}`,
    'warning r1: cannot dock',
  ]);
  for (const id of IDS) stage.state(id, CALM);
  stage.state('r2', {
    ...CALM,
    alarm: 'redundancy lost: all links are down',
    alarmCode: 'all-links-down',
  });
  expect(alarmsOf(stage.at(70))).toEqual(['critical r2: redundancy lost: all links are down']);
  expect(stage.view.alarms[0]).toMatchObject({
    member: 'r2',
    kind: 'member-alarm',
    code: 'all-links-down',
  });
  expect(stage.view.alarms[0]!.mend).not.toContain('continues');
});

test.each(['link-down', 'all-links-down'] as const)(
  'after a member was offline, its %s is reported only if it lasts',
  (alarmCode) => {
    const stage = new Stage().online(...IDS);
    for (const id of IDS) stage.state(id, CALM);
    stage.at(20).offline('r1').at(25).online('r1');
    stage.state('r1', { ...CALM, alarm: LOST, alarmCode });
    const codesAt = (seconds: number) => stage.at(seconds).view.alarms.map(({ code }) => code);
    for (const seconds of [26, 45]) expect(codesAt(seconds)).not.toContain(alarmCode);
    expect(codesAt(57)).toContain(alarmCode);
  },
);

test('a pad without telemetry may still be serving robots over another link', () => {
  const stage = new Stage({ outlastTelemetry: new Set(['east']) }).online(...IDS);
  for (const id of IDS) stage.state(id, CALM);
  expect(alarmsOf(stage.at(20).offline('p1').at(22))).toEqual(['critical Pad p1 is offline']);
  expect(stage.view.alarms[0]!.effects).toContainEqual(expect.stringContaining('still serves'));
});
