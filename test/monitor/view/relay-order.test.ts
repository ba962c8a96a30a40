/** Behind a gateway, the newest fact counts, in whatever order the messages arrive. */

import { expect, test } from 'vitest';
import { Stage } from './stage.ts';

const via = 'p1';
const ON_PAD = [{ pad: 'p1', fence: [1, 4], holder: 'r1', queue: [], occupied: true }];

function stageWith(state: Record<string, unknown>): Stage {
  return new Stage()
    .online('r1', 'r2', 'p1')
    .at(10)
    .state('r1', { via, boot: 1, ...state });
}

test('a repeated state does not undo a newer event', () => {
  const state = { phase: 'working', leader: 'r3', epoch: 1, mono: 10_000 };
  const stage = stageWith(state).at(20);
  stage
    .event('r1', 'body', { via, phase: 'approaching' })
    .event('r1', 'leader', { via, leader: 'r2', epoch: 2 });
  stage.at(40).state('r1', { via, boot: 1, ...state });
  expect(stage.view.robots.r1).toMatchObject({ phase: 'approaching', leader: 'r2' });
});

test.each([
  ['body', { phase: 'charging' }],
  ['leader', { leader: 'r1', epoch: 1 }],
  ['boot', {}],
  ['request', { pad: 'p1' }],
  ['enter', { pad: 'p1', fence: [1, 4], until: 50_000 }],
  ['renew', { pad: 'p1', fence: [1, 4], until: 50_000 }],
] as const)('a late %s event does not replace a newer state', (event, fields) => {
  const stage = stageWith({ phase: 'working', place: 'away', leader: 'r2', epoch: 2 }).at(30);
  stage.event('r1', event, { via, mono: 5000, ...fields }).at(31);
  expect(stage.view.robots.r1).toMatchObject({ phase: 'working', leader: 'r2' });
  expect(stage.view.pads.p1).toMatchObject({ occupant: null, queue: [] });
  expect(stage.view.pads.p1!.entries).toBe(event === 'enter' ? 1 : 0);
});

test('a late exit does not end the next stay', () => {
  const stage = stageWith({ phase: 'charging', place: 'docked', pads: ON_PAD }).at(30);
  stage.event('r1', 'exit', { via, mono: 5000, pad: 'p1', fence: [1, 2], reason: 'done' }).at(31);
  expect(stage.view.pads.p1!.occupant).toMatchObject({ robot: 'r1' });
});

test('a late alarm is still shown', () => {
  const stage = stageWith({ phase: 'working' }).at(30);
  stage.event('r1', 'alarm', { via, mono: 5000, code: 'other-alarm', reason: 'the bin is full' });
  expect(stage.at(40).view.alarms.map(({ text }) => text)).toContain('r1: the bin is full');
});

test('states count again after the clock of the gateway has restarted', () => {
  const stage = stageWith({ phase: 'working' })
    .at(20)
    .event('r1', 'body', { via, phase: 'waiting' });
  stage.at(60).state('r1', { via, boot: 1, phase: 'charging', mono: 2000 });
  expect(stage.view.robots.r1!.phase).toBe('charging');
});

test.each([
  ['repeated', 10_000, false],
  ['new', 40_000, true],
])('a former leader whose %s state claims to lead raises an alarm: %s, %s', (_, mono, isRaised) => {
  const claim = { via, boot: 1, phase: 'working', leader: 'r1', epoch: 1 };
  const stage = stageWith(claim).at(20);
  stage.state('r2', { via, phase: 'working', leader: 'r2', epoch: 2 });
  stage
    .at(40)
    .state('r1', { ...claim, mono })
    .at(50)
    .state('r1', { ...claim, mono: isRaised ? mono + 10_000 : mono })
    .at(80);
  expect(stage.view.alarms.some(({ code }) => code === 'stale-leader')).toBe(isRaised);
});

test.each(['event', 'state'])("a short reign's late %s raises no alarm", (what) => {
  const claim = { via, boot: 1, phase: 'working', leader: 'r1', epoch: 3 };
  const stage = stageWith(claim).at(11);
  stage.state('r2', { via, phase: 'working', leader: 'r1', epoch: 1, mono: 1000 }).at(20);
  const reign = { via, leader: 'r2', epoch: 2, mono: 5000 };
  if (what === 'event') stage.event('r2', 'leader', reign);
  else stage.state('r2', { ...reign, phase: 'working' });
  stage.at(30).state('r1', claim).at(40).state('r1', claim).at(70);
  expect(stage.view.alarms.map(({ code }) => code)).not.toContain('stale-leader');
});
