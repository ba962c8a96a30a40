/** `roost init --board typescript` in a folder that already has a package. */

import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { roostHere } from '../../roost-here.ts';

const scratch = scratchFolder();

test.each([
  ['{ "type": "module" }', 0],
  ['\uFEFF{ "type": "module" }\r\n', 0],
  ['{ "type": "commonjs" }', 2],
  ['{}', 2],
  ['null', 2],
  ['{', 2],
])('an existing package.json with %j is kept, and init exits with %i', async (manifest, code) => {
  const cwd = mkdtempSync(join(scratch, 'existing'));
  writeFileSync(join(cwd, 'package.json'), manifest);
  const result = await roostHere(['init', '--board', 'typescript'], { cwd });
  expect(result.code).toBe(code);
  expect(readFileSync(join(cwd, 'package.json'), 'utf8')).toBe(manifest);
  if (code === 0) expect(readdirSync(cwd)).toContain('rover.ts');
  else
    expect([readdirSync(cwd), result.stderr]).toEqual([
      ['package.json'],
      expect.stringContaining('type=module'),
    ]);
});
