/** Arguments, options and help of `roost join`. */

import { type Command, Option } from 'commander';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

export function addJoinCommand(program: Command): void {
  addSwarmOptions(program.command('join'))
    .description("export or import a member's keys (file, SSH or QR code)")
    .argument('[id]', 'ID of the robot or pad in the swarm file')
    .option('--out <file>', 'write the keys to this file, or to stdout with -')
    .option(
      '--ssh <address>',
      'copy the keys to user@host or user@host:path (default: the ssh setting)',
    )
    .addOption(
      new Option('--qr', 'show a QR code, even with an ssh setting').conflicts([
        'out',
        'ssh',
        'accept',
      ]),
    )
    .option('--accept [file]', 'on the robot or pad: import the keys from a file or stdin')
    .option('--force', 'overwrite an existing key file')
    .option('--readmit', 'readmit a revoked member with a new member key')
    .option('--master <file>', 'master key file (default: swarm.master next to the swarm key)')
    .action(lazily(() => import('./action.ts')));
}
