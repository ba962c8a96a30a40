/** `stop` holds until its cause is gone, and an unfulfilled `leave` is repeated. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, LOW_PERCENT, type Scenario, standsStill, stops, works } from '../scenario.ts';
import type { Swarm, SwarmOptions } from '../swarm.ts';
import type { Defects } from '../world.ts';

const CAUSES: readonly [name: string, options: SwarmOptions, defects: Partial<Defects>][] = [
  ['a fault', { needs: ['fault'] }, { hasFault: true }],
  ['a lost gauge', { needs: ['lost gauge'] }, { gaugeShows: null }],
];

const CRITICAL: SwarmOptions = { percent: 7, isHeld: true };

/** Makes r1 leave the pad while its base refuses, with r2 in the queue. */
async function refuseToLeave(swarm: Swarm): Promise<void> {
  const { r1, r2 } = swarm;
  await charges(swarm, r1);
  swarm.order(r2, 'charge');
  r1.inject({ refusesLeave: true });
  swarm.order(r1, 'hold');
  swarm.order(r1, 'release');
}

export const DESIRED_STATE: readonly Scenario[] = [
  ...CAUSES.flatMap(([cause, options, defects]): Scenario[] => [
    {
      title: `a robot with ${cause} stands still, also after resume, and works once that ends`,
      ...options,
      async run(swarm) {
        swarm.r1.inject(defects);
        await stops(swarm);
        await standsStill(swarm, 3 * MINUTE_MS);
        swarm.order(swarm.r1, 'resume');
        expect(swarm.r1.lastCommand).toBe('stop');
        await standsStill(swarm, MINUTE_MS);
        expect(swarm.alarmsOf(swarm.r1)).not.toEqual([]);
        swarm.r1.repair();
        await works(swarm, 2 * MINUTE_MS);
      },
    },
    {
      title: `a robot with ${cause} stands still through a shutdown`,
      ...options,
      async run(swarm) {
        swarm.r1.inject(defects);
        await stops(swarm);
        swarm.shutDown(swarm.r1);
        expect(swarm.r1.lastCommand).toBe('stop');
        await standsStill(swarm, 30 * SECOND_MS);
      },
    },
  ]),
  {
    title: 'a robot on hold with a critical battery stands still, and charges after resume',
    ...CRITICAL,
    async run(swarm) {
      await stops(swarm);
      await standsStill(swarm, 3 * MINUTE_MS);
      swarm.order(swarm.r1, 'resume');
      await charges(swarm, swarm.r1);
    },
  },
  {
    title: 'a robot on hold with a critical battery stands still through a shutdown',
    ...CRITICAL,
    async run(swarm) {
      await stops(swarm);
      swarm.shutDown(swarm.r1);
      expect(swarm.r1.lastCommand).toBe('stop');
      await standsStill(swarm, 30 * SECOND_MS);
    },
  },
  {
    title: 'a robot stands still until the last of two causes is gone',
    ...CRITICAL,
    needs: ['fault'],
    async run(swarm) {
      await stops(swarm);
      await swarm.r1.injectFor(20 * SECOND_MS, { hasFault: true });
      expect(swarm.r1.lastCommand).toBe('stop');
      await standsStill(swarm, 2 * MINUTE_MS);
    },
  },
  {
    title: 'a fault on the way to the pad stops the robot there, and it charges afterwards',
    needs: ['fault while driving'],
    percent: 50,
    async run(swarm) {
      const { r1 } = swarm;
      swarm.order(r1, 'charge');
      await swarm.until('r1 drives', MINUTE_MS, () => r1.truth.isDriving);
      r1.inject({ hasFault: true });
      await stops(swarm);
      await standsStill(swarm, 2 * MINUTE_MS);
      expect(r1.dockingsMs).toEqual([]);
      r1.repair();
      await swarm.until('the fault ends', 2 * MINUTE_MS, () => swarm.status(r1).fault === null);
      await swarm.pass(30 * SECOND_MS);
      swarm.order(r1, 'charge');
      await charges(swarm, r1);
    },
  },
  {
    title: 'a stopped robot that drives off by itself is stopped again',
    ...CRITICAL,
    needs: ['docks by itself', 'fault while driving'],
    async run(swarm) {
      swarm.r1.inject({ hasFault: true });
      await stops(swarm);
      await swarm.pass(10 * SECOND_MS);
      swarm.r1.world.driveTo(0);
      await swarm.pass(5 * SECOND_MS);
      await standsStill(swarm, MINUTE_MS);
      expect(swarm.r1.dockingsMs).toEqual([]);
    },
  },
  {
    title: 'a robot that refuses one leave is told again, and the next robot charges',
    needs: ['refused leave'],
    percent: LOW_PERCENT,
    async run(swarm) {
      await refuseToLeave(swarm);
      await swarm.pass(2 * SECOND_MS);
      expect(swarm.r1.isOnPad).toBe(true);
      swarm.r1.repair();
      await charges(swarm, swarm.r2, 3 * MINUTE_MS);
    },
  },
  ...(['controller', 'contact', 'robots'] as const).map(
    (guard): Scenario => ({
      title: `a robot that refuses to leave for minutes raises an alarm and keeps others off (${guard})`,
      needs: ['refused leave'],
      percent: LOW_PERCENT,
      guard,
      async run(swarm) {
        const { r1, r2 } = swarm;
        await refuseToLeave(swarm);
        await swarm.pass(5 * MINUTE_MS);
        expect(r2.timesOf('approach')).toEqual([]);
        expect(swarm.alarmsOf(r1)).not.toEqual([]);
        expect(r1.timesOf('leave').length).toBeGreaterThanOrEqual(3);
        expect(r1.timesOf('leave').length).toBeLessThan(30);
        r1.repair();
        await charges(swarm, r2, 10 * MINUTE_MS);
      },
    }),
  ),
];
