/** Traces of real processes, killed and frozen ones among them, are done again to the last output. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { linesOf } from '../../../sim/replay/lines.ts';
import { type ReplayResult, TraceReplay } from '../../../sim/replay/trace-replay.ts';
import { isRecord } from '../../../src/runtime/trace.ts';
import { LEASE_MS } from './stepped-robot.ts';
import { withSwarm } from './swarm.ts';

async function replay(path: string): Promise<ReplayResult> {
  const replaying = new TraceReplay(null);
  for await (const line of linesOf(path)) replaying.take(line);
  return replaying.end();
}

test.each(['controller', 'hub'] as const)(
  'with guard: %s, the traces of killed, frozen and stopped members replay without differences',
  async (guard) => {
    const options = { name: 'replay', guard, robots: 3, traceFrames: true, telemetry: true };
    await withSwarm(options, async (swarm) => {
      const client = await swarm.connect();
      const published: string[] = [];
      client.on('message', (_, payload) => published.push(JSON.parse(payload.toString()).event));
      await client.subscribeAsync('roost/processes/+/+/event');
      swarm.startAll();
      await swarm.entries(1);
      await swarm.kill('r1');
      swarm.start('r1');
      await swarm.freeze('r2');
      // Longer than a lease.
      await sleep(LEASE_MS + 1000);
      swarm.thaw('r2');
      await swarm.entries(1);
      for (const id of ['r1', 'r2', 'r3']) swarm.process(id).signal('SIGTERM');
      await Promise.all(['r1', 'r2', 'r3'].map((id) => swarm.process(id).ended));
      await swarm.kill('p1');

      await swarm.until('an entry is published', () => published.includes('enter'));
      expect(published.filter(isRecord)).toEqual([]);

      const key = readFileSync(swarm.keyFile, 'utf8').trim();
      for (const id of swarm.members) {
        const path = join(swarm.folder, 'traces', `${id}.ndjson`);
        const result = await replay(path);
        expect([id, result.differences]).toEqual([id, []]);
        expect(result.lives).toBe(id === 'r1' ? 2 : 1);
        expect(result.steps).toBeGreaterThan(50);
        expect(result.outputs).toBeGreaterThan(30);
        expect(readFileSync(path, 'utf8')).not.toContain(key);
      }
    });
  },
);
