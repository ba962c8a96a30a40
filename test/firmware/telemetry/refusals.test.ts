/** The messages with which a member refuses commands and instant actions. */

import { expect, test, vi } from 'vitest';
import { systemRandom } from '../../../firmware/platform/random.ts';
import { systemTimers } from '../../../firmware/platform/timer.ts';
import { createTelemetry } from '../../../firmware/telemetry/telemetry.ts';
import { createVdaFeed } from '../../../firmware/telemetry/vda5050/feed.ts';
import { vdaTopics } from '../../../firmware/telemetry/vda5050/topics.ts';
import { scriptedNodes, URLS } from '../mqtt/scripted-nodes.ts';
import { robotState } from './vda5050/states.ts';

function stage() {
  const { openLink, connections } = scriptedNodes({});
  const logged: string[] = [];
  const log = (message: string) => void logged.push(message);
  const options = {
    url: URLS[0]!,
    swarm: 'orchard',
    id: 'r1',
    log: { info: log, warn: log },
    onCommand: () => new Promise<never>(() => {}),
    platform: { openLink, timers: systemTimers, wallMs: Date.now, random: systemRandom() },
  };
  const deliver = async (topic: string, payload: string, retained = false) => {
    await vi.advanceTimersByTimeAsync(1000);
    connections[0]!.options.onMessage(topic, Buffer.from(payload), retained);
    await vi.advanceTimersByTimeAsync(1000);
  };
  const lastOn = (end: string) =>
    JSON.parse(connections[0]!.published.findLast(([topic]) => topic.endsWith(end))![1]);
  return { options, logged, deliver, lastOn };
}

test('the seventeenth command in progress is refused', async () => {
  const { options, deliver, lastOn } = stage();
  createTelemetry({ ...options, kind: 'robots' });
  for (let count = 0; count < 17; count += 1)
    await deliver('roost/orchard/robots/r1/cmd/charge', '{}');
  expect(lastOn('/reply').error).toMatchInlineSnapshot(
    `"too many commands are in progress; try again later"`,
  );
});

test('malformed and retained instant actions are refused with the reason', async () => {
  const { options, logged, deliver, lastOn } = stage();
  createVdaFeed({ ...options, version: '3.0', wallMs: Date.now }).state(robotState());
  const { instantActions } = vdaTopics('3.0', 'orchard', 'r1');
  await deliver(instantActions, '{}', true);
  expect(logged.at(-1)).toMatchInlineSnapshot(
    `"VDA 5050: instantActions: retained messages are ignored; send the message without the retain flag"`,
  );
  for (const payload of ['{', '[]', '{"actions":[],"headerId":12}'])
    await deliver(instantActions, payload);
  const errors: { errorDescription: string }[] = lastOn('/state').errors;
  expect(errors.map(({ errorDescription }) => errorDescription)).toMatchInlineSnapshot(`
    [
      "the message is not valid JSON",
      "the message is not a JSON object",
      "timestamp must be a string",
    ]
  `);
});
