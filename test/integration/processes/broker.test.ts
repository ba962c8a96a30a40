import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { describeBrokerError } from '../../../firmware/mqtt/broker-errors.ts';
import { type BrokerAddress, parseBrokerUrl } from '../../../firmware/settings/broker-url.ts';
import { ROOST, roost, run } from '../../bin/run-roost.ts';
import { startMosquitto } from '../../support/mosquitto.ts';
import { until } from '../../support/until.ts';
import { withSwarm } from './swarm.ts';

/** What a member logs for this error code of a socket, or return code of a CONNACK. */
const messageFor = (url: string, code: string | number) =>
  describeBrokerError(parseBrokerUrl(url) as BrokerAddress, { code }, null);
const NOT_AUTHORIZED = 5;

test('robots charge after the broker starts late, and after it restarts', async () => {
  await withSwarm({ name: 'broker', robots: 3, telemetry: true }, async (swarm) => {
    await swarm.broker.kill();
    swarm.startAll();
    const said = messageFor(swarm.broker.url, 'ECONNREFUSED');
    for (const id of swarm.members)
      await until(
        `${id} says so`,
        () => swarm.process(id).log().includes(said),
        swarm.waitTimeoutMs,
      );
    await swarm.broker.restart();
    await swarm.entries(1, swarm.busy, 0);

    const inside = await swarm.someoneInside();
    await swarm.broker.kill();
    const isOut = (line: { event: string; from: string }) =>
      line.event === 'exit' && line.from === inside;
    await swarm.line(`${inside} leaves without a broker`, isOut, swarm.entryOf(inside));
    const back = swarm.mark();
    await swarm.broker.restart();
    await swarm.entries(1, swarm.busy, back);
    expect(swarm.judge()).toEqual([]);
    for (const id of swarm.members) expect(swarm.process(id).isAlive()).toBe(true);
  });
});

/** In a network of its own, where no card has an IPv4 address yet. The doctor repeats until Mosquitto answers. */
const WITHOUT_IPV4 = `
ip link set lo up && ip -6 address add fd00::1 dev lo
mosquitto -p 1883 2>/dev/null &
trap "kill $!" EXIT
for _ in 1 2 3 4 5; do rows=$("$@") && break; done
echo "$rows"`;

test('a broker at localhost is found while the machine waits for its IPv4 address', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'roost-localhost-'));
  try {
    expect((await roost(['init'], { cwd: folder })).code).toBe(0);
    const doctor = [ROOST, 'doctor', '--json', '-c', join(folder, 'swarm.yaml')];
    const argv = ['--net', 'sh', '-c', WITHOUT_IPV4, 'sh', ...doctor];
    const { stdout } = await run('unshare', argv);
    // The status would also judge the speed of this machine.
    const radio = {
      check: expect.stringMatching(/^radio/),
      detail: expect.stringMatching(/round trip \d/),
    };
    expect(JSON.parse(stdout).rows).toContainEqual(expect.objectContaining(radio));
  } finally {
    rmSync(folder, { recursive: true });
  }
});

test('a member logs a refused login and keeps running', async () => {
  const strict = await startMosquitto({ users: { swarm: 'right' } });
  try {
    await withSwarm({ name: 'refused', robots: 3 }, async (swarm) => {
      const r1 = swarm.start('r1', { broker: strict.url });
      const said = messageFor(strict.url, NOT_AUTHORIZED);
      await until('it says why', () => r1.log().includes(said), swarm.waitTimeoutMs);
      expect(r1.isAlive()).toBe(true);
      r1.signal('SIGTERM');
      expect(await r1.ended).toEqual({ code: 0, signal: null });
    });
  } finally {
    await strict.dispose();
  }
});
