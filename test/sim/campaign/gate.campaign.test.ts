/** The seeds that every change must pass. */
import { expect, test } from 'vitest';
import { sample } from '../../support/campaign.ts';
import { expectGuarantees, seedBlock } from './storms.ts';

test.each([
  [16, ['all']],
  [2, ['all', 'charging-rules']],
  [6, ['bodies']],
] as const)('%i seeds with the faults %j break no guarantee', async (count, faults) => {
  await expectGuarantees(faults, seedBlock(count));
});

test('the campaigns tier runs every case of a sampled test', () => {
  expect(sample([1, 2, 3])).toEqual([1, 2, 3]);
});
