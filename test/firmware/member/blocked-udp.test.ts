import { expect, test } from 'vitest';
import { UdpNetwork } from '../radio/udp/network.ts';
import { alarmed, ISOLATION, restart, WITH_HUB } from './blocked-udp.ts';
import { withSwarm } from './virtual-swarm.ts';

test('with a hub, blocked UDP raises an alarm only after it has worked, and a restart does not repeat it', async () => {
  await withSwarm({ ...WITH_HUB, batteries: [100, 100], speed: 1 }, async (swarm) => {
    const network = new UdpNetwork(swarm);
    const alarmedWith = async (filter: UdpNetwork['filter']) => {
      network.filter = filter;
      await swarm.run(40_000);
      return alarmed(swarm);
    };
    await swarm.startAll();
    expect(await alarmedWith(() => 'reject')).toEqual([]);
    expect(await alarmedWith(() => false)).toEqual([]);
    expect(await alarmedWith(ISOLATION)).toEqual(['r1']);
    await restart(swarm, 'r1');
    expect(await alarmedWith(ISOLATION)).toEqual([]);
  });
});
