/** The order of those who wait, where it is known from, and how long it will take them yet. */
import { expect, test } from 'vitest';
import type { PadReport } from '../../../monitor/view/telemetry.ts';
import { Stage } from './stage.ts';

const R = ['r1', 'r2', 'r3', 'r4', 'r5'];

function five(): Stage {
  const expected = [
    ...R.map((id) => ({ kind: 'robots', id, zone: 'east' }) as const),
    { kind: 'pads', id: 'p1', zone: 'east', guard: 'controller' } as const,
  ];
  // These members send no periodic states.
  return new Stage({ expected, silentAfterMs: Number.POSITIVE_INFINITY }).online(...R, 'p1');
}

/** What a member has overheard of the pad. */
function heard(
  stage: Stage,
  id: string,
  fence: [number, number],
  holder: string | null,
  queue: string[],
  more: Partial<PadReport> & { phase?: string; leader?: string; epoch?: number } = {},
): Stage {
  const { phase = 'working', leader = 'r5', epoch = 1, ...pad } = more;
  return stage.state(id, {
    phase,
    leader,
    epoch,
    pads: [{ pad: 'p1', fence, holder, queue, ...pad }],
  });
}

/** One stay of so many seconds, from where the stage is. */
function stay(stage: Stage, id: string, counter: number, from: number, seconds: number): void {
  stage.at(from).enter(id, 'p1', [1, counter], seconds + 1);
  stage.at(from + seconds).event(id, 'exit', { pad: 'p1', fence: [1, counter], reason: 'done' });
}

test('the ETA is the rest of the current stay plus a typical stay for each robot ahead', () => {
  const stage = five().fast(...R);
  const ask = (id: string, urgency = 0) => stage.event(id, 'request', { pad: 'p1', urgency });
  ask('r2');
  expect(stage.pads()).toBe('p1: free; token ?; ? r2!0');
  stay(stage, 'r1', 1, 10, 20);
  stay(stage, 'r1', 2, 40, 30);
  stay(stage, 'r1', 3, 80, 100);
  // Stays of 20, 30 and 100 s: usually 30 s. Nobody is there now.
  expect(stage.pads()).toBe('p1: free; token r1; ? r2!0 in 0 s');
  stage.at(200).enter('r3', 'p1', [1, 4], 500);
  stage.event('r3', 'token', { pad: 'p1', fence: [1, 4], to: 'r3', queue: ['r4', 'r2'] });
  ask('r4', 3);
  ask('r5');
  expect(stage.pads()).toBe(
    'p1: r3 [1,4]; token r3; 1 r4!3 in 30 s, 2 r2!0 in 60 s, ? r5!0 in 90 s',
  );
  // Told in steps of five seconds.
  stage.at(212);
  expect(stage.pads()).toBe(
    'p1: r3 [1,4]; token r3; 1 r4!3 in 20 s, 2 r2!0 in 50 s, ? r5!0 in 80 s',
  );
  // Of those that had stayed for so long, one went on for another 40 s.
  stage.at(260);
  expect(stage.pads()).toBe(
    'p1: r3 [1,4]; token r3; 1 r4!3 in 40 s, 2 r2!0 in 70 s, ? r5!0 in 100 s',
  );
  expect(stage.view.robots.r2?.wait).toEqual(stage.view.pads.p1?.queue[1]);
  expect(stage.view.robots.r2?.wait?.sinceMs).toBe(stage.view.atMs - 260_000);
  expect(stage.view.robots.r3?.wait).toBeNull();
});

test('time on standby neither lengthens the usual stay nor delays the next robot', () => {
  const stage = five();
  stage.at(10).enter('r1', 'p1', [1, 1], 1000);
  stage.at(40).state('r1', { phase: 'charging', standby: true });
  expect(stage.view.robots.r1?.standby).toBe(true);
  stage.at(900).state('r1', { phase: 'charging', standby: true });
  for (const id of ['r2', 'r3']) stage.event(id, 'request', { pad: 'p1', urgency: 0 });
  const waits = () => stage.view.pads.p1?.queue.map(({ expectedMs }) => expectedMs);
  expect(waits()).toEqual([0, 30_000]);
  stage.event('r1', 'exit', { pad: 'p1', fence: [1, 1], reason: 'done' });
  stage.at(910).state('r1', { phase: 'working' });
  expect([waits(), stage.view.robots.r1?.standby]).toEqual([[0, 30_000], undefined]);
});

