// Which property each algorithm lacks: the claims of docs/algorithms/tour.md.

import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { contenders, TEXTBOOKS } from '../../../../sim/compare/baselines/exclusion/contenders.ts';
import { outcomesOf } from '../../../../sim/compare/exclusion/strike.ts';
import { PROFILES } from '../../../../sim/compare/profiles.ts';
import { STRIKES, strikesWhere } from '../../../../sim/compare/rows.ts';

const SETUP = { profile: PROFILES.lan[0]!, robots: 5, medium: 'broadcast', seed: 7 } as const;

test('Roost goes on, and never lets two onto the pad, whatever is tried', () => {
  const roost = contenders(nodeCrypto).find(({ name }) => name === 'Roost')!;
  const outcomes = outcomesOf(roost, SETUP);
  expect(strikesWhere({ outcomes }, ({ safe }) => safe)).toEqual(Object.keys(STRIKES));
  expect(strikesWhere({ outcomes }, ({ live }) => live)).toEqual(Object.keys(STRIKES));
}, 60_000);

describe('the textbooks', () => {
  const outcomes = new Map(TEXTBOOKS.map((one) => [one.name, outcomesOf(one, SETUP)]));
  const unsafe = (strike: string) =>
    [...outcomes]
      .filter(([, all]) => !all.find((one) => one.strike === strike)!.safe)
      .map(([name]) => name);

  test.each([...outcomes.keys()])('%s stops for ever when the robot on the pad crashes', (name) => {
    expect(outcomes.get(name)!.find(({ strike }) => strike === 'crash')!.live).toBe(false);
  });

  test('who answers from memory lets a second one in after a restart', () => {
    expect(unsafe('coordinator-restart')).toEqual([
      'centralised',
      'Lamport',
      'Ricart-Agrawala',
      'Maekawa',
    ]);
  });

  test('none lets two in while processes only lose frames, freeze or are cut off', () => {
    for (const strike of ['loss', 'freeze', 'partition']) expect(unsafe(strike)).toEqual([]);
  });
});
