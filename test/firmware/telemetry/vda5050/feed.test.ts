/** The feed on a scripted connection, in virtual time. */

import { describe, expect, test, vi } from 'vitest';
import { systemRandom } from '../../../../firmware/platform/random.ts';
import { systemTimers } from '../../../../firmware/platform/timer.ts';
import { serialNumber } from '../../../../firmware/settings/serial-number.ts';
import { VDA_VERSIONS } from '../../../../firmware/settings/swarm-config.ts';
import type { CommandOutcome } from '../../../../firmware/telemetry/command.ts';
import { dialectOf } from '../../../../firmware/telemetry/vda5050/dialect.ts';
import { createVdaFeed, type VdaFeedOptions } from '../../../../firmware/telemetry/vda5050/feed.ts';
import { vdaTopics } from '../../../../firmware/telemetry/vda5050/topics.ts';
import { type Behaviour, scriptedNodes, URLS } from '../../mqtt/scripted-nodes.ts';
import { actionsMessage } from './fleet-tool.ts';
import { problemsOf } from './official.ts';
import { robotState } from './states.ts';

const OK = { status: 'ok' } as const;
const SETTING = 'telemetry.vda5050SerialNumber';

function stage(options: Partial<VdaFeedOptions> = {}, behaviour: Behaviour = 1) {
  const { version = '2.1', serialTemplate } = options;
  const nodes = scriptedNodes({ a: behaviour, b: behaviour, c: behaviour });
  const warnings: string[] = [];
  const feed = createVdaFeed({
    ...{ url: URLS[0]!, version, swarm: 'orchard', id: 'r1', wallMs: Date.now },
    log: { info() {}, warn: (message) => warnings.push(message) },
    onCommand: () => OK,
    platform: { ...nodes, timers: systemTimers, wallMs: Date.now, random: systemRandom() },
    ...options,
  });
  const topics = vdaTopics(version, 'orchard', 'r1', serialTemplate);
  const states = () =>
    nodes.connections
      .flatMap(({ published }) => published)
      .flatMap(([topic, text]) => (topic === topics.state ? [JSON.parse(text)] : []));
  /** Returns the state that follows the actions. */
  const act = async (actions: Record<string, string>) => {
    const message = actionsMessage(version, serialNumber('orchard', 'r1', serialTemplate), actions);
    nodes.deliver(topics.instantActions, JSON.stringify(message));
    await vi.advanceTimersByTimeAsync(1000);
    expect(problemsOf(version, 'state', states().at(-1))).toEqual([]);
    return states().at(-1);
  };
  feed.state(robotState());
  vi.advanceTimersByTime(1000);
  const hints = () => warnings.filter((message) => message.includes(SETTING));
  return { ...nodes, feed, topics, states, act, hints };
}

describe.each(VDA_VERSIONS)('VDA 5050 %s', (version) => {
  const { instantActionStates } = dialectOf(version);

  test('only a version with clearInstantActions reports dropped action states', async () => {
    const { act, states } = stage({ version });
    for (let n = 0; n < 40; n += 1) await act({ [`a${n}`]: 'stateRequest' });
    const { errors, [instantActionStates]: actions } = states().at(-1);
    expect(actions).toHaveLength(32);
    const full = { errorType: 'INSTANT_ACTION_STATES_FULL', errorLevel: 'URGENT' };
    expect(errors).toMatchObject(version === '3.0' ? [full] : []);
    expect((await act({ clear: 'clearInstantActions' })).errors).toEqual([]);
  });

  test.each(['startCharging', 'stopCharging', 'cancelOrder', 'startPause'])(
    'the error of a failed %s refers to the topic and the action',
    async (actionType) => {
      const { feed, act } = stage({ version, onCommand: () => ({ status: 'error', error: 'no' }) });
      feed.state(robotState({ phase: 'waiting' }));
      expect((await act({ a1: actionType })).errors).toMatchObject([
        {
          errorReferences: [
            { referenceKey: 'topic', referenceValue: 'instantActions' },
            { referenceKey: 'actionId', referenceValue: 'a1' },
            { referenceKey: 'actionType', referenceValue: actionType },
          ],
        },
      ]);
    },
  );

  test('a custom serial number is in topics and headers, and addresses the robot', async () => {
    const { act, topics } = stage({ version, serialTemplate: 'agv:%id-%swarm' });
    expect(topics.state).toMatch(/\/roost\/agv:r1-orchard\/state$/);
    expect(await act({ a1: 'stateRequest' })).toMatchObject({
      serialNumber: 'agv:r1-orchard',
      [instantActionStates]: [{ actionStatus: 'FINISHED' }],
    });
  });
});

