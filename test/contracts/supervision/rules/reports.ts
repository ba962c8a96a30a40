/** A bad field does not discard its report, and stale data becomes unknown. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, LOW_PERCENT, type Scenario, stops, works } from '../scenario.ts';
import type { Situation } from '../situations.ts';
import type { Defects } from '../world.ts';

const SILENCES: readonly [name: string, needs: Situation, defects: Partial<Defects>][] = [
  ['sends only garbage', 'garbage', { sendsGarbage: true }],
  ['stops reporting its battery', 'silent gauge', { isGaugeSilent: true }],
];

export const REPORTS: readonly Scenario[] = [
  {
    title: 'a gauge that reads 101 % means full, and the robot frees the pad',
    needs: ['level above 100'],
    percent: 85,
    async run(swarm) {
      const { r1, r2 } = swarm;
      swarm.order(r1, 'charge');
      await charges(swarm, r1);
      swarm.order(r2, 'charge');
      r1.inject({ gaugeShows: 101 });
      await swarm.pass(10 * SECOND_MS);
      expect(swarm.status(r1).battery).toBe(100);
      await charges(swarm, r2, 10 * MINUTE_MS);
    },
  },
  {
    title: 'a robot with one bad field in every report charges and frees the pad',
    needs: ['bad field'],
    percent: 85,
    async run(swarm) {
      const { r1, r2 } = swarm;
      r1.inject({ hasBadField: true });
      swarm.order(r1, 'charge');
      await charges(swarm, r1);
      swarm.order(r2, 'charge');
      await charges(swarm, r2, 6 * MINUTE_MS);
      expect(r1.truth.percent).toBeGreaterThan(88);
      await works(swarm);
    },
  },
  ...SILENCES.flatMap(([silence, situation, defects]): Scenario[] => [
    {
      title: `a robot that ${silence} is stopped with an alarm and an unknown level`,
      needs: [situation],
      async run(swarm) {
        const { r1 } = swarm;
        await swarm.pass(MINUTE_MS);
        r1.inject(defects);
        await stops(swarm, 2 * MINUTE_MS);
        await swarm.pass(10 * SECOND_MS);
        expect(swarm.alarmsOf(r1)).not.toEqual([]);
        expect(swarm.status(r1).battery).toBeNull();
        r1.repair();
        await works(swarm);
        expect(swarm.status(r1).battery).not.toBeNull();
      },
    },
    {
      title: `no robot is sent onto a charging robot that ${silence}`,
      needs: [situation],
      percent: LOW_PERCENT,
      async run(swarm) {
        const { r1, r2 } = swarm;
        await charges(swarm, r1);
        swarm.order(r2, 'charge');
        r1.inject(defects);
        await swarm.until('r2 is sent, or five minutes pass', 6 * MINUTE_MS, () => {
          return r2.lastCommand === 'approach' || swarm.nowMs > r1.dockingsMs[0]! + 5 * MINUTE_MS;
        });
        expect(r1.isOnPad && r2.lastCommand === 'approach').toBe(false);
        expect(swarm.alarmsOf(r1)).not.toEqual([]);
      },
    },
  ]),
];
