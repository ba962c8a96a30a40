/** A member's retained messages after it has moved to another node of a cluster. */

import { expect, test, vi } from 'vitest';
import { systemRandom } from '../../../firmware/platform/random.ts';
import { systemTimers } from '../../../firmware/platform/timer.ts';
import { createTelemetry } from '../../../firmware/telemetry/telemetry.ts';
import { createVdaFeed } from '../../../firmware/telemetry/vda5050/feed.ts';
import { vdaTopics } from '../../../firmware/telemetry/vda5050/topics.ts';
import { scriptedNodes, URLS } from '../mqtt/scripted-nodes.ts';

const AVAILABILITY = 'roost/orchard/robots/r1/availability';
const ONLINE_AND_STATE = [
  [AVAILABILITY, 'online'],
  ['roost/orchard/robots/r1/state', '{"battery":50}'],
];

function stage(url: readonly string[]) {
  const nodes = scriptedNodes({});
  const { openLink, connections } = nodes;
  const options = {
    ...{ url, swarm: 'orchard', id: 'r1', log: { info() {}, warn() {} } },
    onCommand: () => ({ status: 'ok' }) as const,
    platform: { openLink, timers: systemTimers, wallMs: Date.now, random: systemRandom() },
  };
  /** What was published on the current connection since the last call. */
  const published = () => connections.at(-1)!.published.splice(0);
  const move = () => {
    vi.advanceTimersByTime(1000);
    nodes.lose();
    vi.advanceTimersByTime(200);
  };
  return { ...nodes, options, published, move };
}

test('online and the state are restored after a move, after a late will, and every 10 s', () => {
  const { options, published, move, deliver, tried } = stage(URLS);
  const onUp = vi.fn();
  const extensions = [{ onUp }];
  createTelemetry({ ...options, kind: 'robots', extensions }).state({ battery: 50 });
  move();
  expect([tried(), published()]).toEqual(['ab', ONLINE_AND_STATE]);
  expect(onUp).toHaveBeenCalledTimes(2);
  deliver(AVAILABILITY, 'offline');
  expect(published()).toEqual(ONLINE_AND_STATE);
  // Its own echo, the value from before the move, and roost clean.
  deliver(AVAILABILITY, 'online');
  deliver(AVAILABILITY, 'offline', true);
  deliver(AVAILABILITY, '');
  expect(published()).toEqual([]);
  vi.advanceTimersByTime(10_000);
  expect(published()).toEqual(ONLINE_AND_STATE);
});

test('the VDA 5050 connection is ONLINE again after a move, after a late will, and periodically', () => {
  const { options, published, move, deliver, connections } = stage(URLS);
  const { connection } = vdaTopics('2.1', 'orchard', 'r1');
  createVdaFeed({ ...options, version: '2.1', wallMs: Date.now });
  const states = () => published().map(([, text]) => JSON.parse(text).connectionState);
  move();
  expect(states()).toEqual(['ONLINE']);
  const { will } = connections[0]!.options;
  deliver(connection, (typeof will === 'function' ? will() : will)!.payload);
  expect(states()).toEqual(['ONLINE']);
  for (const text of ['{"connectionState":"ONLINE"}', '', 'null']) deliver(connection, text);
  expect(states()).toEqual([]);
  vi.advanceTimersByTime(25_000);
  expect(states()).toEqual(['ONLINE']);
});

test('with one broker, a member needs no right to read its own topics', () => {
  const { options, connections } = stage(URLS.slice(0, 1));
  void createTelemetry({ ...options, kind: 'robots' }).close();
  createVdaFeed({ ...options, version: '2.1', wallMs: Date.now });
  const { instantActions, order } = vdaTopics('2.1', 'orchard', 'r1');
  expect(connections.map(({ options }) => options.topics)).toEqual([
    ['roost/orchard/robots/r1/cmd/+'],
    [instantActions, order],
  ]);
});
