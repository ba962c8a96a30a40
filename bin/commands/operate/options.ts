/** Arguments, options and help of the operator commands, such as `roost hold`. */

import { type Command, InvalidArgumentError } from 'commander';
import { isPrintable } from '../../../src/runtime/plain-text.ts';
import { duration } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';
import type { OperatorVerb } from './action.ts';

const EITHER = 'ID of a robot or pad';

const VERBS: Readonly<Record<OperatorVerb, readonly [description: string, id: string]>> = {
  hold: ['stop a robot from requesting pads, or take a pad out of service', EITHER],
  resume: ["cancel a hold, or acknowledge a robot's fault", EITHER],
  charge: ['send a robot to charge, or power a pad to wake a robot with an empty battery', EITHER],
  release: ['end the current charging session of a robot or pad', EITHER],
  drain: ['serve the robots waiting for a pad, then put the pad on hold', 'ID of a pad'],
  lead: ['make a robot the leader of its zone', 'ID of a robot'],
};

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
  for (const [verb, [description, member]] of Object.entries(VERBS)) {
    addSwarmOptions(program.command(verb))
      .description(description)
      .argument('<id>', member)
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
