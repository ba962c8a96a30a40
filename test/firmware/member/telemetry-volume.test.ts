/** What a robot publishes in a whole day of virtual time, among robots that keep the pads busy. */

import { expect, test } from 'vitest';
import { publishBytes } from '../telemetry/publish-bytes.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, withSwarm } from './virtual-swarm.ts';

const DAY_MS = 24 * 60 * MINUTE_MS;

test('a robot that works, waits and charges publishes less than 10 MB a day', async () => {
  // Slow beats shorten the test. The renewals of docked robots still come every 10 s.
  const set = ['timing.beatMs=5000', 'timing.leaseMs=30000'];
  const options = { batteries: [20, 40, 60, 80, 100], pads: 2, telemetry: true, set };
  await withSwarm({ ...options, guard: 'robots', expectedAlarms: [/./] }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.run(DAY_MS);

    for (const id of swarm.robots) {
      const bytes = ['state', 'event', 'availability']
        .map((leaf) => topicOf(id, leaf))
        .flatMap((topic) => operator.received(topic).map((text) => publishBytes(topic, text)))
        .reduce((sum, each) => sum + each);
      expect(swarm.lines({ from: id, event: 'enter' }).length).toBeGreaterThan(5);
      expect(bytes, id).toBeLessThan(10e6);
      const times = operator.json<{ t: number }>(topicOf(id, 'state')).map(({ t }) => t);
      expect(Math.max(...times.slice(1).map((t, at) => t - times[at]!))).toBeLessThanOrEqual(
        30_001,
      );
    }
  });
}, 300_000);
