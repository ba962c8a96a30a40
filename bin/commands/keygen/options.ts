/** Arguments, options and help of `roost keygen`. */

import type { Command } from 'commander';

export function addKeygenCommand(program: Command): void {
  program
    .command('keygen')
    .description('make a new key')
    .argument(
      '[file]',
      'where to write it; - prints it (default: swarm.key, swarm.master, release.key)',
    )
    .option('--master', "make the administrator's master, from which members get keys of their own")
    .option('--release', 'make the key that signs what roost flash --ota sends')
    .option('--public', 'with --release: print the public half of the key that is there')
    .action(async (file, options) => {
      await (await import('./action.ts')).run(file, options);
    });
}
