/** The environment of the experiments: a lossless LAN with Roost's timing for it. */

import type { Timing } from '../../../src/protocol/index.ts';
import { RADIO_PROFILES } from '../../../src/radio/profiles.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { DecisionLedger } from '../../faults/ledger.ts';
import { Schedule } from '../../world/schedule.ts';
import type { World } from '../baselines/processes.ts';

export function worldOf(robots: number, seed: number, timing: Partial<Timing> = {}): World {
  const names = Array.from({ length: robots + 1 }, (_, station) => `${station}`);
  return {
    schedule: new Schedule(),
    seed,
    robots,
    radio: RADIO_PROFILES.lan,
    timing: { ...LAN_TIMING, ...timing },
    medium: 'broadcast',
    acknowledged: true,
    decisions: new DecisionLedger({ seed, names, script: [], log: null }),
  };
}
