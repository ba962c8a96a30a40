/** Arguments, options and help of `roost keygen`. */

import type { Command } from 'commander';
import { lazily } from '../cli/shared-options.ts';

export function addKeygenCommand(program: Command): void {
  program
    .command('keygen')
    .description('generate a swarm key, master key or release key')
    .argument(
      '[file]',
      'output file, or - for stdout (default: swarm.key, swarm.master, release.key)',
    )
    .option('--master', 'generate the master key, from which member keys are derived')
    .option('--release', 'generate the key that signs updates for roost flash --ota')
    .option('--public', 'with --release: print the public key of an existing release key')
    .action(lazily(() => import('./action.ts')));
}
