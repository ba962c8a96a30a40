/** `roost completion`: prints the tab completion script for a shell. */

import type { Command } from 'commander';
import { completionScript, type Shell } from './scripts.ts';
import { commandSpecsOf } from './spec.ts';

export function run(shell: Shell, program: Command): void {
  process.stdout.write(completionScript(shell, commandSpecsOf(program)));
}
