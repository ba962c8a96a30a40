/** Arguments, options and help of `roost monitor`. */

import { type Command, Option } from 'commander';
import { NOTIFY_FORMATS } from '../../firmware/config/choices.ts';
import { LOG_LEVELS } from '../../firmware/index.ts';
import { collect, duration, wholeNumber } from '../cli/arguments.ts';
import { addSwarmOptions } from '../cli/shared-options.ts';

/**
 * Keeps the heap close to what is in use, at about the same CPU time: by default, V8 lets it grow to
 * four times that. The young generation keeps its current size, so set these before loading the
 * monitor. It is too small to be worth collecting on several threads.
 */
const SMALL_HEAP = [
  '--semi-space-growth-factor=1',
  '--heap-growing-percent=60',
  '--no-parallel-scavenge',
];

export function addMonitorCommand(program: Command): void {
  addSwarmOptions(program.command('monitor'))
    .description('serve the web dashboard, record history and send alarms')
    .option(
      '--http <port>',
      'port for the web page; 0 picks a free port',
      wholeNumber(0, 65_535),
      8080,
    )
    .option(
      '--host <address>',
      'address to listen on; 0.0.0.0 serves other computers, with HTTPS and a token',
      '127.0.0.1',
    )
    .option(
      '--name <host>',
      "hostname that browsers may use, such as a reverse proxy's (repeatable)",
      collect,
    )
    .option('--url <url>', "address of the page in notifications (default: this machine's)")
    .option('--history <file>', 'history file, or none (default: in the state directory)')
    .option(
      '--keep <time>',
      'how long to keep events and frames (default: 7d); if specified, it also applies to all other history',
      duration('12h or 30d'),
    )
    .option(
      '--max-mb <megabytes>',
      'size limit of the history; events and frames are deleted first',
      wholeNumber(16, 1_000_000),
      512,
    )
    .option(
      '--tokens <file>',
      'file with NAME TOKEN [read-only|charging] lines; without it or a hub, the page is read-only',
    )
    .option('--tls-cert <file>', 'certificate for HTTPS, as PEM (default: a self-signed one)')
    .option('--tls-key <file>', 'private key of --tls-cert, as PEM')
    .option('--metrics', 'serve Prometheus metrics at /metrics')
    .option('--notify <url>', 'POST raised and cleared alarms to this URL (repeatable)', collect)
    .option(
      '--notify-format <format>',
      `format for all --notify URLs, or repeated for each: ${NOTIFY_FORMATS.join(', ')}`,
      collect,
    )
    .option(
      '--notify-command <command>',
      'run this shell command for raised and cleared alarms, with JSON on stdin (repeatable)',
      collect,
    )
    .option('--notify-test', 'send a test notification to every target, and exit')
    .addOption(new Option('--log <level>', 'log level').choices(LOG_LEVELS).default('info'))
    .action(async ({ log: logLevel, keep: keepMs = null, ...options }) => {
      const { setFlagsFromString } = await import('node:v8');
      for (const flag of SMALL_HEAP) setFlagsFromString(flag);
      const { run } = await import('./action.ts');
      await run({ name: [], notify: [], notifyCommand: [], logLevel, keepMs, ...options });
    });
}
