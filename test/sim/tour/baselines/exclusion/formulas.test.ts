// Messages of each algorithm, counted on the air, beside what its paper says.

import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../../firmware/platform/crypto.ts';
import { trafficSince } from '../../../../../sim/air/traffic.ts';
import { contenders } from '../../../../../sim/tour/baselines/exclusion/contenders.ts';
import { quorumOf } from '../../../../../sim/tour/baselines/exclusion/quorums.ts';
import { parentOf } from '../../../../../sim/tour/baselines/exclusion/raymond.ts';
import { theoryOf } from '../../../../../sim/tour/exclusion/compare.ts';
import { measureAlone, measureBusy } from '../../../../../sim/tour/exclusion/measure.ts';
import { MEDIA } from '../../../../../sim/tour/names.ts';
import { PROFILES } from '../../../../../sim/tour/profiles.ts';
import { type RunSetup, stageOf } from '../../../../../sim/tour/world.ts';
import { sampled } from '../../../../support/campaign.ts';

const [LAN] = PROFILES.lan;
const SIZES = [3, 7, 13, 30];
const SETUPS: readonly RunSetup[] = SIZES.flatMap((robots) =>
  MEDIA.map((medium) => ({ profile: LAN!, medium, robots, seed: 1 })),
);

const named = (name: string) => contenders(nodeCrypto).find((one) => one.name === name)!;

describe('under contention, the frames per entry match the published formula', () => {
  describe.each([
    'centralised',
    'token ring',
    'Lamport',
    'Ricart-Agrawala',
    'Suzuki-Kasami',
    'Roost',
  ])('%s', (name) => {
    sampled(test).each(SETUPS)('$robots robots, $medium', (setup) => {
      const { frames } = theoryOf(name, setup.robots, setup.medium);
      // One frame answers all who had to wait; then only whoever has just left answers by itself.
      const isAnsweredAtOnce = name === 'Ricart-Agrawala' && setup.medium === 'broadcast';
      const expected = isAnsweredAtOnce ? 3 : frames;
      expect(measureBusy(named(name), setup).framesPerEntry).toBe(expected);
    });
  });
});

describe('without contention, the frames per entry match the published formula', () => {
  describe.each(['centralised', 'Lamport', 'Ricart-Agrawala', 'Maekawa'])('%s', (name) => {
    sampled(test).each(SETUPS)('$robots robots, $medium', (setup) => {
      const { frames } = theoryOf(name, setup.robots, setup.medium);
      expect(measureAlone(named(name), setup).aloneFramesPerEntry).toBe(frames);
    });
  });
});

/** What each single entry costs, one robot at a time; with who entered, and who did before. */
function singly(name: string, setup: RunSetup) {
  const { contest, until } = stageOf(named(name), setup, { wants: 'one', stayMs: 0, pauseMs: 50 });
  const costs: { readonly from: number; readonly to: number; readonly frames: number }[] = [];
  until(1, 1e6);
  for (let entry = 1; entry <= 60; entry += 1) {
    const before = contest.group.traffic;
    const from = contest.entries.at(-1)!.robot;
    until(entry + 1, 1e6);
    const to = contest.entries.at(-1)!.robot;
    costs.push({ from, to, frames: trafficSince(contest.group.traffic, before).frames });
  }
  return costs;
}

sampled(test).each(SETUPS)(
  'Suzuki-Kasami, $robots robots, $medium: the token holder enters without frames',
  (setup) => {
    const { frames } = theoryOf('Suzuki-Kasami', setup.robots, setup.medium);
    const costs = singly('Suzuki-Kasami', setup);
    for (const cost of costs) expect(cost.frames).toBe(cost.from === cost.to ? 0 : frames);
  },
);

sampled(test).each(SETUPS)(
  'Raymond, $robots robots, $medium: an entry costs twice the distance to the token',
  (setup) => {
    const depths = (robot: number): number[] =>
      robot === 0 ? [0] : [robot, ...depths(parentOf(robot))];
    for (const { from, to, frames } of singly('Raymond', setup)) {
      const shared = depths(from).filter((robot) => depths(to).includes(robot)).length;
      expect(frames).toBe(2 * (depths(from).length + depths(to).length - 2 * shared));
    }
  },
);

sampled(test).each(SETUPS)(
  'Maekawa, $robots robots, $medium: an entry costs at most five rounds',
  (setup) => {
    const { framesPerEntry } = measureBusy(named('Maekawa'), setup);
    const { frames } = theoryOf('Maekawa', setup.robots, setup.medium);
    expect(framesPerEntry).toBeGreaterThanOrEqual(frames!);
    expect(framesPerEntry).toBeLessThanOrEqual(5 * (quorumOf(0, setup.robots).length - 1));
  },
);
