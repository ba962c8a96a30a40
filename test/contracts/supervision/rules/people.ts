/** A robot that a person has parked, plugged in or disabled stands still, and ends up charged. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../../support/clock.ts';
import { charges, LOW_PERCENT, type Scenario, standsStill } from '../scenario.ts';
import type { Swarm } from '../swarm.ts';

/** `begin` brings r1 into the situation in which it is disabled. */
function disabledWhile(situation: string, begin: (swarm: Swarm) => Promise<void>): Scenario {
  return {
    title: `a robot that is disabled while it ${situation} stands still until enable`,
    async run(swarm) {
      const { r1 } = swarm;
      await begin(swarm);
      swarm.order(r1, 'disable');
      const { pad } = r1.truth;
      await standsStill(swarm, 2 * MINUTE_MS);
      expect(r1.truth.pad).toBe(pad);
      swarm.order(r1, 'enable');
      await swarm.pass(MINUTE_MS);
      swarm.order(r1, 'charge');
      await charges(swarm, r1);
    },
  };
}

function drives(swarm: Swarm, verb: 'charge' | 'release'): Promise<void> {
  swarm.order(swarm.r1, verb);
  return swarm.until('r1 drives', MINUTE_MS, () => swarm.r1.truth.isDriving);
}

async function dock(swarm: Swarm): Promise<void> {
  swarm.order(swarm.r1, 'charge');
  await charges(swarm, swarm.r1);
}

export const PEOPLE: readonly Scenario[] = [
  {
    title: 'a low robot on a cable is not driven, and docks once it is unplugged',
    needs: ['cable'],
    percent: LOW_PERCENT - 10,
    isHeld: true,
    async run(swarm) {
      const { r1 } = swarm;
      await swarm.pass(10 * SECOND_MS);
      r1.inject({ isOnCable: true });
      await swarm.pass(20 * SECOND_MS);
      const { nowMs } = swarm;
      swarm.order(r1, 'resume');
      await swarm.pass(2 * MINUTE_MS);
      expect(r1.commandsSince(nowMs)).toEqual([]);
      expect(r1.truth).toMatchObject({ pad: null, isDriving: false });
      expect(r1.truth.isWorking).not.toBe(true);
      r1.repair();
      await charges(swarm, r1);
    },
  },
  {
    title: 'a parked robot stays docked, makes room for another, and works only after resume',
    percent: 85,
    async run(swarm) {
      const { r1, r2 } = swarm;
      await swarm.pass(SECOND_MS);
      const { nowMs } = swarm;
      swarm.order(r1, 'park');
      await charges(swarm, r1);
      await swarm.pass(10 * MINUTE_MS);
      expect(r1.commandsSince(nowMs)).toEqual(['stop', 'approach']);
      swarm.order(r2, 'charge');
      await charges(swarm, r2);
      expect(r1.truth.isWorking).not.toBe(true);
      swarm.order(r2, 'release');
      await swarm.until('r1 is back', 5 * MINUTE_MS, () => r1.truth.pad !== null);
      expect(r1.commandsSince(nowMs)).not.toContain('work');
      swarm.order(r1, 'resume');
      await swarm.until('r1 works', MINUTE_MS, () => r1.commandsSince(nowMs).includes('work'));
    },
  },
  disabledWhile('works', (swarm) => swarm.pass(10 * SECOND_MS)),
  disabledWhile('approaches', (swarm) => drives(swarm, 'charge')),
  disabledWhile('charges', dock),
  disabledWhile('undocks', (swarm) => dock(swarm).then(() => drives(swarm, 'release'))),
];
