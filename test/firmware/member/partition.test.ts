/** Members that lose the broker, or reach it late. */

import { describe, expect, test } from 'vitest';
import type { TraceLine } from '../../integration/processes/judge.ts';
import { inCampaign, sampled } from '../../support/campaign.ts';
import { withSwarm } from './virtual-swarm.ts';

/** Every robot has to charge several times, so a charge takes 6 s and work takes 18 s. */
const FIVE_ROBOTS = { batteries: [38, 46, 54, 62, 70], speed: 300 };
/** The minority includes the leader, which has the highest rank. */
const MINORITY = ['r1', 'r5'];
const MAJORITY = ['r2', 'r3', 'r4'];

const isMinorityEntry = ({ event, from }: TraceLine) =>
  event === 'enter' && MINORITY.includes(from);

sampled(describe).each(['controller', 'robots'] as const)('with a pad guarded by %s', (guard) => {
  test('the majority elects a leader, and waits for a charging robot that has fallen silent', async () => {
    const expectedAlarms = ['robot-left-on-pad'] as const;
    await withSwarm({ ...FIVE_ROBOTS, guard, expectedAlarms }, async (swarm) => {
      await swarm.startAll();
      await swarm.eachEnters();
      await swarm.leads('r5');
      await swarm.nextCharge(['r1']);
      const silent = swarm.mark();
      swarm.broker.setRoute(MINORITY, 'blackhole');

      const exit = await swarm.line({ event: 'exit', from: 'r1' }, silent);
      expect(exit.reason).toBe('not-renewed');
      await swarm.leads('r4');
      await swarm.run(10_000);
      expect(swarm.lines({ event: 'enter' }, silent)).toEqual([]);

      const healed = swarm.mark();
      swarm.broker.setRoute(MINORITY, 'up');
      await swarm.leads('r5');
      await swarm.eachEnters(swarm.robots, healed);
    });
  });

  test('a disconnected minority stays off the pad until it is back', async () => {
    await withSwarm({ ...FIVE_ROBOTS, guard }, async (swarm) => {
      await swarm.startAll();
      await swarm.leads('r5');
      await swarm.nextCharge(MAJORITY);
      const cut = swarm.mark();
      swarm.broker.setRoute(MINORITY, 'cut');

      await swarm.eachEnters(MAJORITY);
      await swarm.eachEnters(MAJORITY);
      expect(swarm.lines(isMinorityEntry, cut)).toEqual([]);

      swarm.broker.setRoute(MINORITY, 'up');
      await swarm.eachEnters();
    });
  });
});

inCampaign(() => {
  test('members whose frames are late by several slots still charge', async () => {
    await withSwarm(FIVE_ROBOTS, async (swarm) => {
      await swarm.startAll();
      await swarm.eachEnters();
      for (const delayMs of [150, 400, 0]) {
        swarm.broker.setDelay([...MINORITY, 'p1'], delayMs);
        await swarm.eachEnters();
      }
    });
  });
});

inCampaign(() => {
  test('a robot leaves a pad that has fallen silent when its lease ends', async () => {
    await withSwarm({ batteries: [30, 30, 30] }, async (swarm) => {
      await swarm.startAll();
      const { from: robot } = await swarm.nextCharge();
      const silent = swarm.mark();
      swarm.broker.setRoute(['p1'], 'blackhole');
      const exit = await swarm.line({ event: 'exit', from: robot });
      expect(exit.reason).toBe('not-renewed');
      expect(swarm.lines({ event: 'enter' }, silent)).toEqual([]);

      swarm.broker.setRoute(['p1'], 'up');
      await swarm.eachEnters();
    });
  });
});
