/** Swarms on a `QuirkyBroker`, which also answers for their members. */

import { expect } from 'vitest';
import { type Quirks, QuirkyBroker, RABBITMQ } from '../support/quirky-broker.ts';
import { linkSwarm } from '../tools/link-swarm.ts';

export async function swarmOn(
  scratch: string,
  quirks: Quirks,
  telemetry: object = {},
  more: object = {},
) {
  const broker = await QuirkyBroker.start(quirks);
  const mqtt = broker.url;
  return {
    broker,
    ...linkSwarm(scratch, { mqtt }, { telemetry: { mqtt, ...telemetry }, ...more }),
  };
}

/** Members that obey every command. Returns those that are still running. */
export function runMembers(broker: QuirkyBroker, members: readonly string[]): Set<string> {
  const running = new Set(members);
  broker.onPublish = (topic, payload) => {
    const [, member = '', verb] = /^roost\/farm\/(.+)\/cmd\/(\w+)$/.exec(topic) ?? [];
    if (!running.has(member)) return;
    const { transaction } = JSON.parse(String(payload));
    broker.publish(`${topic}/reply`, JSON.stringify({ status: 'ok', transaction }));
    if (verb !== 'stop') return;
    running.delete(member);
    broker.publish(`roost/farm/${member}/availability`, 'offline', !broker.quirks.noRetain);
  };
  return running;
}

export function setStatus(broker: QuirkyBroker, members: readonly string[], status: string): void {
  for (const member of members) broker.publish(`roost/farm/${member}/availability`, status, true);
}

/** Shuts a swarm down whose last robot is offline, on a broker like RabbitMQ. */
export async function expectShutdown(
  scratch: string,
  zoneCount: number,
  robotsPerZone: number,
): Promise<void> {
  const ids = (zone: number) =>
    Array.from({ length: robotsPerZone }, (_, index) => `r${zone}-${index}`);
  const numbers = Array.from({ length: zoneCount }, (_, zone) => zone);
  const zoneOf = (zone: number) => ({
    robots: ids(zone).map((id) => ({ id, board: 'virtual' })),
    pads: [{ id: `p${zone}`, board: 'virtual' }],
  });
  const zones = Object.fromEntries(numbers.map((zone) => [`z${zone}`, zoneOf(zone)]));
  const layout = { zones, zone: undefined, robots: undefined, pads: undefined };
  const { broker, roost } = await swarmOn(scratch, RABBITMQ, {}, layout);
  const members = numbers.flatMap((zone) => [
    ...ids(zone).map((id) => `robots/${id}`),
    `pads/p${zone}`,
  ]);
  const off = `r${zoneCount - 1}-${robotsPerZone - 1}`;
  setStatus(broker, members, 'online');
  setStatus(broker, [`robots/${off}`], 'offline');
  const running = runMembers(
    broker,
    members.filter((member) => member !== `robots/${off}`),
  );
  const { code, stdout } = await roost('shutdown', '--json');
  const { stopped, absent, left } = JSON.parse(stdout);
  expect([code, stopped.length, absent, left, running.size]).toEqual([
    0,
    members.length - 1,
    [off],
    {},
    0,
  ]);
}
