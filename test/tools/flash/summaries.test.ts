/** The last line of `roost flash --all`, and the program row of `roost flash --status`. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programRows, summary } from '../../../tools/flash/boards.ts';
import type { FlashOptions } from '../../../tools/flash/context.ts';
import { writeProgramSwarm } from '../../support/folder-flash.ts';
import { scratchFolder } from '../../support/scratch.ts';

const scratch = scratchFolder();

test('--all groups the members by their verdict', () => {
  const text = summary([
    { id: 'r1', verdict: 'good' },
    { id: 'r2', verdict: 'unchanged' },
    { id: 'p1', verdict: 'good' },
  ]);
  expect(text).toMatchInlineSnapshot(`"flashed: r1, p1; already up to date: r2"`);
});

test("--status shows both versions if the board's program differs from the local one", () => {
  const config = writeProgramSwarm(scratch, '{ program: [python3, ./drive.py] }');
  writeFileSync(join(scratch, 'drive.py'), 'pass\n');
  const command = { config, set: [] as readonly string[] } as FlashOptions;
  const rows = programRows({ program: { version: 'VERSION', files: 5 } }, command, 'r1');
  expect(rows.join().replace(/[0-9a-f]{12}/, '<hash>')).toMatchInlineSnapshot(
    `"program,VERSION, 5 files; this machine has version <hash>"`,
  );
});
