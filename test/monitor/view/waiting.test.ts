/** Why robots wait, as the view shows it, and what follows for estimates and alarms. */
import { expect, test } from 'vitest';
import { waitText } from '../../../monitor/view/format.ts';
import type { WaitReport } from '../../../src/runtime/reason-text.ts';
import { LED, Stage, THREE_AND_A_PAD } from './stage.ts';

const STARTING = { reason: 'pad-starting', secondsLeft: 60 };

function calm(stage = new Stage()): Stage {
  for (const id of ['r1', 'r2', 'r3', 'p1']) stage.online(id).state(id, LED);
  return stage.at(1);
}

function waits(stage: Stage, wait: Partial<WaitReport>, more = {}, retained = false): Stage {
  const waiting = { pad: 'p1', reason: 'queue', position: 1, ...wait };
  return stage.state('r1', { ...LED, phase: 'requesting', waiting, ...more }, retained);
}

const shown = (stage: Stage) => stage.view.robots.r1!.waiting;

test('the reason comes and goes with the state, which also names the queue', () => {
  const stage = waits(calm(), { reason: 'pad-unreachable', position: 2 });
  expect(shown(stage)).toEqual({
    ...{ pad: 'p1', reason: 'pad-unreachable', position: 2, secondsLeft: null },
  });
  expect(stage.pads()).toContain('1 r1');
  expect(shown(stage.state('r1', { ...LED, phase: 'requesting' }))).toBeNull();
});

test('robots that report the same position get different ones', () => {
  const waiting = { pad: 'p1', reason: 'queue', position: 1 };
  const stage = waits(calm(), {}).state('r2', { ...LED, phase: 'requesting', waiting });
  expect(stage.pads()).toContain('1 r1, 2 r2');
});

test('the monitor counts the seconds down, also when the same state comes again', () => {
  const stage = waits(calm(), STARTING);
  stage.fold.changes();
  stage.at(11);
  expect(stage.fold.changes()?.robots?.r1?.waiting?.secondsLeft).toBe(50);
  expect(shown(waits(stage.at(31), STARTING))?.secondsLeft).toBe(30);
  expect(shown(waits(stage, { ...STARTING, secondsLeft: 40 }).at(33))?.secondsLeft).toBe(38);
  expect(shown(stage.at(100))?.secondsLeft).toBe(0);
});

test('a retained countdown is not shown, because its age is unknown', () => {
  expect(shown(waits(calm(), STARTING, {}, true))).toMatchObject({ secondsLeft: null });
});

test.each<[string, (stage: Stage) => Stage]>([
  ['enters', (stage) => stage.enter('r1', 'p1', [2, 3])],
  ['goes back to work', (stage) => stage.event('r1', 'body', { phase: 'working' })],
  ['restarts', (stage) => stage.event('r1', 'boot', { reason: 'restart' })],
  ['goes offline', (stage) => stage.offline('r1')],
])('a robot that %s no longer waits, even before its next state', (_what, act) => {
  expect(shown(act(waits(calm(), {}).at(2)))).toBeNull();
});

test('late events from behind a gateway do not erase the reason', () => {
  const stage = waits(calm(), { reason: 'pad-fault' }).at(2);
  stage.event('r1', 'body', { phase: 'working' }).event('r1', 'body', { phase: 'requesting' });
  expect(shown(stage)?.reason).toBe('pad-fault');
});

test('a robot that has its pad may wait for a corridor', () => {
  const stage = calm().enter('r1', 'p1', [2, 3]);
  expect(shown(waits(stage, { pad: 'way' }, { phase: 'approaching' }))?.pad).toBe('way');
});

test('no turn is estimated while something other than the queue is in the way', () => {
  const stage = calm().enter('r2', 'p1', [2, 3], 20).at(11);
  stage.event('r2', 'exit', { pad: 'p1', fence: [2, 3], reason: 'done' });
  const expected = () => stage.view.robots.r1?.wait?.expectedMs;
  waits(stage, {});
  expect(expected()).toBe(0);
  waits(stage, { reason: 'pad-blocked' });
  expect(expected()).toBeNull();
  waits(stage, {}).state('p1', { ...LED, waking: true });
  expect(expected()).toBeNull();
});

test('a pad that is starting, or is waking a robot, is not stalled', () => {
  const stage = waits(calm(), STARTING).at(30);
  expect(stage.alarmIds).toEqual([]);
  waits(stage, { reason: 'pad-blocked' }).state('p1', { ...LED, waking: true });
  expect(stage.at(70).alarmIds).toEqual([]);
  expect(stage.view.pads.p1?.waking).toBe(true);
  expect(stage.offline('p1').view.pads.p1?.waking).toBe(false);
});

test('alarms about a wait give the reason and its fix', () => {
  const stage = waits(calm(), { reason: 'pad-unreachable' }, { battery: 5 }).at(40);
  const { label } = waitText(stage.view.robots.r1!.waiting!);
  const fix = expect.stringContaining('p1 is online, but');
  expect(stage.view.alarms).toMatchObject([
    { kind: 'token-old', text: expect.stringContaining(label), mend: fix },
    { kind: 'robot-critical-waiting', mend: fix, causedBy: 'token-old:p1' },
  ]);
});

test.each(['controller', 'robots'] as const)(
  'the advice for a stalled pad with guard %s',
  (guard) => {
    const expected = THREE_AND_A_PAD.map((member) => ({ ...member, guard }));
    const [alarm] = waits(calm(new Stage({ expected })), {}).at(30).view.alarms;
    expect(alarm?.kind).toBe('token-old');
    expect(alarm?.mend).toMatchSnapshot();
  },
);

test('a controller that issues a token does not hold it', () => {
  const token = { pad: 'p1', fence: [3, 2 ** 30 + 7] };
  const stage = calm().event('p1', 'mint', { ...token, reason: 'last-resort' });
  expect(stage.view.pads.p1).toMatchObject({ holder: null, fence: token.fence });
  stage.event('p1', 'token', { ...token, to: 'r1', queue: [] });
  expect(stage.view.pads.p1?.holder).toBe('r1');
});
