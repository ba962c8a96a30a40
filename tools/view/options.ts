/** Arguments, options and help of `roost view`. */

import type { Command } from 'commander';
import { lazily } from '../cli/shared-options.ts';

const HELP = `
The page shows the events and frames of a trace from --trace, or from the monitor's "Export as
trace". Of a long trace, it has the part around --at, or else the end.

Examples:
  roost view day.ndjson --at 2h30m
  roost view r1.ndjson r2.ndjson p1.ndjson --at 14:05`;

export function addViewCommand(program: Command): void {
  program
    .command('view')
    .description('show recorded traces as a diagram in an HTML page')
    .argument('<traces...>', 'trace files of one run, or a directory with .ndjson files')
    .option('--at <time>', 'moment to show: the time since the start, or a date and time')
    .option('--out <file>', 'page to write (default: the first path with .html appended)')
    .addHelpText('after', HELP)
    .action(lazily(() => import('./action.ts')));
}
