/** Arguments, options and help of `roost completion`. */

import { Argument, type Command } from 'commander';

const SHELLS = ['bash', 'zsh', 'fish'] as const;

const HELP = `
To install the script, run the line for your shell:
  bash  roost completion bash > ~/.local/share/bash-completion/completions/roost
  zsh   roost completion zsh > DIR/_roost    (DIR is a directory in $fpath)
  fish  roost completion fish > ~/.config/fish/completions/roost.fish`;

export function addCompletionCommand(program: Command): void {
  program
    .command('completion')
    .description('print a tab completion script for your shell')
    .addArgument(new Argument('<shell>', 'shell to generate the script for').choices(SHELLS))
    .addHelpText('after', HELP)
    .action(async (shell) => {
      (await import('./action.ts')).run(shell, program);
    });
}
