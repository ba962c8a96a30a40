/** A gateway between real serial ports and a real broker. test/firmware/member/gateway.test.ts covers its logic. */

import { expect, test } from 'vitest';
import { withSwarm } from './swarm.ts';

/** The fastest of the radios that share a channel. */
const SERIAL = {
  serial: 'driver: transparent, module: sik',
  timing: 'sik',
  waitTimeoutMs: 120_000,
};
const ROBOTS = 'roost/processes/robots';

test('a gateway publishes for robots on a serial radio, and forwards commands to them', async () => {
  await withSwarm({ name: 'gateway', robots: 3, telemetry: true, ...SERIAL }, async (swarm) => {
    const client = await swarm.connect();
    const newest = new Map<string, string>();
    client.on('message', (topic, payload) => newest.set(topic, payload.toString()));
    await client.subscribeAsync(`${ROBOTS}/#`);
    const json = (path: string) => JSON.parse(newest.get(`${ROBOTS}/${path}`) ?? '{}');
    const allAre = (availability: string) =>
      swarm.robots.every((id) => newest.get(`${ROBOTS}/${id}/availability`) === availability);

    swarm.startAll();
    await swarm.until(
      'the gateway publishes every robot',
      () => allAre('online') && swarm.robots.every((id) => json(`${id}/state`).via === 'p1'),
    );
    await swarm.line('a robot enters', ({ event }) => event === 'enter', 0);

    await client.publishAsync(`${ROBOTS}/r1/cmd/hold`, '{"transaction":"t1"}');
    await swarm.until('r1 answers', () => 'status' in json('r1/cmd/hold/reply'));
    expect(json('r1/cmd/hold/reply')).toMatchObject({ status: 'ok', transaction: 't1' });

    await swarm.kill('p1');
    await swarm.until('the broker reports every robot offline', () => allAre('offline'));
    expect(swarm.judge({ robots: [], expectedAlarms: ['no-majority'] })).toEqual([]);
  });
});
