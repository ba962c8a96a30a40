/** A kind of random run, as `roost sim --seeds` plays it. */
import { join } from 'node:path';
import type { Mix } from '../../../sim/campaign/mix-owners.ts';
import { type FaultName, faultsOf } from '../../../sim/faults/faults.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';
import { commitOf } from '../../../tools/sim/action.ts';
import type { SeedTask } from '../../../tools/sim/run-seed.ts';

export interface Storm {
  readonly mix: Mix;
  readonly faults: readonly (FaultName | 'all')[];
  readonly corridors?: number;
}

export const COMMIT: string | null = commitOf(join(import.meta.dirname, '../../..'));

export function nameOf({ mix, faults, corridors }: Storm): string {
  const name = `--mix ${mix} --faults ${faults.join(',')}`;
  return corridors ? `${name} --corridors ${corridors}` : name;
}

export function commandOf(storm: Storm, seed: number | '{seed}'): string {
  return `bin/roost sim --seeds ${seed}..${seed} ${nameOf(storm)}`;
}

export function taskOf(storm: Storm): SeedTask {
  return {
    scenario: scenarioWith({ faults: faultsOf(storm.faults), corridors: storm.corridors ?? 0 }),
    given: [],
    mix: storm.mix,
    commit: COMMIT,
    command: commandOf(storm, '{seed}'),
  };
}
