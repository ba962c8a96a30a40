import { expect, test } from 'vitest';
import { isLeftOnPad } from './attendant.ts';
import { byTime, FROZEN_ON_PAD, type TraceLine } from './judge.ts';
import { type Swarm, withSwarm } from './swarm.ts';

/** A robot falls asleep while it charges. On a busy machine it may have left by then: another does. */
async function freezeInside(swarm: Swarm): Promise<{ sleeper: string; asleep: number }> {
  for (;;) {
    const sleeper = await swarm.someoneInside();
    const charges = ({ from, phase }: TraceLine) => from === sleeper && phase === 'charging';
    await swarm.line('it charges', charges, swarm.entryOf(sleeper));
    const asleep = await swarm.freeze(sleeper);
    if (swarm.isOpen(sleeper)) return { sleeper, asleep };
    swarm.thaw(sleeper);
  }
}

/** Freezes a charging robot until its pad reports it. Returns the reason with which the thawed robot exits. */
async function sleepThroughLease(swarm: Swarm): Promise<string> {
  const { sleeper, asleep } = await freezeInside(swarm);
  await swarm.line('the pad reports it', isLeftOnPad, asleep);
  const entries = swarm.lines().filter(({ event }) => event === 'enter');
  expect(byTime(entries).at(-1)!.from).toBe(sleeper);
  swarm.thaw(sleeper);
  const leaves = ({ event, from }: TraceLine) => event === 'exit' && from === sleeper;
  const exit = await swarm.line(`${sleeper} leaves`, leaves, asleep);
  await swarm.entries(1, swarm.busy, asleep);
  return exit.reason!;
}

test.concurrent.each(['controller', 'robots'] as const)(
  'the swarm recovers from a frozen occupant and a frozen leader, with guard: %s',
  async (guard) => {
    const leader = 'r4';
    const options = {
      name: `freeze-${guard}`,
      guard,
      robots: 4,
      chargeMs: 900,
      tireless: [leader],
    };
    await withSwarm(options, async (swarm) => {
      swarm.startAll();
      await swarm.entries(1);
      // If the signal arrives just as the charge ends, the robot reports that end instead.
      const endsByLease = async () => (await sleepThroughLease(swarm)) === 'lease-over';
      await swarm.until('a thawed robot exits with lease-over', endsByLease);

      // The leader sleeps until there is another.
      await swarm.leads(leader);
      const asleep = await swarm.freeze(leader);
      await swarm.until('another robot leads', () => swarm.leader() !== leader);
      await swarm.entries(1, swarm.busy, asleep);
      const awake = swarm.mark();
      swarm.thaw(leader);
      await swarm.leads(leader);
      await swarm.entries(1, swarm.busy, awake);
      expect(swarm.judge({ expectedAlarms: FROZEN_ON_PAD })).toEqual([]);
    });
  },
);
