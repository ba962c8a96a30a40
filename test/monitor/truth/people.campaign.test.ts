/** Alarms against the simulator's truth, while people handle the robots at random. */
import { expect, test } from 'vitest';
import { SEED } from '../../support/seed.ts';
import { WHOLE } from '../../support/whole.ts';
import { judgePeople, SITES } from './people.ts';

const runs = Array.from(
  { length: WHOLE ? 24 : 3 },
  (_, at) => [100 * SEED + at, SITES[at % SITES.length]!] as const,
);

test.for(runs)(
  'alarms match the truth while people handle robots, seed %i with %j',
  async ([seed, site]) => {
    expect(await judgePeople(seed, site)).toEqual([]);
  },
);
