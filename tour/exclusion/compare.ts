/** Measures mutual exclusion algorithms under one profile, for several group sizes. */
import type { Contender } from '../baselines/exclusion/contenders.ts';
import type { Medium } from '../baselines/medium.ts';
import type { Profile } from '../profiles.ts';
import type { ExclusionRow } from '../rows.ts';
import { churnOf } from './churn.ts';
import { measureAlone, measureBusy, measureIdle } from './measure.ts';
import { FAULT_GROUP_SIZE, outcomesOf } from './strike.ts';
import { theoryOf } from './theory.ts';

export interface Comparison {
  readonly contenders: readonly Contender[];
  readonly profile: Profile;
  readonly medium: Medium;
  /** The first is the profile's typical size. */
  readonly sizes: readonly number[];
  readonly seed: number;
  readonly onProgress?: (algorithm: string, robots: number) => void;
}

/** The group sizes that are compared by default. */
export function usualSizes({ robots, maxRobots }: Profile): number[] {
  const others = [3, 5, 9, 16, 32, 64, 128].filter((size) => size <= maxRobots && size !== robots);
  return [robots, ...others];
}

/** Rows by size and then by contender, omitting unsupported sizes. */
export function exclusionRows(comparison: Comparison): ExclusionRow[] {
  const { contenders, profile, medium, sizes, seed, onProgress } = comparison;
  const struck = contenders.map((contender) => {
    onProgress?.(contender.name, FAULT_GROUP_SIZE);
    const setup = { profile, medium, seed, robots: FAULT_GROUP_SIZE };
    return {
      outcomes: outcomesOf(contender, setup),
      churn: profile.matters === 'churn' ? churnOf(contender, setup) : null,
      struckRobots: FAULT_GROUP_SIZE,
    };
  });
  return sizes.flatMap((robots) =>
    contenders.flatMap((contender, index) => {
      if (robots > contender.maxRobots) return [];
      onProgress?.(contender.name, robots);
      const setup = { profile, medium, seed, robots };
      return {
        algorithm: contender.name,
        robots,
        medium,
        profile: profile.name,
        ...measureBusy(contender, setup),
        ...measureAlone(contender, setup),
        idleFramesPerMinute: measureIdle(contender, setup),
        theory: theoryOf(contender.name, robots, medium),
        ...struck[index]!,
      };
    }),
  );
}
