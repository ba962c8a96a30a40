// Which property each algorithm lacks: the claims of docs/algorithms/tour.md.

import { describe, expect, test } from 'vitest';
import { nodeCrypto } from '../../../../firmware/platform/crypto.ts';
import { contenders, TEXTBOOKS } from '../../../../sim/tour/baselines/exclusion/contenders.ts';
import { outcomesOf } from '../../../../sim/tour/exclusion/faults.ts';
import { PROFILES } from '../../../../sim/tour/profiles.ts';
import { faultsWhere, INJECTED_FAULTS } from '../../../../sim/tour/rows.ts';
import { inCampaign } from '../../../support/campaign.ts';

const SETUP = { profile: PROFILES.lan[0]!, robots: 5, medium: 'broadcast', seed: 7 } as const;

inCampaign(() => {
  test('Roost stays safe and makes progress under every fault', () => {
    const roost = contenders(nodeCrypto).find(({ name }) => name === 'Roost')!;
    const outcomes = outcomesOf(roost, SETUP);
    expect(faultsWhere({ outcomes }, ({ safe }) => safe)).toEqual(Object.keys(INJECTED_FAULTS));
    expect(faultsWhere({ outcomes }, ({ live }) => live)).toEqual(Object.keys(INJECTED_FAULTS));
  });
});

describe('the textbook algorithms', () => {
  const outcomes = new Map(TEXTBOOKS.map((one) => [one.name, outcomesOf(one, SETUP)]));
  const unsafe = (strike: string) =>
    [...outcomes]
      .filter(([, all]) => !all.find((one) => one.strike === strike)!.safe)
      .map(([name]) => name);

  test.each([...outcomes.keys()])('%s stops for ever when the robot on the pad crashes', (name) => {
    expect(outcomes.get(name)!.find(({ strike }) => strike === 'crash')!.live).toBe(false);
  });

  test('those that keep permissions in memory admit a second robot after a restart', () => {
    expect(unsafe('coordinator-restart')).toEqual([
      'centralised',
      'Lamport',
      'Ricart-Agrawala',
      'Maekawa',
    ]);
  });

  test('none admits two robots while processes only lose frames, freeze or are cut off', () => {
    for (const strike of ['loss', 'freeze', 'partition']) expect(unsafe(strike)).toEqual([]);
  });
});
