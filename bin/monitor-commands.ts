/** The commands that watch a swarm over its broker, with their arguments. */

import { type Command, Option } from 'commander';
import type { LogLevel } from '../firmware/platform/log.ts';
import { collect, duration, wholeNumber } from './arguments.ts';

const port = wholeNumber(0, 65_535);
const LOG_LEVELS = ['debug', 'info', 'warn', 'error', 'silent'] as const satisfies LogLevel[];
const KEEP_MS = 7 * 86_400_000;

/** `onSwarm` gives a command the options of all that need the swarm file. */
export function addMonitorCommands(program: Command, onSwarm: (command: Command) => Command): void {
  onSwarm(program.command('monitor'))
    .description('the swarm on a live page in your browser, with its history')
    .option('--http <port>', 'port of the page; 0 takes any that is free', port, 8080)
    .option(
      '--host <address>',
      'who can open the page: this computer alone, or with 0.0.0.0 the whole network',
      '127.0.0.1',
    )
    .option('--name <host>', 'a name of this computer that browsers use (repeatable)', collect)
    .option(
      '--history <file>',
      'keep the history in this file, or none (default: in the state folder)',
    )
    .option('--keep <time>', 'forget what is older (default: 7d)', duration('12h or 30d'))
    .option(
      '--max-mb <megabytes>',
      'the history takes no more room than this',
      wholeNumber(16, 1_000_000),
      512,
    )
    .option('--tokens <file>', 'who may command robots: lines of NAME TOKEN; without it nobody may')
    .option('--metrics', 'figures for Prometheus at /metrics')
    .addOption(new Option('--log <level>', 'how much to log').choices(LOG_LEVELS).default('info'))
    .action(async ({ log: logLevel, keep: keepMs = KEEP_MS, ...options }) => {
      const { run } = await import('./commands/monitor/action.ts');
      await run({ set: [], name: [], logLevel, keepMs, ...options });
    });

  onSwarm(program.command('top'))
    .description('watch the swarm on this terminal')
    .option('--json', 'print what is known of the swarm once, as JSON')
    .action(async (options) => {
      await (await import('./commands/top/action.ts')).run({ set: [], ...options });
    });

  onSwarm(program.command('shutdown'))
    .description('stop the whole swarm; robots leave their pads first')
    .option('--reason <text>', 'why, for the logs of the members')
    .option(
      '--patience <time>',
      'how long robots may take to leave their pads, and all to stop (default: 1m)',
      duration('30s or 2min'),
    )
    .option('--json', 'print the result as JSON')
    .addHelpText('after', SHUTDOWN_HELP)
    .action(async (options) => {
      await (await import('./commands/shutdown/action.ts')).run({ set: [], ...options });
    });
}

const SHUTDOWN_HELP = `
Members under systemd stay stopped until somebody starts them, or their boards. Exit code 5: some did not stop;
they are named.`;