test('a stay whose start or end was not observed does not affect the estimates', () => {
  const stage = five().at(1);
  heard(stage, 'r1', [1, 1], 'r1', [], { phase: 'charging', occupied: true });
  expect(stage.pads()).toBe('p1: r1 [1,1]; token r1; nobody waits');
  stage.at(50).event('r1', 'exit', { pad: 'p1', fence: [1, 1], reason: 'done' });
  stage.at(60).enter('r2', 'p1', [1, 2], 5).at(62).offline('r2').at(70);
  stage.event('r3', 'request', { pad: 'p1', urgency: 0 });
  expect(stage.pads()).toBe('p1: free; token r2; ? r3!0');
});

test('the queue comes from the highest fence, not from the latest report', () => {
  const stage = five().at(1);
  heard(stage, 'r1', [1, 5], 'r2', ['r3', 'r4']);
  heard(stage, 'r4', [1, 4], 'r1', ['r2', 'r3', 'r4'], { phase: 'waiting' });
  expect(stage.pads()).toBe('p1: free; token r2; 1 r3, 2 r4');
});

test('for one fence, the queue comes from the holder, the leader, or the first report', () => {
  const stage = five().at(1);
  heard(stage, 'r1', [1, 5], 'r2', ['r3']);
  heard(stage, 'r4', [1, 5], 'r2', ['r4'], { phase: 'waiting' });
  expect(stage.pads()).toContain('1 r3');
  heard(stage, 'r5', [1, 5], 'r2', ['r4', 'r3']);
  expect(stage.pads()).toContain('1 r4, 2 r3');
  heard(stage, 'r2', [1, 5], 'r2', ['r3']);
  expect(stage.pads()).toBe('p1: free; token r2; 1 r3, ? r4');
  heard(stage, 'r5', [1, 5], 'r2', ['r4', 'r3']);
  expect(stage.pads()).toBe('p1: free; token r2; 1 r3, ? r4');
});

test('the view accepts fences that restart from one after the swarm is recreated', () => {
  const stage = five().at(1);
  heard(stage, 'r1', [9, 50], 'r1', ['r2'], { phase: 'waiting' });
  heard(stage, 'r2', [9, 50], 'r1', ['r2'], { phase: 'waiting' });
  expect(stage.view.pads.p1?.fence).toEqual([9, 50]);
  heard(stage.at(60), 'r1', [1, 1], 'r3', ['r1'], { phase: 'waiting' });
  heard(stage, 'r2', [1, 1], 'r3', ['r1'], { phase: 'working' });
  expect(stage.view.pads.p1).toMatchObject({ fence: [1, 1], holder: 'r3' });
});

test('reports from live members override the last report of a dead member', () => {
  const stage = five().at(1);
  heard(stage, 'r1', [3, 1], 'r2', ['r3']);
  heard(stage, 'r4', [2, 9], 'r4', ['r2']);
  expect(stage.view.pads.p1?.fence).toEqual([3, 1]);
  stage.offline('r1');
  expect(stage.view.pads.p1).toMatchObject({ fence: [2, 9], holder: 'r4' });
});

test('a token holder that has not entered yet is next', () => {
  const stage = five().at(1).event('r1', 'request', { pad: 'p1', urgency: 2 });
  heard(stage, 'r5', [1, 5], 'r1', ['r2']);
  expect(stage.pads()).toBe('p1: free; token r1; 1 r1!2, 2 r2');
  stage.enter('r1', 'p1', [1, 6]);
  expect(stage.pads()).toBe('p1: r1 [1,6]; token r1; 1 r2');
});

test('a robot whose request was missed is shown as waiting because of its phase', () => {
  const stage = five().at(1);
  stage.event('r3', 'body', { phase: 'waiting', battery: 30 });
  heard(stage, 'r3', [1, 1], null, [], { phase: 'waiting' });
  expect(stage.view.pads.p1?.queue).toEqual([
    {
      robot: 'r3',
      pad: 'p1',
      place: null,
      sinceMs: stage.view.atMs,
      urgency: null,
      expectedMs: null,
    },
  ]);
  stage.at(2).event('r3', 'body', { phase: 'working', battery: 30 });
  expect(stage.pads()).toBe('p1: free; token ?; nobody waits');
});

test('a robot that cancels, stops, dies or restarts is no longer waiting', () => {
  const stage = five().at(1);
  for (const id of R) stage.event(id, 'request', { pad: 'p1', urgency: 0 });
  stage.at(5).event('r1', 'body', { phase: 'working', battery: 80 });
  stage.event('r2', 'boot', { reason: 'start' });
  stage.event('r3', 'stop', { reason: 'SIGTERM' });
  stage.offline('r4');
  expect(stage.pads()).toBe('p1: free; token ?; ? r5!0');
});

