/** A zone on a network that carries only as many datagrams as a Wi-Fi access point. */

import { expect } from 'vitest';
import { MINUTE_MS, withSwarm } from '../../member/virtual-swarm.ts';
import { PORT, UdpNetwork } from './network.ts';

export interface Zone {
  readonly robots: number;
  readonly guard: 'controller' | 'robots';
  readonly set?: readonly string[];
}

/** All members start together, then the leader crashes, then the network fails for 30 s. */
export async function expectChargingContinues({ robots, ...zone }: Zone): Promise<void> {
  const batteries = Array.from({ length: robots }, (_, index) => (index % 4 === 0 ? 30 : 90));
  const radio = `{ udp: "%id.test:${PORT}" }`;
  await withSwarm({ batteries, ...zone, radio, expectedAlarms: ['no-majority'] }, async (swarm) => {
    const network = new UdpNetwork(swarm);
    network.capacity = 2000;
    await swarm.startAll();
    await swarm.run(2 * MINUTE_MS);
    expect(swarm.lines({ phase: 'charging' })).toHaveLength(1);

    const crashed = swarm.lines({ event: 'leader' }).at(-1)!.leader;
    const since = swarm.mark();
    swarm.crash(crashed!);
    await swarm.run(MINUTE_MS);
    const followers = new Set(swarm.lines({ event: 'leader' }, since).map(({ from }) => from));
    expect(followers.size).toBe(swarm.members.length - 1);

    network.loss = 1;
    await swarm.run(MINUTE_MS / 2);
    network.loss = 0;
    await swarm.run(MINUTE_MS);
    const leaders = swarm.members
      .filter((id) => id !== crashed)
      .map((id) => swarm.status(id).leader);
    expect([...new Set(leaders)]).toEqual([expect.any(String)]);
    expect(swarm.lines({ event: 'exit' }).filter(({ reason }) => reason !== 'done')).toEqual([]);
    expect(network.overflows).toBe(0);
  });
}
