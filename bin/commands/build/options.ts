/** Arguments, options and help of `roost build`. */

import { type Command, Option } from 'commander';
import { ARCHITECTURES } from '../flash/command.ts';

export function addBuildCommand(program: Command): void {
  program
    .command('build')
    .description(
      'make the firmware packages for robot boards: a .deb, a tarball, a bill of materials',
    )
    .addOption(new Option('--arch <arch>', 'only for this kind of machine').choices(ARCHITECTURES))
    .option('--out <folder>', 'where to write them', 'dist')
    .option('--json', 'print the result as JSON')
    .action(async (options) => {
      await (await import('./action.ts')).run(options);
    });
}
