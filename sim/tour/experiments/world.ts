/** The environment of the experiments: a lossless LAN with Roost's timing for it. */

import type { Timing } from '../../../src/protocol/index.ts';
import type { World } from '../baselines/processes.ts';
import { PROFILES } from '../profiles.ts';
import { worldOf as worldWith } from '../world.ts';

/** The seed of the printed experiments. Their claims hold for any seed and are tested with others. */
export const SEED = 1;

export function worldOf(robots: number, seed: number, timing: Partial<Timing> = {}): World {
  const { world } = worldWith({ profile: PROFILES.lan[0]!, robots, medium: 'broadcast', seed });
  return { ...world, timing: { ...world.timing, ...timing }, acknowledged: true };
}
