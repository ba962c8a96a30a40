/** Arguments, options and help of the operator commands, such as `roost hold`. */

import { type Command, InvalidArgumentError } from 'commander';
import { OPERATOR_VERBS, ORDERS } from '../../../src/roles/orders.ts';
import { isPrintable } from '../../../src/runtime/plain-text.ts';
import { duration } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

/** Members refuse a longer reason. */
const MAX_REASON_CHARACTERS = 200;

const HELP = `
The command waits for the member's reply.

Exit codes:
  2  the command does not apply to this kind of member
  3  the ID is unknown, or the member refused the command
  4  the broker is unreachable, or the member is offline
  5  the member did not reply in time`;

export function addOperatorCommands(program: Command): void {
  for (const verb of OPERATOR_VERBS) {
    const { help, result } = ORDERS[verb];
    addSwarmOptions(program.command(verb))
      .description(help!)
      .argument('<id>', `ID of a ${Object.keys(result!).join(' or ')}`)
      .option('--reason <text>', "reason to record in the member's log", reasonText)
      .option(
        '--patience <time>',
        'timeout for the reply (default: 5s, or 30s over a serial radio)',
        duration('10s or 1min'),
      )
      .option('--json', 'print the result as JSON')
      .addHelpText('after', HELP)
      .action(async (id, { patience: timeoutMs, ...options }) => {
        await (await import('./action.ts')).run({ set: [], ...options, verb, id, timeoutMs });
      });
  }
}

function reasonText(given: string): string {
  const text = given.trim();
  if (text.length <= MAX_REASON_CHARACTERS && isPrintable(text)) return text;
  throw new InvalidArgumentError(
    `Use a single line of at most ${MAX_REASON_CHARACTERS} characters.`,
  );
}
