/** `roost flash ID --ssh user@host`: flashes one board, or the whole swarm with --all. */

import type { FlashCommand } from './command.ts';
import { flashOne } from './one-board.ts';
import { openShell } from './open-shell.ts';

export async function run(command: FlashCommand): Promise<void> {
  if (command.all) return (await import('./all.ts')).run(command);
  await flashOne(command, (id, signal) => openShell(command, id, signal));
}
