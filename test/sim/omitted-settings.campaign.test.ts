/** With any optional settings omitted, no robot is sent onto one that Roost knew of. */

import { describe, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';
import { seedBlock } from '../support/seed.ts';
import { expectSafeWithOmissions } from './omitted-settings.ts';

const scratch = scratchFolder();

const HUB = '--hub p1 --ssh pi@%id.local';
const SWARMS = [
  '--board virtual',
  '--board virtual --guard robots --pads 2',
  '--board program',
  `--board program ${HUB}`,
  `--board program --robots 4 --pads 2 ${HUB}`,
  '--board typescript --radio hc12',
  '--board typescript --radio udp --guard robots',
  `--board johnny-five ${HUB}`,
  '--board turtlebot4',
  `--board uno --pads 2 ${HUB}`,
];
const SEEDS_PER_SWARM = 3;
const seeds = seedBlock(SEEDS_PER_SWARM * SWARMS.length);

describe.each(SWARMS)('roost init %s', (options) => {
  test.each(seeds.filter((_, at) => SWARMS[at % SWARMS.length] === options))('seed %i', (seed) =>
    expectSafeWithOmissions(scratch, options, seed),
  );
});
