/** Whatever ends the work calls `stop` first, in Python and with `runRobot`. */

import { describe, expect, test } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../support/clock.ts';
import type { Sloppiness } from './moves.ts';
import { charges, LOW_PERCENT } from './supervision/scenario.ts';
import { play } from './supervision/suite.ts';
import type { Swarm } from './supervision/swarm.ts';
import type { OpenWorld } from './supervision/world.ts';

const CAUSES: Readonly<Record<string, (swarm: Swarm) => unknown>> = {
  'a top-up': ({ r1 }) => r1.inject({ gaugeShows: 48 }),
  'a low battery': ({ r1 }) => r1.inject({ gaugeShows: LOW_PERCENT }),
  async 'a wait for the pad'(swarm) {
    swarm.order(swarm.r2, 'charge');
    await charges(swarm, swarm.r2);
    swarm.order(swarm.r1, 'charge');
  },
  parking: (swarm) => swarm.order(swarm.r1, 'park'),
  'a fault': ({ r1 }) => r1.inject({ hasFault: true }),
  'being put on the pad': ({ r1 }) => r1.world.carry(0),
};

export function restContract(name: string, worldOf: (program: Sloppiness) => OpenWorld): void {
  describe(`the end of work with ${name}`, () => {
    test.each(Object.entries(CAUSES))('%s switches the brush off before any move', (_, cause) => {
      const brush = { isOn: false };
      const program: Sloppiness = { calls: [], brush };
      const run = async (swarm: Swarm): Promise<void> => {
        expect(brush.isOn).toBe(true);
        await cause(swarm);
        await swarm.until(
          'r1 stops or moves',
          MINUTE_MS,
          () => !brush.isOn || program.calls.length > 0,
        );
        await swarm.pass(SECOND_MS);
        expect(brush.isOn).toBe(false);
      };
      return play({ run, charging: { topUpBelow: 50 } }, worldOf(program));
    });
  });
}
