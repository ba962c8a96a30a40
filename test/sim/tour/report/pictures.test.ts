/** The space-time diagrams in the docs are what the algorithms do now; `node scripts/algorithms.ts` draws them anew. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { algorithmPictures } from '../../../../sim/tour/report/pictures.ts';

const folder = join(import.meta.dirname, '../../../../docs/pictures/algorithms');
const pictures = algorithmPictures(nodeCrypto);

test('the manual has exactly one picture for each algorithm', () => {
  expect(readdirSync(folder).toSorted()).toEqual([...pictures.keys()].toSorted());
});

test.each([...pictures])('%s matches a run of its algorithm', (name, svg) => {
  expect(readFileSync(join(folder, name), 'utf8')).toBe(svg);
});
