/** Runs the real flashing code against a `GuardBoard`, without ssh. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type FlashReport, factsLine, planBoard } from '../../tools/flash/board/board-plan.ts';
import { surveyBoard } from '../../tools/flash/board/board-survey.ts';
import { flashBoard } from '../../tools/flash/board/flash-board.ts';
import type { FlashReporter } from '../../tools/flash/context.ts';
import { etcFilesOf } from '../../tools/flash/etc/etc-files.ts';
import { printSteps } from '../../tools/flash/flash-swarm.ts';
import { readBoard } from '../../tools/flash/run/connections.ts';
import { parseSums } from '../../tools/release/sums.ts';
import type { ReleaseTree } from '../../tools/release/tree.ts';
import type { BoardShell } from '../../tools/shell/board-shell.ts';
import { folderShell } from './board-shell.ts';
import type { FakeRelease, GuardBoard } from './guard-board.ts';
import { writeSwarm } from './owner-folder.ts';

/** Writes a swarm whose robot r1 has `board`, and its key. Returns the swarm file's path. */
export function writeProgramSwarm(folder: string, board: string): string {
  return writeSwarm(folder, {
    robots: `[{ id: r1, board: ${board} }, { id: r2, board: virtual }]`,
  });
}

/** Flashes r1 of the swarm file. The report includes the progress lines. */
export async function flashFolderBoard(
  board: GuardBoard,
  file: string,
  { id, folder }: FakeRelease,
  { dryRun = false } = {},
): Promise<FlashReport & { readonly log: string }> {
  const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
  const manifest = JSON.parse(read('manifest.json'));
  const lines: string[] = [];
  const log = (line: string) => void lines.push(line);
  const release = { id, folder, manifest, files: parseSums(read('SHA256SUMS'))! };
  const shell = folderShell(board.root, { ...board.environment(), ...board.env });
  const report = await flashOverShell(shell, file, release, {
    dryRun,
    waitMs: 60_000,
    log,
    warn: log,
  });
  return { ...report, log: lines.join('\n') };
}

/** Surveys, plans and flashes only the board of r1, without the steps for the rest of the swarm. */
export async function flashOverShell(
  shell: BoardShell,
  config: string,
  release: ReleaseTree,
  {
    dryRun,
    waitMs,
    ...output
  }: { dryRun: boolean; waitMs: number } & Pick<FlashReporter, 'log' | 'warn'>,
): Promise<FlashReport> {
  const id = 'r1';
  const reporter = { ...output, detail: output.log, done: output.log, onBytes: () => {} };
  const target = {
    ...(await readBoard({ id, shell })),
    etc: etcFilesOf({ config, set: [], id }),
    release,
  };
  reporter.log(factsLine(id, shell.shown, target.facts));
  const survey = await surveyBoard(target);
  const board = planBoard(survey);
  const steps = [{ kind: 'flash-board', zone: 0, board }] as const;
  if (dryRun) return printSteps({ steps }, reporter)[0]!;
  return flashBoard({ ...target, ...reporter, programHashes: survey.programHashes, waitMs }, board);
}
