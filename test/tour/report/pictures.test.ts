/** The space-time diagrams in the docs are what the algorithms do now; `node scripts/algorithms.ts` draws them anew. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { algorithmPictures } from '../../../tour/report/pictures.ts';

const folder = join(import.meta.dirname, '../../../docs/pictures/algorithms');
const pictures = algorithmPictures(nodeCrypto);

test('each algorithm has its picture in the docs, and no other is left there', () => {
  expect(readdirSync(folder).toSorted()).toEqual([...pictures.keys()].toSorted());
});

test.each([...pictures])('%s is what the run of the algorithm draws', (name, svg) => {
  expect(readFileSync(join(folder, name), 'utf8')).toBe(svg);
});
