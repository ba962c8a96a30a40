/** The supervision contract while each function of a Python program in turn raises or hangs. */

import { describe, expect, test } from 'vitest';
import { charges, LOW_PERCENT, works } from '../../contracts/supervision/scenario.ts';
import type { Situation } from '../../contracts/supervision/situations.ts';
import { play, supervisionContract } from '../../contracts/supervision/suite.ts';
import type { Swarm } from '../../contracts/supervision/swarm.ts';
import type { Defects } from '../../contracts/supervision/world.ts';
import { type Mishaps, pythonWorld } from '../../contracts/supervision/worlds/python.ts';
import { MINUTE_MS, SECOND_MS } from '../../support/clock.ts';

const FUNCTIONS = [
  'dock',
  'undock',
  'stop',
  'work',
  'battery',
  'docked',
  'docked_at',
  'charging',
  'status',
];

/** The defects of the contract that a program would experience as an exception or a hang. */
const CAUSES: readonly [Mishaps, Situation, (defects: Defects) => boolean][] = [
  [{ battery: 'raises' }, 'lost gauge', ({ gaugeShows }) => gaugeShows === null],
  [{ battery: 'raises' }, 'silent gauge', ({ isGaugeSilent }) => isGaugeSilent],
  [{ charging: 'hangs' }, 'bad field', ({ hasBadField }) => hasBadField],
  [{ dock: 'hangs' }, 'never arrives', ({ isBlocked }) => isBlocked],
  [{ undock: 'raises' }, 'refused leave', ({ refusesLeave }) => refusesLeave],
  [{ undock: 'hangs' }, 'refused leave', ({ refusesLeave }) => refusesLeave],
];

for (const [mishaps, situation, applies] of CAUSES)
  describe(`with ${JSON.stringify(mishaps)}`, () => {
    const world = pythonWorld((defects) => (applies(defects) ? mishaps : {}));
    supervisionContract('Python', world, (all) =>
      all.filter(({ needs }) => needs?.includes(situation)),
    );
  });

function isLocated(swarm: Swarm, name: string): Promise<void> {
  const pattern = new RegExp(String.raw`\b${name}\(\).* lockstep\.py:\d+`);
  return swarm.until('an alarm has the function and its line', 45 * MINUTE_MS, () =>
    swarm.alarmsOf(swarm.r1).some((text) => pattern.test(text)),
  );
}

describe.each(['raises', 'hangs'] as const)('a function that %s', (mishap) => {
  test.each(FUNCTIONS)('%s() is located, and both robots charge once it recovers', (name) => {
    let mishaps: Mishaps = {};
    const run = async (swarm: Swarm): Promise<void> => {
      const { r1, r2 } = swarm;
      swarm.order(r2, 'hold');
      mishaps = { [name]: mishap };
      await swarm.pass(2 * SECOND_MS);
      swarm.order(r1, 'resume');
      await isLocated(swarm, name);
      await swarm.pass(SECOND_MS);
      if (name.endsWith('dock')) expect(r1.truth.isDriving).toBe(false);
      if (name === 'work') expect(r1.truth.isWorking).toBe(false);
      mishaps = {};
      await swarm.until('r1 is charged', 60 * MINUTE_MS, () => r1.truth.percent >= 64);
      swarm.order(r2, 'charge');
      await charges(swarm, r2, 10 * MINUTE_MS);
      await works(swarm);
      expect(swarm.status(r1).fault).toBeNull();
    };
    const options = { percent: LOW_PERCENT, isHeld: true, charging: { chargeTo: 65 } };
    return play(
      { ...options, run },
      pythonWorld(() => mishaps),
    );
  });

  test.each(['work', 'docked', 'docked_at', 'charging', 'status'])(
    'the robot charges although %s() never recovers',
    (name) => {
      let mishaps: Mishaps = {};
      const run = async (swarm: Swarm): Promise<void> => {
        mishaps = { [name]: mishap };
        await swarm.pass(2 * SECOND_MS);
        swarm.order(swarm.r1, 'resume');
        await swarm.until('r1 is charged', 45 * MINUTE_MS, () => swarm.r1.truth.percent >= 60);
        await isLocated(swarm, name);
      };
      return play(
        { percent: LOW_PERCENT, isHeld: true, run },
        pythonWorld(() => mishaps),
      );
    },
  );
});
