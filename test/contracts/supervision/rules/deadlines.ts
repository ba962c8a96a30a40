/** A robot that does not get onto the pad is called off and named, and retries after growing pauses. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, isNamed, LOW_PERCENT, type Scenario } from '../scenario.ts';
import type { Swarm, SwarmOptions } from '../swarm.ts';
import type { Defects } from '../world.ts';
import { DRIVE_MS } from '../worlds/chassis.ts';

const DEADLINES_MS: readonly [name: string, ms: number, options: SwarmOptions][] = [
  ['the default deadline', 10 * SECOND_MS + 10 * MINUTE_MS, { needs: ['never arrives'] }],
  [
    'the configured deadline',
    MINUTE_MS,
    { needs: ['never arrives'], charging: { approachMs: MINUTE_MS } },
  ],
  [
    'the deadline for its stated travel time',
    10 * SECOND_MS + 10 * DRIVE_MS,
    { needs: ['never arrives', 'states its travel time'] },
  ],
];

const FAILURES: readonly [name: string, defects: Partial<Defects>, options: SwarmOptions][] = [
  [
    'never arrives',
    { isBlocked: true },
    { needs: ['never arrives'], charging: { approachMs: MINUTE_MS } },
  ],
  ['misses every time', { misses: true }, { needs: ['misses'] }],
];

/** Sends r1 to the pad with a defect, and returns when it was told to approach. */
async function setOut(swarm: Swarm, defects: Partial<Defects>): Promise<number> {
  const { r1 } = swarm;
  r1.inject(defects);
  swarm.order(r1, 'resume');
  await swarm.until('r1 approaches', MINUTE_MS, () => r1.lastCommand === 'approach');
  return swarm.nowMs;
}

const WAITING: SwarmOptions = { percent: LOW_PERCENT, isHeld: true };

export const DEADLINES: readonly Scenario[] = [
  ...DEADLINES_MS.map(
    ([deadline, ms, options]): Scenario => ({
      title: `a robot that never arrives is called off at ${deadline}, and the next robot charges`,
      ...WAITING,
      ...options,
      async run(swarm) {
        const { r1, r2 } = swarm;
        const startMs = await setOut(swarm, { isBlocked: true });
        swarm.order(r2, 'charge');
        await swarm.pass(ms - 5 * SECOND_MS);
        expect(r1.commandsSince(startMs + 1)).not.toContain('leave');
        await swarm.until('r1 is called off', 10 * SECOND_MS, () => r1.lastCommand !== 'approach');
        await isNamed(swarm, SECOND_MS);
        await charges(swarm, r2);
        expect(r1.truth.isDriving).toBe(false);
      },
    }),
  ),
  {
    title: 'the deadline follows the travel time of earlier visits',
    needs: ['never arrives'],
    percent: LOW_PERCENT,
    async run(swarm) {
      const { r1 } = swarm;
      await charges(swarm, r1);
      swarm.order(r1, 'hold');
      swarm.order(r1, 'release');
      await swarm.pass(MINUTE_MS);
      await setOut(swarm, { isBlocked: true });
      await isNamed(swarm, 20 * SECOND_MS + 10 * DRIVE_MS);
    },
  },
  {
    title: 'a robot that misses every time is named, and the next robot charges',
    ...WAITING,
    needs: ['misses'],
    async run(swarm) {
      await setOut(swarm, { misses: true });
      await isNamed(swarm, 15 * MINUTE_MS);
      swarm.order(swarm.r2, 'charge');
      await charges(swarm, swarm.r2, 4 * MINUTE_MS);
    },
  },
  {
    title: 'a robot that misses once docks in the same turn, without an alarm that names it',
    ...WAITING,
    needs: ['misses'],
    async run(swarm) {
      const { r1, r2 } = swarm;
      await setOut(swarm, { misses: true });
      swarm.order(r2, 'charge');
      await swarm.until('r1 tries again', 2 * MINUTE_MS, () => r1.timesOf('approach').length > 1);
      r1.repair();
      await charges(swarm, r1);
      expect(r2.timesOf('approach')).toEqual([]);
      expect(swarm.alarmsOf(r1).join()).not.toContain('r1');
    },
  },
  ...FAILURES.map(
    ([failure, defects, options]): Scenario => ({
      title: `a robot that ${failure} retries after growing pauses, and charges once it can`,
      ...WAITING,
      ...options,
      async run(swarm) {
        const { r1 } = swarm;
        await setOut(swarm, defects);
        await swarm.until(
          'r1 has retried three times',
          60 * MINUTE_MS,
          () => r1.retryPausesMs.length >= 3,
        );
        const [first, second, third] = r1.retryPausesMs;
        expect(second).toBeGreaterThan(1.2 * first!);
        expect(third).toBeGreaterThan(1.2 * second!);
        r1.repair();
        await charges(swarm, r1, 45 * MINUTE_MS);
        expect(swarm.status(r1).alarm).toBeNull();
      },
    }),
  ),
];
