import { describe, expect, test } from 'vitest';
import { charges, LOW_PERCENT, standsStill } from '../../contracts/supervision/scenario.ts';
import { play, supervisionContract } from '../../contracts/supervision/suite.ts';
import type { Swarm } from '../../contracts/supervision/swarm.ts';
import { openArduinoWorld } from '../../contracts/supervision/worlds/arduino.ts';
import { openVirtualWorld } from '../../contracts/supervision/worlds/virtual.ts';
import { MINUTE_MS, SECOND_MS } from '../../support/clock.ts';

supervisionContract('virtual', openVirtualWorld);
supervisionContract('Arduino', openArduinoWorld);

describe("supervision of the Arduino body: a person's hands and a loose contact", () => {
  const STARTS: readonly [name: string, percent: number, begin: (swarm: Swarm) => void][] = [
    ['has driven onto the pad', LOW_PERCENT, () => {}],
    ['was set on the pad', 60, ({ r1 }) => r1.world.carry(0)],
  ];

  test.each(STARTS)(
    'a robot that %s and is lifted off frees the pad, and stands still until resume',
    (_, percent, begin) => {
      const run = async (swarm: Swarm): Promise<void> => {
        const { r1, r2 } = swarm;
        begin(swarm);
        await charges(swarm, r1);
        swarm.order(r2, 'charge');
        r1.world.carry(null);
        await swarm.pass(2 * SECOND_MS);
        await standsStill(swarm, 2 * MINUTE_MS);
        expect(swarm.alarmsOf(r1).join()).toContain('lifted');
        await charges(swarm, r2);
        swarm.order(r2, 'release');
        swarm.order(r1, 'resume');
        await charges(swarm, r1, 5 * MINUTE_MS);
      };
      return play({ percent, run }, openArduinoWorld);
    },
  );

  test.each(STARTS)(
    'a robot that %s, is lifted off and is put back continues its charge',
    (_, percent, begin) => {
      const run = async (swarm: Swarm): Promise<void> => {
        const { r1 } = swarm;
        begin(swarm);
        await charges(swarm, r1);
        r1.world.carry(null);
        await swarm.pass(20 * SECOND_MS);
        r1.world.carry(0);
        await charges(swarm, r1);
        expect(swarm.status(r1).fault).toBeNull();
      };
      return play({ percent, run }, openArduinoWorld);
    },
  );

  test('a robot that has lost its board on the pad frees it once it is declared moved', () => {
    const run = async (swarm: Swarm): Promise<void> => {
      const { r1, r2 } = swarm;
      await charges(swarm, r1);
      r1.inject({ hasFault: true });
      r1.world.carry(null);
      swarm.order(r2, 'charge');
      await swarm.pass(5 * MINUTE_MS);
      expect(r2.timesOf('approach')).toEqual([]);
      swarm.declareMoved(r1);
      await charges(swarm, r2);
    };
    return play({ percent: LOW_PERCENT, run }, openArduinoWorld);
  });

  test.each([
    ['during a charge', 0],
    ['after a brief fault', 2 * SECOND_MS],
  ])('a robot that slips off its contact %s pushes forward and charges on', (_, faultMs) => {
    const run = async (swarm: Swarm): Promise<void> => {
      const { r1 } = swarm;
      await charges(swarm, r1);
      if (faultMs > 0) await r1.injectFor(faultMs, { hasFault: true });
      await swarm.pass(30 * SECOND_MS);
      r1.inject({ dockSignal: false });
      await swarm.until('r1 pushes', 5 * SECOND_MS, () => r1.world.truth().isDriving);
      r1.repair();
      await charges(swarm, r1);
      expect(r1.commandsSince(r1.dockingsMs[0]!)).not.toContain('leave');
    };
    return play({ percent: LOW_PERCENT, run }, openArduinoWorld);
  });
});
