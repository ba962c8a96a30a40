/** Display names in the view, in alarms, in notifications and in the terminal. */

import { expect, test } from 'vitest';
import { MEMBER_STATE } from '../../../monitor/ingest/state.ts';
import { createNotification } from '../../../monitor/notify/notification.ts';
import { truncate } from '../../../monitor/top/fit.ts';
import { screen } from '../../../monitor/top/screen.ts';
import { INITIAL_STATE } from '../../../monitor/top/state.ts';
import { groupAlarms } from '../../../monitor/view/alarm-groups.ts';
import { withNames } from '../../../monitor/view/members.ts';
import { Stage } from './stage.ts';

const NAMES = new Map(
  Object.entries({ r1: 'Rosie', r2: '小明', r3: '$& r1', p1: 'Hall', dock: 'Yard' }),
);
const named = () => new Stage({ names: [...NAMES] }).online('r1', 'r2', 'r3', 'p1');

test.each([
  ['r1, r10 and east-r1 wait for p1.', 'Rosie, r10 and east-r1 wait for Hall.'],
  ['r3: stuck', '$& r1: stuck'],
  [
    'Run "roost resume r1" or roost member add r1 for r1',
    'Run "roost resume r1" or roost member add r1 for Rosie',
  ],
  ['/dev/r1, r1.local and pi@r1', '/dev/r1, r1.local and pi@r1'],
  ['dock is offline, so r1 cannot dock', 'dock (Yard) is offline, so Rosie cannot dock'],
])('withNames turns %j into %j', (text, expected) => {
  expect(withNames(text, (id) => NAMES.get(id) ?? id, ['dock'])).toBe(expected);
});

test('a rename rewords a raised alarm without raising another', () => {
  const stage = named().state('r1', { fault: 'stuck' }).at(1);
  const [before] = stage.view.alarms;
  expect(before).toMatchObject({ member: 'r1', text: 'Rosie has a fault: stuck' });
  stage.fold.changes();
  stage.state('r1', { fault: 'stuck', name: 'Max' }).at(2);
  expect(stage.fold.changes()).toMatchObject({
    robots: { r1: { name: 'Max' } },
    alarms: [{ id: before!.id, sinceMs: before!.sinceMs, text: 'Max has a fault: stuck' }],
  });
  expect(stage.state('r1', {}).view.robots.r1).not.toHaveProperty('name');
});

test('a published name that is ambiguous is shown with the ID', () => {
  const stage = named().state('r2', { name: 'rosie' }).state('r3', { name: 'p1' });
  const names = () => Object.values(stage.view.robots).map(({ name }) => name);
  expect(names()).toEqual(['Rosie (r1)', 'rosie (r2)', 'p1 (r3)']);
  stage.state('r1', { name: 'Max' });
  expect(names()).toEqual(['Max', 'rosie', 'p1 (r3)']);
});

test.each(['\u001b[2J', 'x'.repeat(41), 7, {}])(
  'a state with the name %j is read without it',
  (name) => {
    expect(MEMBER_STATE.read({ name, battery: 5 })).toEqual({ name: null, battery: 5 });
  },
);

test('a notification has the name in its text, and the ID in its command', () => {
  const { alarms } = named().state('r1', { name: '@all\u200d' }).offline('r1').at(3).view;
  const { text } = createNotification({
    id: '1',
    event: 'raised',
    swarm: 'lab',
    atMs: 0,
    groups: groupAlarms(alarms),
  });
  expect(text).toContain('lab: ＠all is offline');
  expect(text).toContain('"roost acknowledge r1"');
});

test('top aligns wide names, and finds a robot by its name', () => {
  const { view } = named().state('r2', { phase: 'charging' }).enter('r2', 'p1', [1, 1]);
  const frame = { width: 50, height: 5, note: null };
  expect(
    screen(view, { ...INITIAL_STATE, search: '明' }, frame, (_, text) => text).lines.slice(1, 4),
  ).toMatchInlineSnapshot(`
    [
      " Hall   小明 for 0 s       ",
      " ROBOT STATUS     BATTERY          PAD         WA…",
      " 小明  Charging   ··········   ? % on Hall       …",
    ]
  `);
  expect([truncate('小明小明', 6), truncate('🤖🤖🤖', 4)]).toEqual(['小明…', '🤖…']);
});
