import { chmodSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { flashFolderBoard, writeProgramSwarm } from '../../../support/folder-flash.ts';
import { GuardBoard, makeFakeRelease } from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';

const scratch = scratchFolder();

test('a token file on the board is removed by the next flash, with a warning', async () => {
  const board = new GuardBoard(join(scratch, 'board'));
  onTestFinished(() => board.powerCut());
  const release = makeFakeRelease(scratch);
  const file = writeProgramSwarm(join(scratch, 'farm'), '{ program: [sh, drive.sh], files: [.] }');
  const isOnBoard = () => existsSync(join(board.root, 'opt/roost/current/etc/crew'));
  const tokens = join(scratch, 'farm/crew');
  writeFileSync(join(scratch, 'farm/drive.sh'), '');
  // With this name and mode, the file passes for data.
  writeFileSync(tokens, 'alice correct-horse-battery-staple\n');
  chmodSync(tokens, 0o644);
  await flashFolderBoard(board, file, release);
  expect(isOnBoard()).toBe(true);

  chmodSync(tokens, 0o600);
  const { log } = await flashFolderBoard(board, file, release);
  expect(isOnBoard()).toBe(false);
  expect(log).toContain('r1 received crew');
});
