/** When a state is published, and what that costs, in virtual time. */

import { describe, expect, test, vi } from 'vitest';
import { systemRandom } from '../../../firmware/platform/random.ts';
import { systemTimers } from '../../../firmware/platform/timer.ts';
import { createTelemetry } from '../../../firmware/telemetry/telemetry.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import { SEED } from '../../support/seed.ts';
import { scriptedNodes, URLS } from '../mqtt/scripted-nodes.ts';
import { publishBytes } from './publish-bytes.ts';

const HOUR_MS = 3_600_000;
const KINDS = 'hello welcome request token hold enter admit exit election claim vote beat';
const counts = (count: number) => Object.fromEntries(KINDS.split(' ').map((kind) => [kind, count]));

function padOf(index: number, fields: object = {}) {
  const pad = { fence: [12, 3456], holder: 'robot-20', queue: ['robot-31'], occupied: true };
  return { pad: `pad-${index}`, ...pad, ...fields };
}

const link = (up: boolean, reason: string | null) => ({
  name: 'udp',
  transport: 'udp',
  up,
  reason,
});
const waiting = { pad: 'pad-0', reason: 'pad-starting', position: 1, secondsLeft: 30 };

function stage({ pads = 1, url = URLS.slice(0, 1), id = 'r1', initial = {} } = {}) {
  const { openLink, connections } = scriptedNodes({});
  const ids = Array.from({ length: pads }, (_, index) => `pad-${index}`);
  const byPad = (value: number) => Object.fromEntries(ids.map((pad) => [pad, value]));
  const health = { retries: 10, tokenAgeMs: byPad(1_234_567), queueLengths: byPad(1), unsent: 0 };
  const telemetry = createTelemetry({
    ...{ url, swarm: 'orchard', kind: 'robots', id, log: { info() {}, warn() {} } },
    onCommand: () => ({ status: 'ok' }),
    moment: () => ({ t: Date.now(), mono: 123_456_789.123_456, health }),
    platform: { openLink, timers: systemTimers, wallMs: Date.now, random: systemRandom() },
  });
  let state: object = {
    ...{ v: 1, id, zone: 'main', phase: 'working', battery: 83, place: 'away', charging: null },
    ...{
      fault: null,
      alarm: null,
      held: false,
      boot: 1,
      standing: 'member',
      leader: 'r2',
      epoch: 2,
    },
    pads: ids.map((_, index) => padOf(index)),
    frames: { sent: counts(1000), heard: counts(100_000), dropped: { echo: 1000 } },
    ...initial,
  };
  const { published } = connections[0]!;
  /** Changes fields, lets time pass, and returns the states that were published meanwhile. */
  const change = (fields: object, forMs = 200) => {
    const before = published.length;
    state = { ...state, ...fields };
    telemetry.state(state);
    vi.advanceTimersByTime(forMs);
    return published
      .slice(before)
      .flatMap(([topic, text]) => (topic.endsWith('/state') ? [JSON.parse(text)] : []));
  };
  expect(change({})).toHaveLength(1);
  return { change, published };
}

