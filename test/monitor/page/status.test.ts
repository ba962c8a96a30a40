/** What the page states about members, and its tab title, in every state. */
import { expect, test } from 'vitest';
import { CONNECTING, NO_BROKER } from '../../../monitor/page/live.ts';
import { vacancyLabel } from '../../../monitor/page/swarm/status.ts';
import { tabTitle } from '../../../monitor/page/tab-title.ts';
import { statusOf } from '../../../monitor/view/members.ts';
import type { AlarmView, PadView, RobotView } from '../../../monitor/view/view.ts';
import { pad, robot, alarm as someAlarm, view } from '../../support/fake-swarm.ts';

test.each<[Partial<RobotView>, string | null]>([
  [{}, 'charging'],
  [{ online: null, heardAtMs: 1 }, 'charging'],
  [{ standby: true, charging: false }, 'standby'],
  [{ charging: false }, 'docked'],
  [{ phase: 'waiting', working: true }, 'working'],
  [{ online: false }, 'offline'],
  [{ online: false, unknown: 'gateway' }, null],
  [{ online: null, heardAtMs: null }, null],
  [{ stale: true }, null],
])('a robot that last reported charging, with %j, is %s', (change, status) => {
  expect(statusOf(robot('r1', { phase: 'charging', ...change }))).toBe(status);
});

const blocked = { pad: 'p1', reason: 'pad-unreachable', position: 1, secondsLeft: null };
const bare = { guard: 'robots', online: null, heardAtMs: null } as const;

test.each<[Partial<PadView>, Partial<RobotView>, boolean]>([
  [{}, {}, true],
  [bare, {}, true],
  [{}, { waiting: { ...blocked, pad: 'p2' } }, true],
  [bare, { online: false }, false],
  [{}, { waiting: blocked }, false],
  [{ online: false }, {}, false],
  [{ online: null, heardAtMs: null }, {}, false],
  [{ stale: true }, {}, false],
  [{ contact: true }, {}, false],
  [{ waking: true }, {}, false],
  [{ fault: 'relay stuck' }, {}, false],
  [{ service: 'held' }, {}, false],
])('an empty pad with %j and a robot with %j is free: %s', (ofPad, ofRobot, isFree) => {
  expect(vacancyLabel(pad('p1', ofPad), [robot('r1', ofRobot)]) === 'Free').toBe(isFree);
});

test('the tab title counts causes, and never shows alarms that may be out of date', () => {
  const alarm = (id: string, change: Partial<AlarmView> = {}) =>
    someAlarm(id, { severity: 'critical', text: `${id} is offline`, ...change });
  const titleOf = (alarms: AlarmView[], why: string | null = null, omittedAlarms = 0) =>
    tabTitle(
      { ...view(), swarm: 's', alarms, omittedAlarms },
      { up: !why, sinceMs: 0, why },
      'Charts',
    );
  const alarms = [alarm('p1'), alarm('r1', { causedBy: 'p1' }), alarm('r2')];
  expect([
    tabTitle(null, { up: false, sinceMs: 0, why: CONNECTING }, 'Charts'),
    tabTitle(null, { up: false, sinceMs: 0, why: 'no response' }, 'Charts'),
    titleOf([]),
    titleOf(alarms),
    titleOf(alarms, null, 5),
    titleOf([alarm('p1')], null, 5),
    titleOf(alarms, NO_BROKER),
    titleOf(alarms, 'no response'),
  ]).toMatchInlineSnapshot(`
    [
      "Roost",
      "(!) Monitor unreachable · Roost",
      "Charts · s · Roost",
      "(2) p1 is offline · s · Roost",
      "(2) p1 is offline · s · Roost",
      "(1+) p1 is offline · s · Roost",
      "(!) Broker unreachable · s · Roost",
      "(!) Monitor unreachable · s · Roost",
    ]
  `);
});
