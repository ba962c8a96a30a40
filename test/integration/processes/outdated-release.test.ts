/** A member of a release that is too old to be safe takes no part, and the others name it. */

import { expect, test } from 'vitest';
import { RELEASES } from '../../released/releases.ts';
import { programOf } from './release-suite.ts';
import { type Launch, roost, withSwarm } from './swarm.ts';

const old = programOf(RELEASES.find(({ name }) => name === '0.5.0')!);
const launch: Launch = (id, args) => (id === 'r2' ? old : roost)(id, args);

test('a robot of 0.5.0 gets no turn, and is named, while the others charge', async () => {
  await withSwarm({ name: 'outdated', robots: 3, telemetry: true, launch }, async (swarm) => {
    const client = await swarm.connect();
    const reasons = new Set<string>();
    client.on('message', (_, payload) => {
      for (const { code, reason } of JSON.parse(`${payload}`).alarms ?? [])
        if (code === 'wire-version-mismatch') reasons.add(reason);
    });
    await client.subscribeAsync('roost/+/pads/p1/state');
    swarm.startAll();
    await swarm.entries(3, ['r1', 'r3']);
    await swarm.until('p1 raises the alarm', () => reasons.size > 0);
    expect([...reasons]).toEqual([expect.stringMatching(/\br2\b.*0\.7\.0/)]);
    const ofOld = swarm.lines().filter(({ from }) => from === 'r2');
    expect(ofOld.map(({ event }) => event)).toContain('boot');
    expect(ofOld.map(({ event }) => event)).not.toContain('enter');
  });
});
