/** A cooling battery or a brief fault leads to waiting or returning, and the pad is not blamed. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, type Scenario } from '../scenario.ts';
import type { Situation } from '../situations.ts';
import type { Swarm } from '../swarm.ts';

const KINDS: readonly [name: Situation, pause: 'announced' | 'alarm'][] = [
  ['announced pause', 'announced'],
  ['pause with an alarm', 'alarm'],
];

/** r1 would not ask for a pad at this level, so only an unfinished charge brings it back. */
const PERCENT = 75;

async function beginCharge(swarm: Swarm): Promise<void> {
  swarm.order(swarm.r1, 'charge');
  await charges(swarm, swarm.r1);
  await swarm.pass(MINUTE_MS);
}

async function finishesCharge(swarm: Swarm, withinMs = 12 * MINUTE_MS): Promise<void> {
  await swarm.until('r1 is charged', withinMs, () => swarm.r1.truth.percent >= 86);
  expect(swarm.alarms.filter(({ reason }) => reason.includes('no charge'))).toEqual([]);
}

export const PAUSES: readonly Scenario[] = [
  ...KINDS.flatMap(([situation, pause]): Scenario[] => [
    {
      title: `${situation}: the robot stays on the pad while no other waits`,
      needs: [situation],
      percent: PERCENT,
      async run(swarm) {
        const { r1 } = swarm;
        await beginCharge(swarm);
        const { nowMs } = swarm;
        await r1.injectFor(15 * MINUTE_MS, { pause });
        await finishesCharge(swarm);
        expect(r1.commandsSince(nowMs)).not.toContain('leave');
      },
    },
    {
      title: `${situation}: the robot makes room for another, and returns`,
      needs: [situation],
      percent: PERCENT,
      async run(swarm) {
        const { r1, r2 } = swarm;
        await beginCharge(swarm);
        r1.inject({ pause });
        swarm.order(r2, 'charge');
        await charges(swarm, r2, 6 * MINUTE_MS);
        r1.repair();
        swarm.order(r2, 'release');
        await finishesCharge(swarm, 20 * MINUTE_MS);
      },
    },
  ]),
  ...[2, 30].map(
    (seconds): Scenario => ({
      title: `a charge continues after a fault of ${seconds} s on the pad`,
      needs: ['fault'],
      percent: PERCENT,
      async run(swarm) {
        const { r1 } = swarm;
        await beginCharge(swarm);
        await r1.injectFor(seconds * SECOND_MS, { hasFault: true });
        await finishesCharge(swarm);
      },
    }),
  ),
];
