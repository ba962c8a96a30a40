/** The robot of the highest rank crashes a few seconds after each start, and the others charge all the same. */
import { expect, test } from 'vitest';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage } from './stage.ts';

const MINUTE_MS = 60_000;

sampled(test).each([
  ['hc12', 4],
  ['lora-sf7', 4],
  ['hc12', 6],
] as const)(
  'a robot in a restart loop does not block admissions: %s, %i robots',
  (radio, robots) => {
    const timing = timingOf(radio, { robots, passive: false, relayed: false });
    const options = { seed: 142, robots, speed: 1, radio: RADIO_PROFILES[radio], timing };
    const { swarm, run, checks } = makeStage(options);
    const [r1, r2, highest] = ['r1', 'r2', `r${robots}`].map((name) => swarm.hostOf(name)!);
    run(3 * MINUTE_MS);
    // The holder of the idle token goes as well, so that somebody has to make a new one.
    r1!.command('charge');
    run(MINUTE_MS);
    r1!.command('release');
    run(MINUTE_MS);
    const loop = (times: number) => {
      for (let time = 0; time < times; time += 1) {
        highest!.crash('fault', false);
        run(2000);
        highest!.start();
        run(7000);
      }
    };
    loop(2);
    r1!.crash('switched off', false);
    r1!.dead = true;
    loop(10);
    r2!.command('charge');
    loop(20);
    expect(checks.exclusion.occupants(0).map(({ name }) => name)).toEqual(['r2']);
  },
);
