/** Arguments, options and help of `roost join`. */

import type { Command } from 'commander';
import { addSwarmOptions } from '../../shared-options.ts';

export function addJoinCommand(program: Command): void {
  addSwarmOptions(program.command('join'))
    .description('give a robot or pad its keys; on a terminal as a QR code')
    .argument('[id]', 'id of the member in the swarm file')
    .option('--out <file>', 'write them to this file; - prints them')
    .option('--ssh <address>', 'write them to user@host, or user@host:path')
    .option(
      '--accept [file]',
      'on the robot or pad: read the keys from a file, or as they are typed',
    )
    .option('--force', 'replace the keys that are there')
    .option('--readmit', 'let a revoked member back in, with a new key of its own')
    .option('--master <file>', "the master (default: swarm.master beside the swarm's key)")
    .action(async (id, options) => {
      await (await import('./action.ts')).run({ id, set: [], ...options });
    });
}
