/** Measures what robots publish while they keep the pads busy. */

import { expect } from 'vitest';
import { publishBytes } from '../telemetry/publish-bytes.ts';
import { Operator, topicOf } from './operator.ts';
import { MINUTE_MS, withSwarm } from './virtual-swarm.ts';

const MAX_BYTES_PER_HOUR = 10e6 / 24;

/** Checks each robot's volume and the gaps between its states. Returns each robot's admissions. */
export async function expectLowVolume(hours: number): Promise<number[]> {
  // Slow beats shorten the test. The renewals of docked robots still come every 10 s.
  const set = ['timing.beatMs=5000', 'timing.leaseMs=30000'];
  const options = { batteries: [20, 40, 60, 80, 100], pads: 2, telemetry: true, set };
  const admissions: number[] = [];
  await withSwarm({ ...options, guard: 'robots', expectedAlarms: [/./] }, async (swarm) => {
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.run(hours * 60 * MINUTE_MS);

    for (const id of swarm.robots) {
      const bytes = ['state', 'event', 'availability']
        .map((leaf) => topicOf(id, leaf))
        .flatMap((topic) => operator.received(topic).map((text) => publishBytes(topic, text)))
        .reduce((sum, each) => sum + each);
      expect(bytes, id).toBeLessThan(hours * MAX_BYTES_PER_HOUR);
      const times = operator.json<{ t: number }>(topicOf(id, 'state')).map(({ t }) => t);
      const gaps = times.slice(1).map((t, at) => t - times[at]!);
      expect(Math.max(...gaps)).toBeLessThanOrEqual(30_001);
      admissions.push(swarm.lines({ from: id, event: 'enter' }).length);
    }
  });
  return admissions;
}
