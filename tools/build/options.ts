/** Arguments, options and help of `roost build`. */

import { type Command, Option } from 'commander';
import { lazily } from '../cli/shared-options.ts';
import { ARCHITECTURES } from '../release/build/layout.ts';

export function addBuildCommand(program: Command): void {
  program
    .command('build')
    .description('build firmware packages (.deb, tarball and SBOM)')
    .addOption(
      new Option('--arch <arch>', 'build only for this architecture').choices(ARCHITECTURES),
    )
    .option('--out <folder>', 'output directory', 'dist')
    .option('--json', 'print the result as JSON')
    .action(lazily(() => import('./action.ts')));
}
