/** The real flashing code and guard put a member of a UDP swarm on a board that is a folder. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { flashFolderBoard } from '../../../support/folder-flash.ts';
import { GuardBoard, makeFakeRelease } from '../../../support/guard-board.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { linkSwarm } from '../../../tools/link-swarm.ts';

const scratch = scratchFolder();

test('the first board passes without peers, and a release that refuses the file stops nothing', async () => {
  const { folder, file } = linkSwarm(scratch, { udp: 'farm-%id.local:7440' });
  const board = new GuardBoard(join(folder, 'board'));
  onTestFinished(() => board.powerCut());
  const first = await flashFolderBoard(
    board,
    file,
    makeFakeRelease(folder, { behaviour: 'alone' }),
  );
  expect(first).toMatchObject({ verdict: 'good', health: { radio: 'up' } });
  expect(first.log).toContain('hostnamectl set-hostname farm-r1');

  const older = makeFakeRelease(folder, { version: '1.2.0', behaviour: 'refuses' });
  await expect(flashFolderBoard(board, file, older)).rejects.toMatchObject({
    kind: 'refused',
    message: expect.stringContaining('swarm.yaml:3:1'),
  });
  expect(board.current()).toBe(first.release);
  expect(board.facts().get('health_pid')).toBe(first.health.pid);
});
