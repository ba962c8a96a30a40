/** A monitor that has just connected knows its members only from their retained states. */
import { expect, test } from 'vitest';
import { PlannedStops } from '../../../monitor/notify/planned-stops.ts';
import { isOver } from '../../../monitor/view/alarm-end.ts';
import type { AlarmView } from '../../../monitor/view/view.ts';
import type { SentState } from '../../support/states.ts';
import { kindOf, START_MS, Stage } from './stage.ts';

const STALE = { stale: true, heardAtMs: null };

function connect(silentAfterMs = 105_000): Stage {
  return new Stage({ stateWithinMs: 35_000, silentAfterMs });
}

function availability(stage: Stage, id: string, online: boolean): Stage {
  return stage.feed({ what: 'availability', kind: kindOf(id), id, online, retained: true });
}

/** The broker has kept `online` for r1, and a state that was written `ageMs` before the start. */
function retained(ageMs: number, more: SentState = {}, stage = connect()): Stage {
  return availability(stage, 'r1', true).state('r1', { t: START_MS - ageMs, ...more }, true);
}

test('a recent state is current, whether it arrives before or after the availability', () => {
  const stage = retained(29_000).state('p1', { t: START_MS - 2000 }, true);
  expect(stage.view.pads.p1).toMatchObject(STALE);
  const { robots, pads } = availability(stage, 'p1', true).view;
  expect(robots.r1).toMatchObject({ stale: false, heardAtMs: START_MS - 29_000 });
  expect(pads.p1).toMatchObject({ stale: false, heardAtMs: START_MS - 2000 });
  expect(stage.fold.awaitedMembers()).toEqual([]);
});

test('a recent state of an offline member is stale, also when the member returns', () => {
  const stage = availability(connect(), 'r1', false).state('r1', { t: START_MS - 1000 }, true);
  expect(stage.view.robots.r1).toMatchObject({ ...STALE, online: false });
  expect(stage.fold.awaitedMembers()).toEqual([]);
  expect(stage.at(1).online('r1').view.robots.r1).toMatchObject({ ...STALE, online: true });
});

test('a frozen member becomes stale when its next state is due, and raises its alarm', () => {
  const stage = retained(20_000);
  expect(stage.at(14).view.robots.r1?.stale).toBe(false);
  stage.fold.changes();
  expect(stage.at(16).fold.changes()?.robots?.r1).toMatchObject(STALE);
  stage.at(100).online('r2', 'r3', 'p1');
  expect(stage.at(106).alarmIds).toContain('member-silent:r1');
});

test.each([60_000, -60_000, 86_400_000, -86_400_000])(
  'a state that seems %d ms old is stale until the next one arrives',
  (ageMs) => {
    const stage = retained(ageMs).at(1);
    expect(stage.view.robots.r1).toMatchObject(STALE);
    expect(stage.fold.awaitedMembers()).toEqual(['r1']);
    stage.at(10).state('r1', { t: START_MS - ageMs + 10_000 });
    expect(stage.view.robots.r1).toMatchObject({ stale: false, heardAtMs: START_MS + 10_000 });
    expect(stage.fold.awaitedMembers()).toEqual([]);
  },
);

test('a state without a time is stale, and is not waited for', () => {
  const stage = availability(connect(), 'r1', true);
  stage.feed({ what: 'state', kind: 'robots', id: 'r1', state: {}, retained: true });
  expect(stage.view.robots.r1).toMatchObject(STALE);
  expect(stage.fold.awaitedMembers()).toEqual([]);
});

test('an acknowledged member is not waited for', () => {
  const stage = retained(86_400_000).at(40);
  stage.feed({ what: 'looked', id: 'r1', atMs: START_MS });
  expect(stage.fold.awaitedMembers()).toEqual([]);
});

test('on a slow radio, only a state from behind the gateway is current for longer', () => {
  const isStale = (more: SentState) =>
    retained(100_000, more, connect(420_000)).at(1).view.robots.r1?.stale;
  expect([isStale({ via: 'p1' }), isStale({})]).toEqual([false, true]);
});

test('a state from a clock that is ahead is current, but does not prove that the member runs', () => {
  const { view } = retained(-20_000).at(1);
  expect(view.robots.r1?.stale).toBe(false);
  const alarm = { kind: 'member-silent', zone: 'east', member: 'r1', pad: null } as AlarmView;
  expect(isOver(alarm, view, 0, 60_000)).toBe(false);
  const stops = new PlannedStops([['r1', null]], START_MS);
  stops.update(view, view.atMs);
  expect(stops.explains(alarm)).toBe(true);
});

test('after a reconnect, the age of a state allows for the known error of the clock', () => {
  const stage = connect()
    .online('r1')
    .state('r1', { t: START_MS - 86_400_000 });
  stage.fold.setBroker(false, null, START_MS + 1000);
  stage.at(50).fold.setBroker(true, null, START_MS + 50_000);
  retained(86_400_000 - 30_000, {}, stage);
  expect(stage.view.robots.r1).toMatchObject({ stale: false, heardAtMs: START_MS + 30_000 });
});
