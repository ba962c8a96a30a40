/** A forked zone has one alarm, which explains those that follow from it. */
import { expect, test } from 'vitest';
import { isRemoved } from '../../../monitor/view/members.ts';
import type { SentState } from '../../support/states.ts';
import { FakeTarget, newNotifier } from '../notify/stage.ts';
import { Stage } from './stage.ts';

const FORK = 'member-alarm:east:members-disagree';
const IDS = ['r1', 'r2', 'r3'];
const EXPECTED = [
  ...IDS.map((id) => ({ kind: 'robots', id, zone: 'east' }) as const),
  { kind: 'pads', id: 'p1', zone: 'east', guard: 'robots' } as const,
];
const DISAGREES = { alarm: 'disagree', alarms: [{ code: 'members-disagree' }] };
const JOINED = {
  version: 2,
  robots: { r1: 1 },
  removed: ['r2', 'r3'],
  join: { epoch: 65_536, out: ['r2', 'r3'] },
};

/** Each robot has removed the others, and leads itself. */
function sideOf(id: string, version = 2): SentState {
  const removed = IDS.filter((other) => other !== id);
  const roster = { version, robots: { [id]: 1 }, removed };
  return { zone: 'east', leader: id, epoch: 1002, roster, history: id };
}

function joinedState(id: string): SentState {
  return {
    zone: 'east',
    leader: 'r1',
    epoch: 65_537,
    roster: JOINED,
    history: 'c',
    member: id === 'r1',
  };
}

function forked(more: SentState = DISAGREES): Stage {
  const stage = new Stage({ expected: EXPECTED }).online(...IDS);
  for (const id of IDS) stage.state(id, { ...sideOf(id), ...more });
  return stage.at(1);
}

const roots = ({ view }: Stage) => view.alarms.flatMap(({ id, causedBy }) => (causedBy ? [] : id));
const members = ({ view }: Stage) =>
  Object.values(view.robots).flatMap((robot) => (isRemoved(robot) ? [] : robot.id));

test('a fork that every robot reports is one alarm, and all sides are shown', () => {
  const stage = forked();
  expect(roots(stage)).toEqual([FORK]);
  expect(stage.view.alarms[0]).toMatchObject({
    code: 'members-disagree',
    severity: 'critical',
    effects: [expect.stringContaining('no robot can start a charge')],
  });
  expect(members(stage)).toEqual(IDS);
});

test('a fork explains two leaders and a critical battery, and no alarm advises a new swarm', () => {
  const waiting = { pad: 'p1', reason: 'pad-starting', position: 1 } as const;
  const stage = forked()
    .event('r1', 'alarm', { code: 'two-leaders', reason: 'two leaders in epoch 1002' })
    .state('r2', { ...sideOf('r2'), ...DISAGREES, phase: 'waiting', battery: 5, waiting })
    .at(2);
  const { alarms } = stage.view;
  expect(roots(stage)).toEqual([FORK]);
  expect(alarms.map(({ code }) => code).sort()).toEqual([
    'battery-critical',
    'members-disagree',
    'two-leaders',
    'two-leaders',
  ]);
  expect(JSON.stringify(alarms)).not.toContain('new swarm');
});

test('sides that cannot hear each other are a fork too', () => {
  const stage = forked({});
  expect(roots(stage)).toEqual([FORK]);
  expect(stage.view.alarms[0]!.mend).toContain('within range');
});

test('a member that only lags behind is not reported as a fork', () => {
  const stage = new Stage({ expected: EXPECTED }).online(...IDS);
  stage.state('r1', sideOf('r1')).state('r2', { ...sideOf('r2', 1), leader: 'r1' });
  expect(stage.at(1).alarmIds).toEqual([]);
});

test('a fork is notified once, and its join ends every alarm without removing a robot', async () => {
  const stage = new Stage({ expected: EXPECTED }).online(...IDS);
  const target = new FakeTarget();
  const notifier = newNotifier(() => stage.view.atMs, [target]);
  for (let second = 1; second < 600; second += 1) {
    for (const id of IDS)
      stage.state(id, second < 200 ? { ...sideOf(id), ...DISAGREES } : joinedState(id));
    if (second === 190) stage.event('r1', 'alarm', { code: 'two-leaders', reason: 'two leaders' });
    const { view } = stage.at(second);
    notifier.update(view.alarms, view);
    if (second >= 205) expect([view.alarms, members(stage)]).toEqual([[], IDS]);
    await new Promise(setImmediate);
  }
  notifier.close();
  expect(target.lines).toEqual([`raised ${FORK}`, `cleared ${FORK}`]);
});

test('a robot that was switched off during the fork does not keep its alarm raised', () => {
  const stage = forked().offline('r3');
  for (const id of ['r1', 'r2']) stage.state(id, joinedState(id));
  expect(stage.at(20).alarmIds).toEqual(['member-silent:r3']);
});

test('a joined roster outranks a longer one', () => {
  const stage = new Stage({ expected: EXPECTED }).online(...IDS);
  const roster = { ...JOINED, removed: [], robots: { r1: 1, r2: 2, r3: 3 }, retired: ['p1'] };
  stage.state('r2', sideOf('r2', 9));
  for (const id of ['r1', 'r3']) stage.state(id, { zone: 'east', roster });
  expect(stage.at(1).view.pads.p1).toHaveProperty('retired');
});
