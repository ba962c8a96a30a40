/** A real swarm in which somebody speaks a later wire version: all go on, and say what to do. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { linesOf } from '../../../sim/replay/lines.ts';
import { TraceReplay } from '../../../sim/replay/trace-replay.ts';
import { withSwarm } from './swarm.ts';

const RADIO = 'roost/processes/radio/test';

test('a frame of a later wire version raises one alarm in the log, events, state and trace', async () => {
  const options = { name: 'wire-version', robots: 2, telemetry: true, traceFrames: true };
  await withSwarm(options, async (swarm) => {
    const client = await swarm.connect();
    const states = new Map<string, { alarm: string | null; boot: number }>();
    const told = new Map<string, Record<string, unknown>[]>();
    let later: Buffer | null = null;
    client.on('message', (topic, payload) => {
      const [, , , id = '', what] = topic.split('/');
      if (topic === RADIO) {
        if (later !== null) return;
        later = Buffer.from(payload);
        later[0] = (later[0]! & 0x3f) | (2 << 6);
      } else if (what === 'state') states.set(id, JSON.parse(payload.toString()));
      else {
        const event = JSON.parse(payload.toString());
        // On a busy machine a robot may have another alarm: that it waits.
        if (event.event === 'alarm' && 'wire' in event)
          told.set(id, [...(told.get(id) ?? []), event]);
      }
    });
    await client.subscribeAsync([RADIO, 'roost/processes/+/+/state', 'roost/processes/+/+/event']);
    swarm.startAll();
    await swarm.entries(1);
    expect(swarm.judge()).toEqual([]);
    await swarm.until('a frame is recorded', () => later !== null);

    const reasonOf = (id: string) => told.get(id)![0]!.reason;
    for (let i = 0; i < 20; i += 1) await client.publishAsync(RADIO, later!);
    for (const id of swarm.members) {
      const isTold = () => told.has(id) && states.get(id)?.alarm === reasonOf(id);
      await swarm.until(`${id} reports the alarm`, isTold);
      expect(told.get(id)).toMatchObject([{ event: 'alarm', wire: 2, from: id }]);
      await swarm.until(`${id} logs the alarm`, () =>
        swarm
          .process(id)
          .log()
          .includes(`${reasonOf(id)}`),
      );
    }
    // Nobody minds: robots go on and off the pad.
    await swarm.entries(1);
    for (const id of swarm.members) swarm.process(id).signal('SIGTERM');
    await Promise.all(swarm.members.map((id) => swarm.process(id).ended));

    for (const id of swarm.members) {
      const path = join(swarm.folder, 'traces', `${id}.ndjson`);
      expect(readFileSync(path, 'utf8')).toContain(`"reason":"${reasonOf(id)}"`);
      const replaying = new TraceReplay(null);
      for await (const line of linesOf(path)) replaying.take(line);
      expect(replaying.end().differences).toEqual([]);
    }
  });
});
