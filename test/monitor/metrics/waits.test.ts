/** The waits and stays that Prometheus reads, from the members' messages on. */
import { expect, test } from 'vitest';
import { Metrics } from '../../../monitor/metrics/metrics.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { Phase } from '../../../src/roles/index.ts';
import type { EventName } from '../../../src/runtime/trace.ts';
import { MonitorStage } from '../server/stage.ts';
import { OPTIONS, THREE_AND_A_PAD } from '../view/stage.ts';
import { parseMetrics } from './parse.ts';

const WAY = { kind: 'pads', id: 'way', zone: 'east', corridor: true } as const;

/** Plays r1, which has been waiting for p1 for 10 s. Like release 0.1.0, it never reports why. */
class Robot {
  private readonly metrics: Metrics = new Metrics('orchard', {
    view: () => this.stage.monitor.view(),
    pages: () => 0,
    usage: () => ({ cpuMs: 0, memoryBytes: 0 }),
  });
  readonly stage = new MonitorStage({
    watcher: this.metrics,
    fold: new SwarmFold({ ...OPTIONS, expected: [...THREE_AND_A_PAD, WAY] }),
  });
  boot = 1;
  seq = 0;

  constructor() {
    this.stage.link.onUp();
    this.request().after(10);
  }

  after(seconds: number): this {
    this.stage.nowMs += seconds * 1000;
    return this;
  }

  event(name: EventName, fields: object = {}): this {
    const { boot } = this;
    this.stage.event('r1', name, { boot, seq: ++this.seq, pad: 'p1', fence: [1, 1], ...fields });
    return this;
  }

  state(phase: Phase, fields: object = {}): this {
    this.stage.state('r1', { phase, boot: this.boot, ...fields });
    return this;
  }

  request(pad = 'p1'): this {
    return this.event('request', { pad }).event('body', { phase: 'waiting' }).state('waiting');
  }

  async measured(what: 'wait' | 'stay', pad = 'p1'): Promise<string> {
    const { value } = parseMetrics((await this.metrics.text()).text);
    const [count, sum] = ['count', 'sum'].map((part) =>
      value(`roost_${what}_seconds_${part}`, { pad }),
    );
    return count === 0 ? 'none' : `${count} in ${sum} s`;
  }
}

test.each<[string, (robot: Robot) => void]>([
  ['a withdrawal', (robot) => robot.event('body', { phase: 'working' })],
  ['a withdrawal whose event is lost', (robot) => robot.state('working')],
  ['a hold', (robot) => robot.state('working', { held: true })],
  ['parking', (robot) => robot.state('parked', { parkedBy: 'operator' })],
  ['a fault', (robot) => robot.event('body', { phase: 'fault' })],
  ['a restart', (robot) => robot.event('boot')],
  ['a restart whose event is lost', (robot) => robot.boot++],
  ['a turn whose events are lost', (robot) => robot.state('charging')],
])('after %s, the wait starts with the next request', async (_, interrupt) => {
  const robot = new Robot();
  interrupt(robot);
  robot.after(30).request().after(2).event('enter');
  expect(await robot.measured('wait')).toBe('1 in 2 s');
});

test.each(['p1', 'p2'])('a wait continues through a second request, for %s', async (pad) => {
  const robot = new Robot().request(pad).after(2).event('enter', { pad });
  expect(await robot.measured('wait', pad)).toBe('1 in 12 s');
});

test('a wait continues if the robot leaves one queue and joins another in one step', async () => {
  const robot = new Robot().event('body', { phase: 'working' }).request('p2').after(2);
  expect(await robot.event('enter', { pad: 'p2' }).measured('wait', 'p2')).toBe('1 in 12 s');
});

test('a wait counts at the first pad if that admits the robot after its second request', async () => {
  const robot = new Robot().request('p2').after(2).event('enter');
  expect(await robot.measured('wait')).toBe('1 in 12 s');
});

test('a withdrawn wait is not measured if the next request is lost', async () => {
  const robot = new Robot().event('body', { phase: 'working' }).after(30).state('waiting');
  expect(await robot.event('enter').measured('wait')).toBe('none');
});

test.each([
  ['the robot', 3, 'none'],
  ['the monitor', 3, 'none'],
  ['the robot', 0, '1 in 42 s'],
  ['the monitor', 0, '1 in 42 s'],
  ['neither', 3, '1 in 42 s'],
])('with %s offline and %d events lost, the waits are: %s', async (who, lost, waits) => {
  const robot = new Robot();
  if (who === 'the robot') robot.stage.hear('robots/r1/availability', 'offline');
  if (who === 'the monitor') robot.stage.link.onDown('connection lost');
  robot.after(30).seq += lost;
  robot.stage.link.onUp();
  robot.state('waiting').request().after(2).event('enter');
  expect(await robot.measured('wait')).toBe(waits);
});

test('a wait is not measured if the restart and the new request are both lost', async () => {
  const robot = new Robot();
  robot.boot += 1;
  expect(await robot.state('waiting').event('enter').measured('wait')).toBe('none');
});

test.each([
  [{ parkedBy: 'schedule' }, 'none'],
  [{}, '1 in 2 s'],
])('time spent parked is no wait, if the next state has %j', async (fields, waits) => {
  const robot = new Robot().state('waiting', { parkedBy: 'schedule' });
  robot.after(30).state('waiting', fields).after(2).event('enter');
  expect(await robot.measured('wait')).toBe(waits);
});

test('a pad and its corridor each have a wait and a stay', async () => {
  const way = { pad: 'way' };
  const robot = new Robot().event('enter').event('request', way);
  robot.after(3).state('approaching').event('enter', way);
  robot.after(5).event('renew').event('exit', way).after(60).event('exit');
  expect(await robot.measured('wait', 'way')).toBe('1 in 3 s');
  expect(await robot.measured('stay', 'way')).toBe('1 in 5 s');
  expect(await robot.measured('wait')).toBe('1 in 10 s');
  expect(await robot.measured('stay')).toBe('1 in 68 s');
});

test('a charge that continues through a restart is one stay', async () => {
  const robot = new Robot().event('enter').after(20).event('exit', { reason: 'restart' });
  robot.event('boot').event('enter', { resumed: true }).after(20).event('exit').event('exit');
  expect(await robot.measured('stay')).toBe('1 in 40 s');
});

test("a stay is not measured up to a later turn's exit", async () => {
  const robot = new Robot()
    .event('enter')
    .after(3600)
    .event('exit', { fence: [1, 9] });
  expect(await robot.measured('stay')).toBe('none');
});
