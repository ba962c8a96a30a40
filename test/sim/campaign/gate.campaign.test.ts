/** The seeds that every change must pass. */
import { expect, test } from 'vitest';
import { sample } from '../../support/campaign.ts';
import { expectGuarantees, seedBlock } from './storms.ts';

test.each([
  [20, 'owners', ['everything']],
  [6, 'large', ['all']],
  [2, 'large', ['all', 'charging-rules']],
  [6, 'large', ['bodies']],
] as const)(
  '%i seeds of the mix %s with the faults %j break no guarantee',
  async (count, mix, faults) => {
    await expectGuarantees(faults, seedBlock(count), mix);
  },
);

test('the campaigns tier runs every case of a sampled test', () => {
  expect(sample([1, 2, 3])).toEqual([1, 2, 3]);
});
