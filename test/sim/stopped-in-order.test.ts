/** Robots are switched off for the night, in order, and those that stay awake go on charging. */
import { expect, test } from 'vitest';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage } from './stage.ts';

const MINUTE_MS = 60_000;

sampled(test, 2).each([
  ['lan', 5, ['r5', 'r4', 'r3']],
  ['lan', 5, ['r3', 'r4', 'r5']],
  ['lan', 7, ['r4', 'r7', 'r5', 'r6', 'r3']],
  ['lan', 5, ['r5', 'r3', 'r4']],
  ['hc12', 5, ['r5', 'r4', 'r3']],
  ['sik', 5, ['r5', 'r4', 'r3']],
  ['hc12', 5, ['r3', 'r4', 'r5']],
] as const)(
  'on %s with %i robots, the others charge after %j stop gracefully',
  (radio, robots, off) => {
    const timing = timingOf(radio, { robots, passive: false, relayed: false });
    const options = { seed: 142, robots, speed: 1, radio: RADIO_PROFILES[radio], timing };
    const { swarm, run, checks } = makeStage(options);
    run(MINUTE_MS);
    for (const name of off) {
      const robot = swarm.hostOf(name)!;
      // It was the last to charge, and rests with the token.
      robot.command('charge');
      run(MINUTE_MS);
      robot.command('release');
      run(MINUTE_MS);
      robot.stop('good night');
      run(5000);
      expect(robot.alive).toBe(false);
      robot.dead = true;
    }
    for (const robot of swarm.robots.filter(({ dead }) => !dead)) {
      robot.command('charge');
      run(MINUTE_MS);
      expect(checks.exclusion.occupants(0).map(({ name }) => name)).toEqual([robot.name]);
      robot.command('release');
      run(MINUTE_MS);
    }
  },
);