describe('published immediately', () => {
  test.each([
    ['the phase', { phase: 'requesting' }],
    ['an alarm', { alarm: 'the battery is low' }],
    ['a fault', { fault: 'motor stalled' }],
    ['a hold', { held: true }],
    ['a lost gauge', { battery: null }],
    ['a battery that has fallen by a step', { battery: 79 }],
    ['the leader', { leader: 'r3' }],
    ['a field of a later version', { standby: true }],
    ['the reason for a wait', { waiting }],
    ['a place in a queue', { pads: [padOf(0, { queue: ['r1'] })] }],
    ['a token', { pads: [padOf(0, { holder: 'r1' })] }],
    ['a pad out of service', { pads: [padOf(0, { service: 'held' })] }],
    ['a lost link', { links: [link(false, 'silent')] }],
  ])('%s, and its end', (_, fields) => {
    const { change } = stage({ initial: { links: [link(true, null)] } });
    expect(change(fields)).toMatchObject([fields]);
    if ('waiting' in fields) expect(change({ waiting: undefined })).toHaveLength(1);
    if ('pads' in fields) expect(change({ pads: [padOf(0)] })).toHaveLength(1);
  });

  test("the queue of a controller's own pad, however often it changes", () => {
    const { change } = stage({ id: 'pad-0' });
    for (let length = 2; length < 30; length += 1)
      expect(change({ pads: [padOf(0, { queue: Array(length).fill('r') })] })).toHaveLength(1);
  });

  test('a flapping alarm is limited together with its code', () => {
    const { change } = stage();
    const alarm = (isOn: boolean) => ({
      ...{ alarm: isOn ? 'a' : null, alarmCode: isOn ? 'no-charge' : undefined },
      ...{ fault: isOn ? 'b' : null, faultCode: isOn ? 'program-fault' : undefined },
      alarmPad: isOn ? 'p1' : undefined,
    });
    const states = Array.from({ length: 20 }, (_, at) => change(alarm(at % 2 === 0)));
    expect(states.flat()).toHaveLength(6);
  });

  test('an alarm while another field flaps, and a field that has calmed down', () => {
    const { change } = stage();
    const states = Array.from({ length: 20 }, (_, at) => change({ charging: at % 2 === 0 }));
    expect(states.flat()).toHaveLength(6);
    expect(change({ alarm: 'overheated' })).toHaveLength(1);
    change({}, 301_000);
    change({ held: true });
    expect(change({ charging: true })).toHaveLength(1);
  });
});

test.each([
  ['a position', { at: [1, 2] }],
  ['one percent of battery', { battery: 82 }],
  ['a replaced battery', { battery: 100 }],
  ["another robot's turn", { pads: [padOf(0, { holder: 'r7', fence: [12, 3460] })] }],
])('%s is published within the budget, well before the refresh', (_, fields) => {
  const { change } = stage();
  expect(change(fields, 5000)).toEqual([]);
  expect(change({}, 10_000)).toMatchObject([fields]);
});

test.each([
  ['counters', { frames: { heard: counts(7) } }],
  ['a countdown', { waiting: { ...waiting, secondsLeft: 3 } }],
  ['a fraction of a percent', { battery: 83.2 }],
])('%s: only with the refresh', (_, fields) => {
  const { change } = stage({ initial: { waiting } });
  expect(change(fields, 29_000)).toEqual([]);
  expect(change({}, 1000)).toMatchObject([fields]);
});

test('the start of a countdown is published immediately', () => {
  const { change } = stage({ initial: { waiting: { ...waiting, secondsLeft: undefined } } });
  expect(change({ waiting })).toMatchObject([{ waiting }]);
});

describe.each([
  ['one broker', URLS.slice(0, 1)],
  ['a cluster', URLS],
])('on %s', (_, url) => {
  test.each([1, 3, 12])(
    'a noisy, moving robot with %i busy pads stays below 10 MB a day',
    (pads) => {
      const { change, published } = stage({ pads, url });
      const random = new RandomStream(SEED, 'noise');
      const hours = 2;
      let [longestGapMs, lastMs] = [0, 0];
      for (let second = 0; second < hours * 3600; second += 1) {
        const fields = {
          battery: 95 - (60 * second) / (hours * 3600) + random.between(-5, 5),
          charging: second % 2 === 0 ? null : false,
          at: [second % 100, 12.25],
          links: [link(second % 20 < 10, `silent for ${second % 10} s`)],
          pads: Array.from({ length: pads }, (_, at) => padOf(at, { fence: [12, second] })),
          frames: { sent: counts(1000 + second), heard: counts(100_000 + second), dropped: {} },
        };
        for (const { t } of change(fields, 1000)) {
          longestGapMs = Math.max(longestGapMs, t - lastMs);
          lastMs = t;
        }
      }
      const bytes = published.reduce((sum, [topic, text]) => sum + publishBytes(topic, text), 0);
      expect((bytes * 24) / hours).toBeLessThan(9e6);
      expect(longestGapMs).toBeLessThanOrEqual(30_000);
      expect(lastMs).toBeGreaterThan(hours * HOUR_MS - 30_000);
    },
  );
});

test('battery facts and the countdown of a charge wait for the next state', () => {
  const { change } = stage();
  const fields = { batteryFacts: { gauge: 'fuel' }, chargeSecondsLeft: 60 };
  expect(change(fields, 25_000)).toEqual([]);
  expect(change({}, 10_000)).toMatchObject([fields]);
});
