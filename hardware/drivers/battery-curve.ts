/**
 * Converts between resting voltage and state of charge.
 *
 * Discharge curves are flat in the middle and steep near the ends, so a linear model would show a
 * lithium-ion battery at 20 % as nearly half full. Each curve runs between the two voltages in the
 * board file. A pack without a named chemistry has the lithium-ion curve.
 */

import {
  CHEMISTRIES,
  type ChemistryName,
  cellsOf,
  interpolate,
  type Pack,
  RESTING_LEVELS,
} from '../board/chemistry.ts';

/** A LiFePO4 cell holds almost no charge outside this range, so wider ends would shift its plateau. */
const LIFEPO4_VOLTS = [3, 3.4] as const;

/** The state of charge, 0..100, for a resting voltage. */
export function percentOfVolts(volts: number, pack: Pack): number {
  if (volts <= pack.emptyVolts) return 0;
  const { empty, full, shares } = curveOf(pack);
  return interpolate((volts - empty) / (full - empty), shares, RESTING_LEVELS);
}

/**
 * The level for a voltage under load. `workingVolts` is what the battery shows at work shortly after
 * a full charge, which reveals how much the load takes off. In case that value is too low, the
 * uncorrected voltage still limits the level.
 */
export function percentAtWork(volts: number, pack: Pack, workingVolts?: number): number {
  const uncorrected = percentOfVolts(volts, pack);
  if (workingVolts === undefined) return uncorrected;
  const { empty, full, freshShare, ceiling } = curveOf(pack);
  const dropVolts = empty + freshShare * (full - empty) - workingVolts;
  const highest = interpolate((volts - empty) / (full - empty), ceiling, [0, 100]);
  return Math.max(uncorrected, Math.min(percentOfVolts(volts + dropVolts, pack), highest));
}

/** The level on the pack's own curve, and on that of each chemistry that it may have instead. */
export function percentsOfVolts(
  volts: number,
  pack: Pack,
  chemistries: readonly ChemistryName[],
  workingVolts?: number,
): number[] {
  const { emptyVolts, fullVolts } = pack;
  return [pack.chemistry, ...chemistries].map((chemistry) =>
    percentAtWork(volts, { emptyVolts, fullVolts, chemistry }, workingVolts),
  );
}

/** The resting voltage for a state of charge. */
export function voltsOfPercent(percent: number, pack: Pack): number {
  const { empty, full, shares } = curveOf(pack);
  return empty + interpolate(percent, RESTING_LEVELS, shares) * (full - empty);
}

type Curve = Pick<(typeof CHEMISTRIES)[ChemistryName], 'shares' | 'freshShare' | 'ceiling'>;

function curveOf(pack: Pack): Curve & { empty: number; full: number } {
  const { shares, freshShare, ceiling } = CHEMISTRIES[pack.chemistry ?? 'lithium-ion'];
  const [empty, full] =
    pack.chemistry === 'lifepo4'
      ? LIFEPO4_VOLTS.map((volts) => cellsOf(pack, 'lifepo4') * volts)
      : [pack.emptyVolts, pack.fullVolts];
  return { empty: empty!, full: full!, shares, freshShare, ceiling };
}
