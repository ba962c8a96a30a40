/** Arguments, options and help of the operator commands, such as `roost hold`. */

import { type Command, InvalidArgumentError } from 'commander';
import { isPrintable } from '../../../src/runtime/plain-text.ts';
import { duration } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';
import type { OperatorVerb } from './action.ts';

const EITHER = 'id of a robot or a pad';

const VERBS: Readonly<Record<OperatorVerb, readonly [description: string, id: string]>> = {
  hold: ['keep a robot from requesting pads, or take a pad out of service', EITHER],
  resume: ["end a hold, or acknowledge a robot's fault", EITHER],
  charge: ['send a robot to a pad, or power a pad to wake a flat robot', EITHER],
  release: ['make a robot leave its pad, or take a pad from its robot', EITHER],
  drain: ['let a pad serve the robots that are waiting, then put it on hold', 'id of a pad'],
  lead: ['make a robot the leader of its zone', 'id of a robot'],
};

/** Members refuse a longer reason. */
const MAX_REASON_CHARACTERS = 200;

const HELP = `
Waits for the member's reply. Exit codes: 2 wrong kind of member, 3 unknown id or refused,
4 broker unreachable or member offline, 5 no reply.`;

export function addOperatorCommands(program: Command): void {
  for (const [verb, [description, member]] of Object.entries(VERBS)) {
    addSwarmOptions(program.command(verb))
      .description(description)
      .argument('<id>', member)
      .option('--reason <text>', "why, for the member's log", reasonText)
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
  throw new InvalidArgumentError(`Write one line of at most ${MAX_REASON_CHARACTERS} characters.`);
}
