/** Works out what `roost flash --all` will do on each board. */

import type { Manifest } from '../../../firmware/update/index.ts';
import { type BoardChange, boardChanges } from '../../../tools/flash/board-change.ts';
import { keptFor } from '../../../tools/flash/facts.ts';
import type { SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { readInstalled } from '../../../tools/flash/installed-board.ts';
import { networkOf, separations } from '../../../tools/flash/network.ts';
import type { ReleaseSource } from '../../../tools/flash/release-source.ts';
import type { FlashCommand } from './command.ts';
import { etcOf } from './one-board.ts';

/** Rejects with a FlashError. */
export async function planBoards(
  command: FlashCommand,
  boards: readonly SurveyedBoard[],
  packages: ReleaseSource,
): Promise<Map<string, BoardChange[]>> {
  const changes = new Map<string, BoardChange[]>();
  for (const { id, shell, facts } of boards) {
    const etc = etcOf(command, id, keptFor(facts, id));
    const release = await packages.of(facts.arch as Manifest['arch']);
    const moves = separations(
      await networkOf(id, (path) => readInstalled(shell, path)),
      await networkOf(
        id,
        async (path) => etc.files.find((file) => file.path === path)?.content.toString() ?? null,
      ),
    );
    changes.set(id, boardChanges(facts, etc, release.id, moves));
  }
  return changes;
}
