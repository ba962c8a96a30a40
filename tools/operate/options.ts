/** Arguments, options and help of the operator commands, such as `roost hold`. */

import { type Command, InvalidArgumentError } from 'commander';
import { isPrintable } from '../../src/common/plain-text.ts';
import { OPERATOR_VERBS, type OperatorVerb, ORDERS } from '../../src/roles/member/orders.ts';
import { commaSeparated, duration } from '../cli/arguments.ts';
import { addSwarmOptions } from '../cli/shared-options.ts';

/** Members refuse a longer reason. */
const MAX_REASON_CHARACTERS = 200;

const HELP = `
The command waits for the member's reply.

Exit codes:
  2  the command does not apply to this kind of member
  3  the ID is unknown, or the member refused the command
  4  the broker is unreachable, or the member is offline
  5  the member did not reply in time`;

const RELEASE_HELP = `
A pad or corridor stays closed until its robot reports that it has left. After you have carried r1
away from p1, run: roost release p1 --moved r1
The next robot may then start driving.
`;

const ACKNOWLEDGE_HELP = `
The alarm clears on the monitor's page, in roost top and in notifications. If a robot went offline
on a pad, move it away first. To acknowledge the fault of a running robot, use roost resume.`;

export function addOperatorCommands(program: Command): void {
  for (const verb of OPERATOR_VERBS) if (ORDERS[verb].help) addVerb(program, verb);
  addReplyOptions(addSwarmOptions(program.command('acknowledge')))
    .description('clear the alarm about a robot or pad that is off on purpose')
    .argument('<id>', 'ID or name of a robot or pad')
    .addHelpText('after', ACKNOWLEDGE_HELP)
    .action(async (id, { patience: timeoutMs, ...options }) => {
      await (await import('./acknowledge.ts')).run(id, { ...options, timeoutMs });
    });
}

function addVerb(program: Command, verb: OperatorVerb): void {
  const { help, result } = ORDERS[verb];
  const takesAll = ['hold', 'park', 'resume', 'charge', 'cancel'].includes(verb);
  const kinds = Object.keys(result!);
  const command = addSwarmOptions(program.command(verb))
    .description(help!)
    .argument(takesAll ? '[id]' : '<id>', `ID or name of a ${kinds.join(' or ')}`)
    .option('--reason <text>', 'reason to record in the logbook', reasonText);
  if (verb === 'release')
    command
      .option('--moved <robot>', 'state that you have moved this robot out of the way')
      .option('--yes', 'has no effect, because this command asks no question');
  if (verb === 'charge')
    command
      .option('--to <percent>', 'level to charge to (default: chargeTo)')
      .option('--by <time>', 'work on, and have that level by 07:00, 2030-01-07T07:00 or in 8h')
      .option(
        '--wait',
        'wait for the result; exit with 5 if it is missed, and 3 if it is canceled',
      );
  if (takesAll)
    command
      .option(
        '--all',
        verb === 'charge' || verb === 'cancel'
          ? 'send it to every robot'
          : `${verb} every ${kinds.join(' and ')}`,
      )
      .option(
        '--without <ids>',
        'with --all: skip these members (comma-separated)',
        commaSeparated,
      );
  addReplyOptions(command)
    .addHelpText('after', verb === 'release' ? RELEASE_HELP + HELP : HELP)
    .action(async (id, { patience: timeoutMs, all = false, without = [], ...options }) => {
      if (all === (id !== undefined))
        command.error(`error: specify either one ${kinds.join(' or ')}, or --all`);
      if (!all && without.length > 0) command.error('error: --without requires --all');
      const order = { ...options, verb, timeoutMs };
      if (all) await (await import('./all.ts')).run(without, order);
      else await (await import('./action.ts')).run(id, order);
    });
}

function addReplyOptions(command: Command): Command {
  return command
    .option(
      '--patience <time>',
      'timeout for the reply (default: 5s, or 30s over a serial radio)',
      duration('10s or 1min'),
    )
    .option('--json', 'print the result as JSON');
}

function reasonText(given: string): string {
  const text = given.trim();
  if (text.length <= MAX_REASON_CHARACTERS && isPrintable(text)) return text;
  throw new InvalidArgumentError(
    `Use a single line of at most ${MAX_REASON_CHARACTERS} characters.`,
  );
}
