/** The ways in which a network can block the UDP link of a swarm with a hub. */

import { describe, expect, test } from 'vitest';
import { UdpNetwork } from '../radio/udp/network.ts';
import {
  alarmed,
  blockedFromTheStart,
  blockedLater,
  ISOLATION,
  restart,
  WITH_HUB,
} from './blocked-udp.ts';
import { SECOND_BROKER_URL } from './machine.ts';
import { FIRST, warnings } from './redundancy.ts';
import { MINUTE_MS, withSwarm } from './virtual-swarm.ts';

const IDLE = { ...WITH_HUB, batteries: [100, 100], speed: 1 };

describe.each<[string, UdpNetwork['filter'], string]>([
  ['dropped everywhere', () => 'drop', 'r2'],
  ['rejected everywhere', () => 'reject', 'r2'],
  ['dropped toward one robot', (_, to) => to === 'r1' && 'drop', 'r1'],
  ['rejected from one robot', (from) => from === 'r1' && 'reject', 'p1'],
  ['dropped at the leader', (...ends) => ends.includes('r2') && 'drop', 'r1'],
  ['dropped at the hub', (...ends) => ends.includes('p1') && 'drop', 'p1'],
  ['dropped between robots', ISOLATION, 'r1'],
])('UDP that is %s', (_, filter, affected) => {
  test('from the start is shown as down, and raises no alarm', () =>
    blockedFromTheStart((network) => Object.assign(network, { filter }), affected));
  test('later raises one alarm', () => blockedLater(filter, affected));
});

test('names that never resolve raise no alarm', () =>
  blockedFromTheStart((network) => network.names.clear(), 'r1'));

test('a name that resolves only sometimes is logged once while UDP is blocked', async () => {
  await withSwarm(IDLE, async (swarm) => {
    const network = new UdpNetwork(swarm);
    network.filter = () => 'drop';
    await swarm.startAll();
    for (let minute = 0; minute < 6; minute += 1) {
      if (!network.names.delete('r1.test')) network.names.set('r1.test', '10.0.0.1');
      await swarm.run(MINUTE_MS);
    }
    const lines = swarm.log.filter(({ message }) => message.includes('r1.test'));
    expect(lines.map(({ from }) => from).sort()).toEqual(['p1', 'r2']);
  });
});

test('without a hub, UDP that never worked raises the alarm', async () => {
  await withSwarm({ ...IDLE, set: [] }, async (swarm) => {
    new UdpNetwork(swarm).filter = () => 'drop';
    await swarm.startAll();
    await swarm.run(MINUTE_MS);
    expect(alarmed(swarm)).toContain('r1');
  });
});

test('a block that begins during a power cut raises the alarm, which clears in an idle swarm', async () => {
  await withSwarm(WITH_HUB, async (swarm) => {
    const network = new UdpNetwork(swarm);
    await swarm.startAll();
    await swarm.eachEnters();
    for (const id of swarm.members) swarm.crash(id);
    network.filter = () => 'drop';
    await swarm.startAll();
    await swarm.eachEnters();
    await swarm.line({ event: 'release' });
    await swarm.run(5000);
    expect(alarmed(swarm)).toEqual(swarm.members);
    network.filter = () => false;
    await swarm.run(15_000);
    expect(alarmed(swarm)).toEqual([]);
  });
});

test('a member with blocked UDP reports all links as down when the broker fails', async () => {
  await withSwarm(IDLE, async (swarm) => {
    new UdpNetwork(swarm).filter = () => 'drop';
    await swarm.startAll();
    await swarm.run(MINUTE_MS);
    swarm.broker.setRoute(swarm.members, 'cut');
    await swarm.run(MINUTE_MS);
    expect(swarm.status('p1').alarmCode).toBe('all-links-down');
  });
});

test.each([
  ['adds UDP', `radio=${FIRST}`],
  ['moves the broker', `radio.mqtt=${SECOND_BROKER_URL}`],
])('a rolling flash that %s raises no alarm on a flashed member', async (_, before) => {
  await withSwarm(IDLE, async (swarm) => {
    new UdpNetwork(swarm);
    for (const id of swarm.members) await swarm.start(id, [before]);
    await swarm.run(MINUTE_MS);
    for (const id of ['p1', 'r1', 'r2']) {
      await restart(swarm, id);
      await swarm.run(2 * MINUTE_MS);
    }
    expect(warnings(swarm)).toEqual([]);
  });
});
