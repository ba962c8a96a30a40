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

/** The level on the pack's own curve, and on that of each chemistry that it may have instead. */
export function percentsOfVolts(
  volts: number,
  pack: Pack,
  chemistries: readonly ChemistryName[],
): number[] {
  const { emptyVolts, fullVolts } = pack;
  return [pack.chemistry, ...chemistries].map((chemistry) =>
    percentOfVolts(volts, { emptyVolts, fullVolts, chemistry }),
  );
}

/** The resting voltage for a state of charge. */
export function voltsOfPercent(percent: number, pack: Pack): number {
  const { empty, full, shares } = curveOf(pack);
  return empty + interpolate(percent, RESTING_LEVELS, shares) * (full - empty);
}

function curveOf(pack: Pack): { empty: number; full: number; shares: readonly number[] } {
  const { shares } = CHEMISTRIES[pack.chemistry ?? 'lithium-ion'];
  if (pack.chemistry !== 'lifepo4') return { empty: pack.emptyVolts, full: pack.fullVolts, shares };
  const cells = cellsOf(pack, 'lifepo4');
  return { empty: cells * LIFEPO4_VOLTS[0], full: cells * LIFEPO4_VOLTS[1], shares };
}
