/** A kind of random run, as `roost sim --seeds` plays it. */
import { join } from 'node:path';
import { commitOf } from '../../../bin/commands/sim/commit.ts';
import type { SeedTask } from '../../../bin/commands/sim/run-seed.ts';
import type { Mix } from '../../../sim/campaign/mix-owners.ts';
import { type FaultName, faultsOf } from '../../../sim/faults/faults.ts';
import { scenarioWith } from '../../../sim/scenario/defaults.ts';

export interface Storm {
  readonly mix: Mix;
  readonly faults: readonly (FaultName | 'all')[];
}

export const COMMIT: string | null = commitOf(join(import.meta.dirname, '../../..'));

export function nameOf({ mix, faults }: Storm): string {
  return `--mix ${mix} --faults ${faults.join(',')}`;
}

export function commandOf(storm: Storm, seed: number | '{seed}'): string {
  return `bin/roost sim --seeds ${seed}..${seed} ${nameOf(storm)}`;
}

export function taskOf(storm: Storm): SeedTask {
  return {
    scenario: scenarioWith({ faults: faultsOf(storm.faults) }),
    given: [],
    mix: storm.mix,
    commit: COMMIT,
    command: commandOf(storm, '{seed}'),
  };
}
