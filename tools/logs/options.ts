/** Arguments, options and help of `roost logs`. */

import { type Command, Option } from 'commander';
import { duration } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';
import { parseSince } from './since.ts';

const DAY_MS = 86_400_000;
export const PATIENCE_MS = 5000;

const HELP = `
The logbook comes from a running roost monitor, on any computer that uses the same broker.
--output asks the member itself, and needs the swarm's key or SSH.
Times are local unless they name a zone, as in --since "2026-03-04 08:00 UTC".

Exit codes:
  3  the ID is unknown
  4  the broker is unreachable, or no monitor replied`;

export function addLogsCommand(program: Command): void {
  addSwarmOptions(program.command('logs'))
    .description('show the charges, waits, commands and alarms of a robot or pad')
    .argument('<id>', 'ID or name of a robot or pad')
    .option(
      '--since <time>',
      'when to start: 2h, 1w, 08:00, yesterday or a date (default: 24h)',
      (text) => parseSince(text, Date.now()),
    )
    .option('-o, --output', "show the prints and tracebacks of the member's program")
    .addOption(
      new Option(
        '--ssh <address>',
        'with --output: the board to read if the member does not reply (default: the ssh setting)',
      ).implies({ output: true }),
    )
    .option('-f, --follow', 'keep printing new entries')
    .option('--patience <time>', 'timeout for the reply (default: 5s)', duration('10s or 1min'))
    .option('--json', 'print the logbook as JSON; with --follow, one line for each update')
    .addHelpText('after', HELP)
    .setOptionValueWithSource('since', Date.now() - DAY_MS, 'default')
    .setOptionValueWithSource('patience', PATIENCE_MS, 'default')
    .action(lazily(() => import('./action.ts'), { since: 'fromMs', patience: 'timeoutMs' }));
}
