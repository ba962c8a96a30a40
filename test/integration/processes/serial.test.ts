/**
 * Swarms without a network: real processes with the real serialport package on ports of the virtual ether,
 * through each of the three drivers, with all that happens to radios.
 *
 * They run side by side: on slow radios members mostly wait.
 */

import { expect, test } from 'vitest';
import { compare } from './judge.ts';
import { withSwarm } from './swarm.ts';

test.concurrent.each([
  [5, 'transparent', 'hc12'],
  [3, 'reyax', 'lora-sf7'],
  [3, 'xbee', 'hc12'],
])(
  '%i robots share a pad through the %s driver with %s timing, despite crashes, loss and jamming',
  async (robots, driver, profile) => {
    const options = {
      name: `serial-${driver}`,
      robots,
      serial: `driver: ${driver}`,
      // A third of what the profiles have: nobody is to wait long for those who are gone.
      timing: `{ profile: ${profile}, leaseMs: 6000 }`,
      waitTimeoutMs: 120_000,
      timeoutMs: 885_000,
    };
    await withSwarm(options, async (swarm) => {
      swarm.startAll();
      await swarm.entries(1, swarm.busy, 0);

      const killed = await swarm.someoneInside();
      await swarm.kill(killed);
      await swarm.entries(1, swarm.busyBut(killed));
      swarm.start(killed);

      await swarm.ether.send('loss 20');
      await swarm.entries(1);
      await swarm.ether.send('loss 0');

      const unplugged = await swarm.someoneInside();
      await swarm.ether.send(`unplug ${unplugged}`);
      const deaf = swarm.mark();
      await swarm.entries(1, swarm.busyBut(unplugged));
      // A robot without a radio stays off the pad. Only a grant from before the first other entry can have reached it.
      const entries = swarm
        .lines()
        .slice(deaf)
        .filter(({ event }) => event === 'enter');
      const granted = entries.sort((a, b) => compare(a.fence!, b.fence!)).map(({ from }) => from);
      expect(granted.slice(granted.findIndex((robot) => robot !== unplugged))).not.toContain(
        unplugged,
      );
      await swarm.ether.send(`plug ${unplugged}`);

      await swarm.ether.send('jam 7s');
      await swarm.entries(1);
      // Elections may fail while the channel is jammed.
      expect(swarm.judge({ expectedAlarms: ['no-majority'] })).toEqual([]);
    });
  },
  900_000,
);
