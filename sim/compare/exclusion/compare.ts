/** Measures mutual exclusion algorithms under one profile, for several group sizes. */
import type { Contender } from '../baselines/exclusion/contenders.ts';
import type { Medium } from '../baselines/medium.ts';
import type { Profile } from '../profiles.ts';
import type { ExclusionRow } from '../rows.ts';
import { churnOf } from './churn.ts';
import { measureAlone, measureBusy, measureIdle } from './measure.ts';
import { outcomesOf, STRUCK_ROBOTS } from './strike.ts';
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
export function usualSizes({ robots, mostRobots }: Profile): number[] {
  const others = [3, 5, 9, 16, 32, 64, 128].filter((size) => size <= mostRobots && size !== robots);
  return [robots, ...others];
}

/** Rows by size and then by contender, omitting unsupported sizes. */
export function exclusionRows(comparison: Comparison): ExclusionRow[] {
  const { contenders, profile, medium, sizes, seed, onProgress } = comparison;
  const struck = contenders.map((contender) => {
    onProgress?.(contender.name, STRUCK_ROBOTS);
    const place = { profile, medium, seed, robots: STRUCK_ROBOTS };
    return {
      outcomes: outcomesOf(contender, place),
      churn: profile.matters === 'churn' ? churnOf(contender, place) : null,
      struckRobots: STRUCK_ROBOTS,
    };
  });
  return sizes.flatMap((robots) =>
    contenders.flatMap((contender, index) => {
      if (robots > contender.mostRobots) return [];
      onProgress?.(contender.name, robots);
      const place = { profile, medium, seed, robots };
      return {
        ...{ algorithm: contender.name, robots, medium, profile: profile.name },
        ...measureBusy(contender, place),
        ...measureAlone(contender, place),
        idleFramesPerMinute: measureIdle(contender, place),
        theory: theoryOf(contender.name, robots, medium),
        ...struck[index]!,
      };
    }),
  );
}
