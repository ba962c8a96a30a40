/** Arguments, options and help of `roost build`. */

import { type Command, Option } from 'commander';
import { ARCHITECTURES } from '../flash/command.ts';

export function addBuildCommand(program: Command): void {
  program
    .command('build')
    .description('build firmware packages (.deb, tarball and SBOM)')
    .addOption(
      new Option('--arch <arch>', 'build only for this architecture').choices(ARCHITECTURES),
    )
    .option('--out <folder>', 'output directory', 'dist')
    .option('--json', 'print the result as JSON')
    .action(async (options) => {
      await (await import('./action.ts')).run(options);
    });
}
