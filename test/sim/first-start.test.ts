/** A swarm that is switched on all at once, with radios that cannot listen before they talk: soon each has heard from enough others. */
import { expect, test } from 'vitest';
import type { Host } from '../../sim/world/host.ts';
import { RADIO_PROFILES } from '../../src/radio/profiles.ts';
import { timingOf } from '../../src/radio/timing.ts';
import { sampled } from '../support/campaign.ts';
import { makeStage } from './stage.ts';

/** Until all are members, in seconds, with the alarms that were told by then. */
function joinAll(robots: number, seed: number): { afterS: number; alarms: string[] } {
  const timing = timingOf('hc12', { robots, passive: false, relayed: false });
  const { swarm, run } = makeStage({ robots, seed, radio: RADIO_PROFILES.hc12, timing, speed: 60 });
  const alarms: string[] = [];
  swarm.observers.push({
    onEvent: (_, event) => {
      if (event.event === 'alarm') alarms.push(event.reason);
    },
  });
  let afterS = 0;
  const isNew = ({ role }: Host) => role?.describe().standing !== 'member';
  while (afterS < 600 && swarm.processes.some(isNew)) {
    run(1000);
    afterS += 1;
  }
  return { afterS, alarms };
}

sampled(test).each([
  [5, 20],
  [20, 120],
])(
  '%i robots join within %i seconds, without an alarm about missing answers',
  (robots, withinS) => {
    const joined = [1, 2, 3, 4, 5].map((seed) => joinAll(robots, seed));
    expect(Math.max(...joined.map(({ afterS }) => afterS))).toBeLessThan(withinS);
    expect(joined.flatMap(({ alarms }) => alarms).join()).not.toMatch(/others answered/);
  },
);