test('a robot that dies leaves the queue, even if only its request named the pad', () => {
  const stage = five().at(1).event('r4', 'request', { pad: 'p1', urgency: 0 });
  expect(stage.pads()).toContain('? r4!0');
  expect(stage.offline('r4').pads()).toContain('nobody waits');
});

test('a state that predates an event but arrives after it does not undo the event', () => {
  const stage = five().at(1);
  stage.event('r1', 'body', { phase: 'requesting', battery: 30 });
  stage.event('r1', 'request', { pad: 'p1', urgency: 1 });
  stage.at(1.1).state('r1', { phase: 'working', battery: 31, mono: 950 });
  expect(stage.view.robots.r1).toMatchObject({ phase: 'requesting', battery: 30 });
  expect(stage.pads()).toContain('? r1!1');
  stage.event('r1', 'body', { phase: 'waiting', battery: 30 });
  stage.at(1.2).state('r1', { phase: 'waiting', battery: 30, mono: 1150 });
  expect(stage.pads()).toContain('? r1!1');
  stage.at(3).enter('r1', 'p1', [1, 1]).event('r1', 'body', { phase: 'approaching', battery: 29 });
  stage.at(3.1).state('r1', { phase: 'waiting', mono: 2960 });
  expect(stage.pads()).toBe('p1: r1 [1,1]; token r1; nobody waits');
  expect(stage.view.robots.r1?.phase).toBe('approaching');
  stage.at(3.4).state('r1', { phase: 'working', battery: 90, mono: 3300 });
  expect(stage.pads()).toBe('p1: free; token r1; nobody waits');
});

test('an older state does not undo the request of a robot whose phase was unknown', () => {
  const stage = five().at(1).event('r1', 'request', { pad: 'p1', urgency: 1 });
  stage.at(1.1).state('r1', { phase: 'working', mono: 950 });
  expect(stage.pads()).toContain('? r1!1');
  stage.at(1.4).state('r1', { phase: 'working', mono: 1350 });
  expect(stage.pads()).toContain('nobody waits');
});

test('wait statistics are nearest-rank percentiles over the last ten minutes', () => {
  const stage = five();
  for (let number = 1; number <= 100; number += 1) {
    const from = number * 2;
    stage.at(from).event('r1', 'request', { pad: 'p1', urgency: 0 });
    stage.at(from + number / 100).enter('r1', 'p1', [1, number]);
    stage.at(from + 1.5).event('r1', 'exit', { pad: 'p1', fence: [1, number], reason: 'done' });
  }
  // Waits of 10, 20 ... 1000 ms.
  stage.at(205);
  expect(stage.view.figures).toMatchObject({
    entries: 100,
    entriesInAll: 100,
    waitP50Ms: 500,
    waitP99Ms: 990,
    framesPerEntry: null,
  });
  expect(stage.at(500).view.figures).toMatchObject({ entries: 100 });
  expect(stage.at(815).view.figures).toMatchObject({
    entries: 0,
    entriesInAll: 100,
    waitP50Ms: null,
  });
});

test("frame statistics use the frames that the monitor hears, or the members' counters", () => {
  const stage = five().at(1);
  const sent = (id: string, hello: number, token: number) =>
    stage.state(id, { frames: { sent: { hello, token }, heard: {}, dropped: {} } });
  sent('r1', 100, 50);
  sent('r2', 10, 5);
  stage.enter('r3', 'p1', [1, 1]).enter('r3', 'p1', [1, 2]);
  stage.at(3);
  expect(stage.view.figures.framesPerEntry).toBeNull();
  sent('r1', 103, 51);
  sent('r2', 1, 1);
  stage.at(5);
  // r1 has sent 4 more; r2 started anew and has sent 2.
  expect(stage.view.figures).toMatchObject({
    framesPerEntry: 3,
    radioShare: { hello: 0.667, token: 0.333 },
    framesPerSecond: 1.2,
  });
  const frame = { zone: 'east', from: 'r1', to: null, pad: null, atMs: stage.view.atMs };
  for (const [kind, bytes] of [
    ['beat', 10],
    ['token', 30],
  ] as const)
    stage.fold.takeFrame({ ...frame, kind, bytes });
  stage.at(7);
  expect(stage.view.figures).toMatchObject({
    framesPerEntry: 1,
    radioShare: { token: 0.75, beat: 0.25 },
  });
});
