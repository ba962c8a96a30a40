/** The battery chemistries, and which of them fit the voltages in a board file. */

export const CHEMISTRY_NAMES = ['lithium-ion', 'lifepo4', 'nimh', 'lead-acid'] as const;
export type ChemistryName = (typeof CHEMISTRY_NAMES)[number];

export interface Pack {
  /** The resting voltages when empty and when full. */
  readonly emptyVolts: number;
  readonly fullVolts: number;
  /** Absent if the board file names none. */
  readonly chemistry?: ChemistryName | undefined;
}

export interface RatedPack extends Pack {
  readonly capacityAh: number;
}

type Range = readonly [from: number, to: number];

/** Voltages are those of one cell, or of a 6 V block for lead-acid. */
interface Chemistry {
  /** The values that are commonly given as empty and as full. */
  readonly emptyVolts: Range;
  readonly fullVolts: Range;
  /** The voltage hardly changes between 30 and 80 %. */
  readonly isFlat: boolean;
  /** How far a charge can raise the voltage, beyond the resistive step, as a share of full. */
  readonly lift: number;
  /** How far a pack's resting voltage may lie below the curve, as a share of full. */
  readonly tolerance: number;
  /** The highest plausible voltage on a charger, as a multiple of full. */
  readonly highest: number;
  /** The battery is full once it has held this voltage for this long, below this C-rate. */
  readonly chargeEnd: { readonly volts: number; readonly cRate: number; readonly holdMs: number };
}

export const CHEMISTRIES: Readonly<Record<ChemistryName, Chemistry>> = {
  'lithium-ion': {
    emptyVolts: [2.5, 3.6],
    fullVolts: [3.95, 4.35],
    isFlat: false,
    lift: 0.05,
    tolerance: 0.02,
    highest: 1.15,
    chargeEnd: { volts: 3.9, cRate: 0.05, holdMs: 10_000 },
  },
  lifepo4: {
    emptyVolts: [2.4, 3.2],
    fullVolts: [3.3, 3.66],
    isFlat: true,
    lift: 0.03,
    tolerance: 0.01,
    highest: 1.15,
    chargeEnd: { volts: 3.45, cRate: 0.05, holdMs: 10_000 },
  },
  nimh: {
    emptyVolts: [0.9, 1.16],
    fullVolts: [1.3, 1.46],
    isFlat: true,
    lift: 0.12,
    tolerance: 0.03,
    highest: 1.4,
    chargeEnd: { volts: 1.35, cRate: 0.1, holdMs: 180_000 },
  },
  'lead-acid': {
    emptyVolts: [5.2, 6.1],
    fullVolts: [6.25, 6.6],
    isFlat: false,
    lift: 0.12,
    tolerance: 0.01,
    highest: 1.3,
    chargeEnd: { volts: 6.6, cRate: 0.03, holdMs: 900_000 },
  },
};

/** No lithium-ion charger holds a cell above this, even with a sensor that reads 5 % high. */
const MAX_LITHIUM_VOLTS = 4.45;

/** The number of cells in series. */
export function cellsOf({ fullVolts }: Pack, name: ChemistryName): number {
  const [from, to] = CHEMISTRIES[name].fullVolts;
  return Math.max(1, Math.round((2 * fullVolts) / (from + to)));
}

export function fitsChemistry(pack: Pack, name: ChemistryName): boolean {
  return (['emptyVolts', 'fullVolts'] as const).every((end) => {
    const [from, to] = CHEMISTRIES[name][end];
    const cellVolts = pack[end] / cellsOf(pack, name);
    return cellVolts >= from && cellVolts <= to;
  });
}

/**
 * The named chemistry, or else at least one that fits. Three NiMH cells have the voltages of one
 * lithium-ion cell, which is far more common, so only a charger's `peakVolts` rules that out.
 */
export function likelyChemistries(pack: Pack, peakVolts = 0): readonly ChemistryName[] {
  if (pack.chemistry !== undefined) return [pack.chemistry];
  const fitting = CHEMISTRY_NAMES.filter((name) => fitsChemistry(pack, name));
  // Packs that replace a 12 or 24 V lead-acid battery have an even number of cells.
  const isUsual = (name: ChemistryName): boolean =>
    name === 'lead-acid' || !fitting.includes('lead-acid') || cellsOf(pack, name) % 2 === 0;
  const others = fitting.filter((name) => name !== 'lithium-ion' && isUsual(name));
  const isLithium =
    fitting.includes('lithium-ion') &&
    peakVolts <= MAX_LITHIUM_VOLTS * cellsOf(pack, 'lithium-ion');
  return isLithium || others.length === 0 ? ['lithium-ion'] : others;
}
