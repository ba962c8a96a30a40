/** Swarms of `roost init` on serial radios, for days: ROOST_DAYS=10 gives the manual's figures. */

import { describe, expect, test } from 'vitest';
import { verdictOf } from '../../../sim/checks/checks.ts';
import { timingOf, withDockedLease } from '../../../src/radio/timing.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { SEED, seedBlock } from '../../support/seed.ts';
import { HOUR_MS, losing, MINUTE_MS, outings, play, radioSite, type SiteOptions } from './site.ts';

const DAYS = Number(process.env.ROOST_DAYS ?? 2);
const scratch = scratchFolder();

async function days(options: SiteOptions) {
  const site = await radioSite(scratch, options);
  const isNetwork = options.radio === 'mqtt';
  // Slower heartbeats keep the network's run short.
  const set = isNetwork ? ['timing.beatMs=2000'] : [];
  const scenario = site.scenario({ seed: SEED, for: DAYS * 24 * HOUR_MS, set });
  const result = play(scenario, [...(isNetwork ? [] : [losing(0.1)]), ...outings(scenario)]);
  const { atWork, busiestShare, outcomes } = result;
  const figures = { atWork, busiestShare, charges: outcomes.chargesCompleted };
  console.log(JSON.stringify({ ...options, ...figures, interrupted: outcomes.chargesInterrupted }));
  return result;
}

describe.each([
  { robots: 3, pads: 1 },
  { robots: 8, pads: 2 },
])('$robots robots that lose 10 % of their frames, and leave the range', (fleet) => {
  let wifi: ReturnType<typeof days> | undefined;

  test.each([
    ['hc12', 10],
    ['e22', 10],
    ['e22', 1],
  ])(
    'work as on Wi-Fi with the %s at %i percent, without a person',
    async (radio, percent) => {
      wifi ??= days({ ...fleet, radio: 'mqtt' });
      const result = await days({ ...fleet, radio, settings: `dutyPercent: ${percent}` });
      expect([result.failure, result.outcomes.ranEmpty]).toEqual([null, 0]);
      expect(result.busiestShare).toBeLessThanOrEqual(percent / 100);
      expect(result.atWork).toBeGreaterThan((await wifi).atWork - 0.02);
    },
    1_800_000,
  );
});

test.each(['controller', 'robots', 'hub'])(
  'with the guard %s, members that derive their timing with and without the duty cycle are safe',
  async (guard) => {
    const site = await radioSite(scratch, {
      radio: 'e22',
      robots: 3,
      guard,
      settings: 'dutyPercent: 1',
    });
    const sharers = { robots: 3, passive: guard !== 'controller', relayed: false };
    const released = withDockedLease(timingOf('lora-sf9', sharers));
    let charges = 0;
    for (const seed of seedBlock(12)) {
      const pace = { for: 12 * HOUR_MS, work: 2 * HOUR_MS, charge: 30 * MINUTE_MS };
      const scenario = site.scenario({
        seed,
        ...pace,
        faults: ['crash', 'power-loss', 'partition', 'loss'],
      });
      // Without the limit, the members of either timing get all their frames through.
      const channel = { ...scenario.channel!, dutyCycle: null };
      const { failure, outcomes } = play({ ...scenario, channel }, [], (swarm) => {
        const timings = [released, swarm.options.timing];
        const change = (host: (typeof swarm.hosts)[number]): void => {
          const timing = timings[((seed >> host.index) + host.incarnation) % 2]!;
          host.config = { ...host.config, timing };
        };
        swarm.hosts.forEach(change);
        return [{ onDown: change }];
      });
      expect(failure && verdictOf(failure.promise), `${seed}: ${failure?.what}`).toBeOneOf([
        null,
        'liveness',
      ]);
      charges += outcomes.chargesCompleted;
    }
    expect(charges).toBeGreaterThan(50);
  },
  600_000,
);
