/** The file that keeps the count of futile undockings. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { countIn, openSavedText } from '../../../firmware/library/saved-text.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { until } from '../../support/until.ts';

const folder = scratchFolder();
const open = () => openSavedText(folder, 'roost-setbacks', expect.unreachable);

test('a damaged file counts as zero, and the next run reads the last saved count', async () => {
  writeFileSync(join(folder, 'roost-setbacks'), '\0\0');
  const memory = await open();
  expect(countIn(memory)).toBe(0);
  memory.save('1');
  memory.save('2');
  await until('the count is saved', async () => countIn(await open()) === 2);
});

test('a folder that cannot be written only causes a warning', async () => {
  writeFileSync(join(folder, 'file'), '');
  const warning = Promise.withResolvers<string>();
  (await openSavedText(join(folder, 'file'), 'roost-setbacks', warning.resolve)).save('1');
  expect(await warning.promise).toContain('ROOST_DATA');
});