test('a tool that names its list instantActions is told what to change', () => {
  const { deliver, topics, states } = stage();
  const { actions, ...header } = actionsMessage('2.1', 'orchard.r1', { a1: 'startCharging' });
  deliver(topics.instantActions, JSON.stringify({ ...header, instantActions: actions }));
  vi.advanceTimersByTime(1000);
  expect(states().at(-1).errors[0].errorDescription).toContain('must be named actions');
});

test('stopCharging does not overtake a startCharging that the radio delays', async () => {
  const verbs: string[] = [];
  const delayed = Promise.withResolvers<CommandOutcome>();
  const { act } = stage({ onCommand: (verb) => (verbs.push(verb) === 1 ? delayed.promise : OK) });
  await act({ a1: 'startCharging', a2: 'stopCharging' });
  expect(verbs).toEqual(['charge']);
  delayed.resolve(OK);
  const { actionStates } = await act({});
  expect(verbs).toEqual(['charge', 'cancel']);
  expect(actionStates).toMatchObject([{ actionStatus: 'FAILED' }, { actionStatus: 'FINISHED' }]);
});

test('stopCharging fails if the robot does not answer while a startCharging is pending', async () => {
  const silence = { status: 'error', error: 'r1 did not answer' } as const;
  const { act } = stage({ onCommand: (verb) => (verb === 'charge' ? OK : silence) });
  const { actionStates } = await act({ a1: 'startCharging', a2: 'stopCharging' });
  expect(actionStates).toMatchObject([{ actionStatus: 'RUNNING' }, { actionStatus: 'FAILED' }]);
});

describe('the number of states in ten minutes', () => {
  const PERIODIC = 24;

  function count(changesAt: (tick: number) => object): number {
    const { feed, states } = stage();
    for (let tick = 0; tick < 6000; tick += 1) {
      feed.state(robotState(changesAt(tick)));
      vi.advanceTimersByTime(100);
    }
    return states().length - 1;
  }

  test('counters and clocks add none', () => {
    expect(count((tick) => ({ t: tick, frames: { heard: { beat: tick } } }))).toBe(PERIODIC);
  });

  test('a falling battery adds one for each percent', () => {
    const added = count((tick) => ({ battery: 54 - tick / 600 })) - PERIODIC;
    expect(added).toBe(10);
  });

  test.each([
    ['a noisy gauge', (tick: number) => ({ battery: 50 + ((tick * 7) % 11) })],
    ['a gauge between two values', (tick: number) => ({ battery: 54.4 + (tick % 2) / 5 })],
    ['a loose contact', (tick: number) => ({ charging: Math.floor(tick / 10) % 2 === 0 })],
  ])('%s adds only a few at first', (_, changesAt) => {
    expect(count(changesAt)).toBeLessThanOrEqual(PERIODIC + 6);
  });
});

test('other changes are immediate while the gauge is noisy, and so is a gauge that has settled', () => {
  const { feed, states } = stage();
  const after = (changes: object, ms = 300) => {
    feed.state(robotState(changes));
    vi.advanceTimersByTime(ms);
    return states().at(-1);
  };
  for (let tick = 0; tick < 10; tick += 1) after({ battery: 50 + (tick % 2) });
  expect(after({ battery: 48, charging: true }).batteryState).toEqual({
    batteryCharge: 48,
    charging: true,
  });
  expect(after({ battery: null, charging: true }).errors).toHaveLength(1);
  after({ battery: 48 }, 60_000);
  expect(after({ battery: 47 }).batteryState.batteryCharge).toBe(47);
});

describe('the log names the setting for the serial number', () => {
  test.each([[URLS[0]!], [URLS]])('once, if %s closes every connection', (url) => {
    const { hints } = stage({ url }, 'busy');
    vi.advanceTimersByTime(60_000);
    expect(hints()).toEqual([expect.stringContaining('orchard.r1')]);
  });

  test('if the broker replaces the dot, and an order is still recognized', () => {
    const { connections, topics, hints, states } = stage();
    connections[0]!.options.onMessage(topics.order.replace('.', '/'), Buffer.from('{}'), false);
    vi.advanceTimersByTime(1000);
    expect(hints()).toHaveLength(1);
    expect(states().at(-1).errors).toMatchObject([{ errorType: 'orderError' }]);
  });

  test('not without a dot, not if the broker is down, and not after a connection has worked', () => {
    expect(stage({ serialTemplate: '%swarm_%id' }, 'busy').hints()).toEqual([]);
    expect(stage({}, 'refuses').hints()).toEqual([]);
    const { connections, hints } = stage();
    connections[0]!.options.onDown('the broker at mqtt://a closed the connection', 'busy');
    expect(hints()).toEqual([]);
  });
});
