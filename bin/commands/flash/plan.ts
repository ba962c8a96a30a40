/** Works out what `roost flash --all` will do on each board, and whether each board can take it. */

import type { Manifest } from '../../../firmware/update/index.ts';
import { type BoardChange, boardChanges } from '../../../tools/flash/board-change.ts';
import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import type { Etc } from '../../../tools/flash/etc-files.ts';
import { keptFor, type PreservedSettings } from '../../../tools/flash/facts.ts';
import type { SurveyedBoard } from '../../../tools/flash/flash-all.ts';
import { flashBoard } from '../../../tools/flash/flash-board.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import { shippedGuard } from '../../../tools/flash/guard-files.ts';
import { readInstalled } from '../../../tools/flash/installed-board.ts';
import {
  hasNewerKey,
  networkOf,
  type Separation,
  separations,
} from '../../../tools/flash/network.ts';
import type { ReleaseSource } from '../../../tools/flash/release-source.ts';
import type { FlashCommand } from './command.ts';
import { SILENT } from './reporter.ts';

interface PlanRequest {
  readonly command: FlashCommand;
  readonly packages: ReleaseSource;
  readonly etcFor: (id: string, kept: PreservedSettings) => Etc;
}

/** Changes no board. Rejects with a FlashError. */
export async function planBoards(
  request: PlanRequest,
  boards: readonly SurveyedBoard[],
): Promise<Map<string, BoardChange[]>> {
  const changes = new Map<string, BoardChange[]>();
  for (const board of boards) {
    const { id, shell, facts } = board;
    const etc = request.etcFor(id, keptFor(facts, id));
    const release = await request.packages.of(facts.arch as Manifest['arch']);
    const own = boardChanges(facts, etc, release.id, await compareNetworks(shell, etc));
    if (own.length > 0) await rehearse(request, board, etc);
    changes.set(id, own);
  }
  return changes;
}

/** Rejects with a FlashError if a swarm with a hub has rotated its key since this folder was copied. */
export async function compareNetworks(shell: BoardShell, etc: Etc): Promise<Separation[]> {
  const { id } = etc;
  const installed = await networkOf(id, (path) => readInstalled(shell, path));
  const wanted = await networkOf(
    id,
    async (path) => etc.files.find((file) => file.path === path)?.content.toString() ?? null,
  );
  // Such a folder would give a removed robot its account back.
  if (etc.zones[0]!.hub !== undefined && hasNewerKey(installed, wanted))
    throw new FlashError(
      'refused',
      `this folder has an older swarm key than ${id}; copy the folder that flashed last, or see "Replace lost keys" in docs/run/keys.md. No board was changed`,
    );
  return separations(installed, wanted);
}

/** A silent dry run finds a full disk or a wrong architecture before the first board changes. */
async function rehearse(
  { command, packages }: PlanRequest,
  { id, shell, facts }: SurveyedBoard,
  etc: Etc,
): Promise<void> {
  await flashBoard({
    shell,
    id,
    etcFor: () => etc,
    guard: shippedGuard(),
    release: packages.of,
    waitMs: command.waitMs,
    dryRun: true,
    force: command.force ?? false,
    ...SILENT,
  });
  if (command.dryRun || facts.current !== null || etc.program.command[0] !== 'python3') return;
  const { stdout } = await shell.run('command -v python3 >/dev/null || echo missing');
  if (stdout.trim() !== 'missing') return;
  throw new FlashError(
    'refused',
    `${shell.shown}: the program of ${id} requires python3; install it: ${shell.manualCommand('sudo apt-get install -y python3')}`,
  );
}
