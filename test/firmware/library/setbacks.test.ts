/** The file that keeps the count of futile undockings. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { openSetbackMemory } from '../../../firmware/library/setbacks.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const open = () => openSetbackMemory(folder, expect.unreachable);

test('a damaged file counts as zero, and the next run reads the last saved count', async () => {
  writeFileSync(join(folder, 'roost-setbacks'), '\0\0');
  const memory = await open();
  expect(memory.count).toBe(0);
  memory.save(1);
  memory.save(2);
  await until('the count is saved', async () => (await open()).count === 2);
});

test('a folder that cannot be written only causes a warning', async () => {
  writeFileSync(join(folder, 'file'), '');
  const warning = Promise.withResolvers<string>();
  (await openSetbackMemory(join(folder, 'file'), warning.resolve)).save(1);
  expect(await warning.promise).toContain('ROOST_DATA');
});
