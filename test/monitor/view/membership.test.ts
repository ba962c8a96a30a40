/** Removed robots and retired pads raise no alarm, and count for nothing. */

import { describe, expect, test } from 'vitest';
import { screen } from '../../../monitor/top/screen.ts';
import { INITIAL_STATE } from '../../../monitor/top/state.ts';
import { isOver } from '../../../monitor/view/alarm-end.ts';
import { memberOf } from '../../../monitor/view/members.ts';
import type { SentState } from '../../support/states.ts';
import { kindOf, Stage, THREE_AND_A_PAD } from './stage.ts';

const ALL = [...THREE_AND_A_PAD, { kind: 'pads', id: 'p2', zone: 'east' } as const];
const LED = { zone: 'east', leader: 'r2', epoch: 2 };
const WHOLE = { version: 1, robots: { r1: 1, r2: 2, r3: 3 } };
const REDUCED = { version: 3, robots: { r1: 1, r2: 2 }, removed: ['r3'], retired: ['p2'] };

const running = () =>
  new Stage({ expected: ALL }).online(...ALL.map(({ id }) => id)).state('r2', LED);

describe.each(['r3', 'p2'])('after %s was removed', (id) => {
  test('its alarms clear, and return when it is added again', () => {
    const stage = running().state(id, { fault: 'broken' }).at(1).offline(id).at(3);
    const { alarms } = stage.view;
    const { view } = stage.state('r2', { ...LED, roster: REDUCED }).at(6);
    expect(view.alarms).toEqual([]);
    expect(alarms.map((alarm) => isOver(alarm, view, Infinity, 0))).toEqual([true, true]);
    stage.state('r2', { ...LED, roster: { ...WHOLE, version: 5 } }).at(9);
    expect(stage.alarmIds).toEqual([`member-silent:${id}`]);
  });

  test.each([
    { isDeleted: true, online: false, isFirst: true },
    { isDeleted: true, online: false, isFirst: false },
    { isDeleted: true, online: true, isFirst: true },
    { isDeleted: false, online: false, isFirst: false },
  ])(
    'its retained messages raise no alarm without its line: %j',
    ({ isDeleted, online, isFirst }) => {
      const expected = ALL.filter((one) => one.id !== id);
      const stage = new Stage({ expected, deleted: isDeleted ? [id] : [], isSnapshot: true });
      const states: [string, SentState][] = [
        [id, { zone: 'east', leader: 'r3', epoch: 1, roster: WHOLE, fault: 'broken', t: 0 }],
        ['r1', { ...LED, roster: REDUCED, pads: [{ pad: 'p2' }] }],
      ];
      stage.feed({ what: 'availability', kind: kindOf(id), id, online, retained: true });
      for (const [from, state] of isFirst ? states : states.toReversed())
        stage.state(from, state, true);
      for (const seconds of [1, 60, 120]) {
        expect(stage.online('r1', 'r2', 'p1').at(seconds).alarmIds).toEqual([]);
        expect(stage.fold.awaitedMembers()).not.toContain(id);
      }
      expect(memberOf(stage.view, id) === undefined).toBe(isDeleted);
    },
  );
});

test('a retired pad that still runs is no alternative to a failed one', () => {
  const { view } = running()
    .state('r2', { ...LED, roster: REDUCED })
    .offline('p1')
    .at(3);
  expect(view.alarms[0]!.effects).toEqual([expect.stringContaining('p1 is the only pad')]);
  const { lines } = screen(
    view,
    INITIAL_STATE,
    { width: 80, height: 24, note: null },
    (_, text) => text,
  );
  expect(lines.join('\n')).toMatch(/2 robots, 1 pad, 1 offline.* p2 +Retired/s);
});

test('a robot whose line was deleted is missed until it is removed', () => {
  const stage = new Stage({ expected: [], deleted: ['r3'] }).state('r2', LED).state('r3', LED);
  expect(stage.offline('r3').at(3).alarmIds).toEqual(['member-silent:r3']);
});

test("an earlier swarm's retained roster retires no pad", () => {
  const stage = running().offline('r1').state('r1', { roster: REDUCED }, true).at(1);
  expect(stage.view.pads.p2).not.toHaveProperty('retired');
});

test('a running robot that was never added has a critical alarm', () => {
  const state = { zone: 'east', member: false, alarm: 'new', alarms: [{ code: 'not-a-member' }] };
  expect(running().state('r4', state).at(1).view.alarms).toMatchObject([
    { code: 'not-a-member', severity: 'critical' },
  ]);
});
