/** A swarm with a hub on a network that blocks UDP, in virtual time. */

import { expect } from 'vitest';
import { UdpNetwork } from '../radio/udp/network.ts';
import { Operator, topicOf } from './operator.ts';
import { WITH_UDP, warnings } from './redundancy.ts';
import { MINUTE_MS, type VirtualSwarm, withSwarm } from './virtual-swarm.ts';

type Filter = UdpNetwork['filter'];

export const WITH_HUB = {
  ...WITH_UDP,
  batteries: [30, 32],
  speed: 30,
  telemetry: true,
  set: ['hub=p1', 'timing=wifi'],
  expectedAlarms: ['no-majority'],
} as const;

export const ISOLATION: Filter = (from, to) => from !== 'p1' && to !== 'p1' && 'drop';

export const alarmed = (swarm: VirtualSwarm): string[] =>
  swarm.members.filter((id) => swarm.status(id).alarms?.some(({ code }) => code === 'link-down'));

export async function restart(swarm: VirtualSwarm, id: string, set: string[] = []): Promise<void> {
  swarm.stop(id, 'SIGTERM');
  await swarm.stopped(id);
  await swarm.start(id, set);
}

async function restartAndCharge(swarm: VirtualSwarm): Promise<void> {
  for (const id of swarm.members) {
    await restart(swarm, id);
    await swarm.run(MINUTE_MS);
  }
  await swarm.eachEnters();
}

/** Checks that no member warns, and that the state of `affected` shows the link as down. */
export async function blockedFromTheStart(
  block: (network: UdpNetwork) => unknown,
  affected: string,
): Promise<void> {
  await withSwarm(WITH_HUB, async (swarm) => {
    block(new UdpNetwork(swarm));
    const operator = new Operator(swarm);
    await swarm.startAll();
    await swarm.eachEnters();
    await restartAndCharge(swarm);
    const logged = swarm.log.length;
    await swarm.run(5 * MINUTE_MS);
    expect(swarm.log.slice(logged)).toEqual([]);
    expect(warnings(swarm)).toEqual([]);
    expect(operator.json(topicOf(affected, 'state')).at(-1)).toMatchObject({
      alarm: null,
      links: [{ up: true }, { name: 'udp', up: false }],
    });
  });
}

/** Checks that each member warns at most once, and that its alarm lasts until it restarts. */
export async function blockedLater(filter: Filter, affected: string): Promise<void> {
  await withSwarm(WITH_HUB, async (swarm) => {
    const network = new UdpNetwork(swarm);
    await swarm.startAll();
    await swarm.eachEnters();
    network.filter = filter;
    await swarm.run(15 * MINUTE_MS);
    const ids = alarmed(swarm).sort();
    expect(ids).toContain(affected);
    await restartAndCharge(swarm);
    expect(
      warnings(swarm)
        .map(({ from }) => from)
        .sort(),
    ).toEqual(ids);
  });
}
