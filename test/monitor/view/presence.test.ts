/** Unknown is not offline, and old is not online. */
import { expect, test } from 'vitest';
import { LED, START_MS, Stage } from './stage.ts';

const DAY_MS = 86_400_000;

function retained(stage: Stage, id: string, t: number, more = {}): Stage {
  const kind = id.startsWith('p') ? 'pads' : 'robots';
  stage.feed({ what: 'availability', kind, id, online: true, retained: true });
  return stage.state(id, { ...LED, t, ...more }, true);
}

/** All but r1 are running. */
function others(): Stage {
  const stage = new Stage({ stateWithinMs: 35_000 }).online('r2', 'r3', 'p1');
  for (const id of ['r2', 'r3', 'p1']) stage.state(id, LED);
  return stage;
}

test.each([-DAY_MS, -START_MS, DAY_MS])('distrusts a retained state %d ms from now', (byMs) => {
  const dead = retained(others(), 'r1', START_MS + byMs, { fault: 'an old fault' }).at(34);
  expect(dead.view.robots.r1).toMatchObject({ online: null, unknown: 'no-data' });
  expect([dead.alarmIds, dead.view.zones.east?.online]).toEqual([['robot-unheard:p1'], 3]);
  expect(dead.at(36).alarmIds).toEqual(['member-silent:r1']);

  const wrongClock = retained(others(), 'r1', START_MS + byMs).at(30);
  wrongClock.state('r1', { ...LED, t: START_MS + byMs + 30_000 }).at(70);
  expect(wrongClock.alarmIds).toEqual([]);
  expect(wrongClock.view.robots.r1).toMatchObject({ online: true, stale: false });
  expect(wrongClock.view.robots.r1).not.toHaveProperty('unknown');
});

test('a recent retained state is trusted, also from a clock that is known to be wrong', () => {
  expect(retained(others(), 'r1', START_MS - 29_000).at(1).view.robots.r1?.online).toBe(true);
  const stage = others().state('r1', { ...LED, t: START_MS - DAY_MS });
  stage.fold.setBroker(false, null, START_MS + 1000);
  stage.fold.setBroker(true, null, START_MS + 2000);
  expect(retained(stage.at(2), 'r1', START_MS - DAY_MS).view.robots.r1?.online).toBe(true);
});

test('a robot that died on the pad together with the broker may still be there', () => {
  const pads = [{ pad: 'p1', fence: [2, 3], holder: 'r1', occupied: true }];
  const stage = retained(others(), 'r1', START_MS - DAY_MS, { phase: 'charging', pads }).at(36);
  expect(stage.view.alarms).toMatchObject([{ member: 'r1', pad: 'p1', severity: 'critical' }]);
  stage.feed({ what: 'looked', id: 'r1', atMs: stage.view.atMs, stateT: START_MS - DAY_MS });
  expect([stage.at(37).alarmIds, stage.view.robots.r1?.looked]).toEqual([[], true]);
});

test('a whole swarm of old states is one alarm', () => {
  const stage = new Stage({ stateWithinMs: 35_000 });
  for (const id of ['r1', 'r2', 'r3', 'p1']) retained(stage, id, START_MS - DAY_MS);
  expect(stage.at(40).alarmIds).toEqual(['all-silent:east']);
});

test('a reconnect to the broker does not clear the alarm of a member that is still down', () => {
  const stage = retained(others(), 'r1', START_MS - DAY_MS).at(40);
  stage.fold.setBroker(false, null, stage.view.atMs);
  stage.fold.setBroker(true, null, stage.view.atMs + 100);
  retained(stage.at(41), 'r1', START_MS - DAY_MS);
  expect(stage.at(45).alarmIds).toEqual(['member-silent:r1']);
});

test('a live message shows that a member of unknown availability is online', () => {
  const stage = new Stage().at(1).state('r1', LED).event('r2', 'body', { phase: 'working' });
  stage.state('r3', LED, true);
  const { r1, r2, r3 } = stage.view.robots;
  expect([r1?.online, r1?.onlineSinceMs, r2?.online, r3?.online]).toEqual([true, null, true, null]);
});

test('a gateway that loses power raises one alarm, even if its last will arrives late', () => {
  const stage = new Stage().online('r1', 'r2', 'r3', 'p1').state('p1', LED);
  for (const id of ['r1', 'r2', 'r3']) stage.state(id, { ...LED, via: 'p1' });
  stage.at(20).offline('r1').at(24).offline('r2');
  expect(stage.at(29).alarmIds).toEqual([]);
  expect(stage.offline('p1').offline('r3').at(200).alarmIds).toEqual(['member-silent:p1']);
});
