/** Options and help of `roost connect`. */

import type { Command } from 'commander';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';

const HELP = `
The login can read states, and can send charge, cancel, park and unpark to robots.
Keep the output secret. To use it in Node.js, from your software's folder:

  (umask 077; roost connect -c ../swarm/swarm.yaml > software.env)
  node --env-file=software.env dispatcher.ts`;

export function addConnectCommand(program: Command): void {
  addSwarmOptions(program.command('connect'))
    .description("print the broker's address, certificate and login for your own software")
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
