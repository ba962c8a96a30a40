/** The comparison runs the compiler and a swarm of real processes. */

import { expect, test } from 'vitest';
import { compareWithCode, describeDifferences, readList } from '../../../scripts/promised/list.ts';

test('the list has exactly the public names of the code', async () => {
  expect(describeDifferences(await compareWithCode(readList()))).toBe('');
});
