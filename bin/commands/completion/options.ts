/** Arguments, options and help of `roost completion`. */

import { Argument, type Command } from 'commander';

const SHELLS = ['bash', 'zsh', 'fish'] as const;

const HELP = `
Where to put it:
  bash  roost completion bash > ~/.local/share/bash-completion/completions/roost
  zsh   roost completion zsh > a folder of $fpath, as _roost
  fish  roost completion fish > ~/.config/fish/completions/roost.fish`;

export function addCompletionCommand(program: Command): void {
  program
    .command('completion')
    .description('print tab completion for your shell')
    .addArgument(new Argument('<shell>', 'your shell').choices(SHELLS))
    .addHelpText('after', HELP)
    .action(async (shell) => {
      (await import('./action.ts')).run(shell, program);
    });
}
