/** The state file on a real file system. A copy of its image holds what a power cut would leave. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openFileStore } from '../../../firmware/store/file-store.ts';
import { numberOf, stateOf } from '../../firmware/store/counted-state.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();
const run = (command: string, ...words: string[]) => execFileSync(command, words, { cwd: scratch });

async function mounted<Result>(
  image: string,
  use: (folder: string) => Result,
): Promise<Awaited<Result>> {
  const folder = join(scratch, `${image}.d`);
  mkdirSync(folder, { recursive: true });
  run('mount', '-o', 'loop', image, folder);
  try {
    return await use(folder);
  } finally {
    run('umount', folder);
  }
}

function open(folder: string) {
  const isIntact = (state: Uint8Array) => state.length === stateOf(0).length;
  return openFileStore({
    folder,
    id: 'r1',
    isIntact,
    onError: (error) => expect(error).toBeNull(),
  });
}

test('every finished save survives a power cut on ext4', async () => {
  const numbers = Array.from({ length: 12 }, (_, at) => at + 1);
  run('truncate', '--size=16M', 'card');
  run('mkfs.ext4', '-q', 'card');
  await mounted('card', async (folder) => {
    const store = open(folder);
    for (const number of numbers) {
      await store.save(stateOf(number));
      run('cp', 'card', `cut-${number}`);
    }
  });
  let lostRenamings = 0;
  for (const number of numbers)
    await mounted(`cut-${number}`, (folder) => {
      if (existsSync(join(folder, 'r1.state.tmp'))) lostRenamings += 1;
      expect(numberOf(open(folder).load()!)).toBe(number);
    });
  expect(lostRenamings).toBeGreaterThan(0);
});
