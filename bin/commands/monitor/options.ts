/** Arguments, options and help of `roost monitor`. */

import { type Command, Option } from 'commander';
import { LOG_LEVELS } from '../../../firmware/index.ts';
import { collect, duration, wholeNumber } from '../../arguments.ts';
import { addSwarmOptions } from '../../shared-options.ts';

const DEFAULT_KEEP_MS = 7 * 86_400_000;

export function addMonitorCommand(program: Command): void {
  addSwarmOptions(program.command('monitor'))
    .description('the swarm on a live page in your browser, with its history')
    .option(
      '--http <port>',
      'port of the page; 0 takes any that is free',
      wholeNumber(0, 65_535),
      8080,
    )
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
    .action(async ({ log: logLevel, keep: keepMs = DEFAULT_KEEP_MS, ...options }) => {
      const { run } = await import('./action.ts');
      await run({ set: [], name: [], logLevel, keepMs, ...options });
    });
}
