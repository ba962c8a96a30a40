/** Arguments, options and help of `roost test`. */

import { type Command, InvalidArgumentError } from 'commander';
import { type Faults, MISHAP_KINDS } from '../../sim/index.ts';
import { parseDuration } from '../../src/common/duration.ts';
import { duration } from '../cli/arguments.ts';
import { addSwarmOptions, lazily } from '../cli/shared-options.ts';
import { seedRange } from '../sim/scenario-options.ts';

const HELP = `
Your program drives every robot of the swarm file in a room with physics, which floor.yaml can
describe. A Node.js program runs in virtual time, and any other in real time. NAME.floor.ts
replaces the module NAME.ts, and NAME_floor.py replaces NAME.py. The exit code is 6 if a run fails.`;

export function addTestCommand(program: Command): void {
  const command = program
    .command('test')
    .description('test your program on a simulated floor, with mishaps');
  addSwarmOptions(command)
    .option(
      '--seeds <range>',
      'run once for this seed, or for each in a range such as 1..100',
      (text) => seedRange(text.replace(/^\d+$/, '$&..$&')),
    )
    .option(
      '--faults <list>',
      `all (the default), none, or any of ${MISHAP_KINDS.join(', ')}, with a time if you like: jam@2min`,
      faults,
    )
    .option(
      '--for <time>',
      'how long mishaps happen in each run (default: 12min, or 1min in real time)',
      duration('30min or 2h'),
    )
    .option('--program <file>', "run this script instead of the swarm file's program")
    .option('--floor <file>', 'description of the room (default: floor.yaml, if there is one)')
    .option(
      '--report <file>',
      'write an HTML replay of the first failed run, or else of the first run',
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts'), { for: 'forMs' }));
}

function faults(text: string): Faults {
  if (text === 'all' || text === 'none') return { kinds: text === 'all' ? MISHAP_KINDS : [] };
  const parts = text.split(',').map((part) => part.trim().split('@'));
  const kinds = parts.map(([name]) => MISHAP_KINDS.find((kind) => kind === name));
  if (!kinds.every((kind) => kind !== undefined))
    throw new InvalidArgumentError(
      `Use all, none, or a list of these: ${MISHAP_KINDS.join(', ')}.`,
    );
  if (parts.every(({ length }) => length === 1)) return { kinds };
  const times = parts.map(([, time = '', ...rest]) =>
    rest.length > 0 ? null : parseDuration(time),
  );
  if (times.includes(null))
    throw new InvalidArgumentError(
      'Give a time with a unit to every mishap or to none, for example jam@10s,link@2min.',
    );
  const mishaps = kinds.map((kind, at) => ({ kind, atMs: times[at]! }));
  return { mishaps: mishaps.sort((one, other) => one.atMs - other.atMs) };
}
