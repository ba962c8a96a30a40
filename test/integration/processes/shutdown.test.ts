/** `roost shutdown` against real members. test/firmware/member/upkeep.test.ts covers the order of stopping. */

import { expect, test } from 'vitest';
import { stoppedText } from '../../../tools/shutdown/action.ts';
import { roost } from '../../bin/run-roost.ts';
import { PATIENT, withSwarm } from './swarm.ts';

test('roost shutdown ends every member with exit code 0', async () => {
  const options = { name: 'shutdown', robots: 3, telemetry: true, chargeMs: 900, timing: PATIENT };
  await withSwarm(options, async (swarm) => {
    const client = await swarm.connect();
    const online = new Set<string>();
    client.on('message', (topic, payload) => {
      if (payload.toString() === 'online') online.add(topic);
    });
    await client.subscribeAsync('roost/processes/+/+/availability');
    swarm.startAll();
    await swarm.until('every member connects', () => online.size === swarm.members.length);
    await swarm.someoneInside();

    const { code, stdout, stderr } = await roost(['shutdown', '-c', swarm.file, '--json']);
    expect(code, stderr).toBe(0);
    const { stopped, absent, left, tookMs } = JSON.parse(stdout);
    expect(stopped.toSorted()).toEqual(swarm.members.toSorted());
    expect({ absent, left }).toEqual({ absent: [], left: {} });
    const withoutTime = (text: string) => text.replace(/ in \d.*/g, '');
    expect(withoutTime(stderr)).toContain(withoutTime(stoppedText(4, tookMs)));
    for (const id of swarm.members)
      expect(await swarm.process(id).ended).toEqual({ code: 0, signal: null });
    expect(swarm.judge({ robots: [], expectedAlarms: ['no-majority'] })).toEqual([]);
  });
});
