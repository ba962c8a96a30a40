/** A docked lease lasts for minutes, so the view must not rely on its end to correct lost events. */
import { expect, test } from 'vitest';
import { LED, START_MS, Stage, THREE_AND_A_PAD } from './stage.ts';

const ENTRY = { pad: 'p1', fence: [2, 3] };

function renew(stage: Stage): Stage {
  return stage.event('r1', 'renew', { ...ENTRY, until: stage.view.atMs - START_MS + 180_000 });
}

/** r1 has entered at 1 s and docked at 2 s; now it is 5 s. */
function docked(guard: 'controller' | 'robots' = 'controller'): Stage {
  const stage = new Stage({ expected: THREE_AND_A_PAD.map((member) => ({ ...member, guard })) });
  for (const id of ['r1', 'r2', 'r3']) stage.online(id).state(id, LED);
  stage.at(1).enter('r1', 'p1', [2, 3]).at(2).event('r1', 'body', { phase: 'charging' });
  return renew(stage).at(5);
}

const occupant = (stage: Stage) => stage.view.pads.p1?.occupant?.robot ?? null;

test('ten quiet minutes under an old fence raise no alarm', () => {
  const stage = docked();
  stage.event('r3', 'token', { pad: 'p1', fence: [3, 2], to: 'r2', queue: [] });
  stage.event('r2', 'request', { pad: 'p1', urgency: 0 });
  const phases = { r1: 'charging', r2: 'waiting', r3: 'working', p1: 'leased' };
  for (let seconds = 10; seconds <= 600; seconds += 10) {
    renew(stage.at(seconds));
    if (seconds % 30 === 0)
      for (const [id, phase] of Object.entries(phases)) stage.state(id, { ...LED, phase });
    expect([occupant(stage), stage.alarmIds]).toEqual(['r1', []]);
  }
  expect(stage.pads()).toBe('p1: r1 [2,3]; token r2; 1 r2!0');
});

test('a lost exit: the next phase ends the stay, but an earlier one that comes late does not', () => {
  const stage = docked().event('r1', 'body', { phase: 'waiting', mono: 500 });
  expect(stage.view.robots.r1?.pad).toBe('p1');
  expect(occupant(stage.event('r1', 'body', { phase: 'working' }))).toBeNull();
});

test('a lost exit and a lost phase: the state that follows at once ends the stay', () => {
  const stage = docked().event('r1', 'body', { phase: 'leaving' }).at(5.1);
  expect(occupant(stage.state('r1', { ...LED, phase: 'working', place: 'away' }))).toBeNull();
});

test.each([
  ['released', null],
  ['restarted', null],
  ['lease-over', 'r1'],
])('a lost exit where robots guard the pad: one of them ends the lease as %s', (reason, shown) => {
  const stage = docked('robots').event('r2', 'release', { ...ENTRY, robot: 'r1', reason });
  expect(occupant(stage)).toBe(shown);
});

test('a renewal that arrives after the exit does not begin a new stay', () => {
  const stage = docked('robots').event('r1', 'exit', { ...ENTRY, reason: 'not-renewed' });
  expect(occupant(renew(stage))).toBeNull();
});

test('a lost exit does not raise two-on-a-pad, even if a gateway repeats the old state', () => {
  const stage = docked().enter('r2', 'p1', [2, 5], 30).at(10);
  stage.state('r1', { ...LED, phase: 'charging', via: 'r3' }).at(20);
  expect([occupant(stage), stage.alarmIds]).toEqual(['r2', []]);
});

test.each<[string, (stage: Stage) => Stage]>([
  ['renews', renew],
  ['reports that it charges', (stage) => stage.state('r1', { ...LED, phase: 'charging' })],
])('a docked robot that %s after another has entered is a second one', (_what, confirm) => {
  const stage = docked().enter('r2', 'p1', [2, 5], 30).at(10);
  expect(confirm(stage).at(12).alarmIds).toEqual(['two-on-a-pad:p1']);
});

test('a restarted controller shows whose lease it has taken up', () => {
  const stage = new Stage().online('p1').event('p1', 'readmit', { ...ENTRY, robot: 'r1' });
  expect(occupant(stage)).toBe('r1');
});
