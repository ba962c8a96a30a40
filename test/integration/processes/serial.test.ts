/**
 * Swarms without a network: real processes with the real serialport package on ports of the virtual ether,
 * through each of the three drivers, with all that happens to radios.
 *
 * They run side by side: on slow radios members mostly wait.
 */

import { expect, test } from 'vitest';
import { isLeftOnPad } from './attendant.ts';
import { byTime } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

/** Silences a robot on the pad, which then admits no other robot and reports this one. */
async function silenceOnPad(swarm: Swarm, id: string, silence: () => unknown): Promise<void> {
  const finishCharge = swarm.holdCharge(id);
  await swarm.line(`${id} renews`, ({ event, from }) => event === 'renew' && from === id);
  const entry = swarm.entryOf(id);
  await silence();
  finishCharge();
  await swarm.line(`the pad reports ${id}`, isLeftOnPad, entry);
  const entries = swarm.lines().filter(({ event }) => event === 'enter');
  expect(byTime(entries).at(-1)!.from).toBe(id);
}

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

      await silenceOnPad(swarm, 'r1', () => swarm.kill('r1'));
      swarm.start('r1');

      await swarm.ether.send('loss 20');
      await swarm.entries(1);
      await swarm.ether.send('loss 0');

      await silenceOnPad(swarm, 'r2', () => swarm.ether.send('unplug r2'));
      await swarm.ether.send('plug r2');

      await swarm.ether.send('jam 7s');
      await swarm.entries(1);
      // Elections may fail while the channel is jammed.
      expect(swarm.judge({ expectedAlarms: ['no-majority'] })).toEqual([]);
    });
  },
  900_000,
);
