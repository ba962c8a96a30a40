/** Arguments, options and help of `roost doctor`. */

import { type Command, Option } from 'commander';
import { addSetOption } from '../cli/shared-options.ts';

export function addDoctorCommand(program: Command): void {
  const command = program
    .command('doctor')
    .description('diagnose problems with this machine and its connections')
    .option('-c, --config <file>', 'path to the swarm file (default: swarm.yaml, if present)');
  addSetOption(command)
    .option('--as <id>', 'test the broker login, radio module and UDP port of this member')
    .option('--json', 'print the result as JSON')
    .option('--report <file>', 'write a .tar.gz archive for a bug report, without secrets')
    .option(
      '--ssh <user@host>',
      'with --report: examine this board and its installed swarm file (default with --as: the ssh setting)',
    )
    .addOption(
      new Option(
        '--here',
        'with --report: examine this machine, even with an ssh setting',
      ).conflicts('ssh'),
    )
    .action(async (options) => {
      const isReport = options.report !== undefined || options.ssh !== undefined;
      const { run } = isReport ? await import('./report.ts') : await import('./action.ts');
      await run(options);
    });
}
