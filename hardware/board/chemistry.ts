/** The battery chemistries, their voltages, and which of them fit the voltages in a board file. */

export const CHEMISTRY_NAMES = ['lithium-ion', 'lifepo4', 'nimh', 'lead-acid'] as const;
export type ChemistryName = (typeof CHEMISTRY_NAMES)[number];
/** What a file may specify. */
export const CHEMISTRY_SPELLINGS = [...CHEMISTRY_NAMES, 'li-ion'] as const;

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
  /** The names on battery labels, in lowercase and without separators. */
  readonly labels: RegExp;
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
  /** The drivers' curve: at each of `RESTING_LEVELS`, the share of the range from empty to full. */
  readonly shares: readonly number[];
  /** That share without resistance, five minutes after a full charge. Lead-acid is still lifted then. */
  readonly freshShare: number;
  /** The shares of the uncorrected voltage that allow a corrected level of 0 and of 100 %. */
  readonly ceiling: Range;
  readonly typical: TypicalCell;
}

/** A typical cell, for the simulator and for battery logs. All figures are assumptions. */
export interface TypicalCell {
  /** The resting voltage, by level. */
  readonly millivolts: readonly (readonly [percent: number, millivolts: number])[];
  /** The usual numbers of cells in series. */
  readonly counts: readonly number[];
  /** The voltage under a moderate load, at each of `WORKING_LEVELS`. */
  readonly working: readonly number[];
  /** The voltage on the charger at the end of a charge. */
  readonly charged: number;
  /** Where a linear gauge usually shows 0 and 100 %. */
  readonly formula: Range;
  /** Above this level, the charging current falls linearly toward full. */
  readonly tapersFrom: number;
  /** How far the full charging current raises the voltage of a new cell. */
  readonly liftMillivolts: number;
  /** The further rise toward the end of a charge, whatever the current. */
  readonly surgeMillivolts: number;
}

export const WORKING_LEVELS = [0, 10, 25, 50, 75, 90, 100];
export const RESTING_LEVELS = [0, 5, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100];

// biome-ignore format: one curve per line is easier to compare.
export const CHEMISTRIES: Readonly<Record<ChemistryName, Chemistry>> = {
  'lithium-ion': {
    labels: /^(?:li|lithium)(?:ion|po|poly|polymer)$/,
    emptyVolts: [2.5, 3.6],
    fullVolts: [3.95, 4.35],
    isFlat: false,
    lift: 0.05,
    tolerance: 0.02,
    highest: 1.15,
    chargeEnd: { volts: 3.9, cRate: 0.05, holdMs: 10_000 },
    // Between the common cathodes (NMC below, cobalt oxide above), and within ten points of both.
    shares: [0, 0.24, 0.33, 0.43, 0.49, 0.54, 0.6, 0.67, 0.75, 0.83, 0.91, 1],
    freshShare: 0.98,
    ceiling: [0, 0.57],
    typical: {
      millivolts: [[0, 3300], [5, 3550], [15, 3690], [40, 3790], [60, 3890], [80, 4030], [100, 4200]],
      working: [3.2, 3.42, 3.56, 3.7, 3.9, 4.02, 4.12], charged: 4.2, formula: [3.2, 4.15],
      counts: [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 13, 14, 16, 20],
      tapersFrom: 75, liftMillivolts: 70, surgeMillivolts: 0,
    },
  },
  lifepo4: {
    labels: /^(?:lifepo4?|lfp)$/,
    emptyVolts: [2.4, 3.2],
    fullVolts: [3.3, 3.66],
    isFlat: true,
    lift: 0.03,
    tolerance: 0.01,
    highest: 1.15,
    chargeEnd: { volts: 3.45, cRate: 0.05, holdMs: 10_000 },
    shares: [0, 0.25, 0.48, 0.58, 0.66, 0.7, 0.72, 0.74, 0.77, 0.82, 0.84, 1],
    freshShare: 0.84,
    ceiling: [0.1, 0.75],
    typical: {
      millivolts: [[0, 2800], [8, 3150], [20, 3240], [40, 3285], [70, 3315], [90, 3340], [100, 3400]],
      working: [2.8, 3.1, 3.19, 3.24, 3.27, 3.29, 3.33], charged: 3.6, formula: [3, 3.35],
      counts: [1, 2, 4, 8, 12, 15, 16],
      tapersFrom: 92, liftMillivolts: 30, surgeMillivolts: 190,
    },
  },
  nimh: {
    labels: /^nimh$/,
    emptyVolts: [0.9, 1.16],
    fullVolts: [1.3, 1.46],
    isFlat: true,
    lift: 0.12,
    tolerance: 0.03,
    highest: 1.4,
    chargeEnd: { volts: 1.35, cRate: 0.1, holdMs: 180_000 },
    shares: [0, 0.18, 0.28, 0.39, 0.46, 0.5, 0.53, 0.56, 0.59, 0.63, 0.73, 1],
    freshShare: 0.85,
    ceiling: [0, 0.7],
    typical: {
      millivolts: [[0, 1000], [5, 1150], [15, 1210], [50, 1260], [80, 1300], [93, 1345], [100, 1400]],
      working: [1.05, 1.13, 1.18, 1.21, 1.25, 1.3, 1.38], charged: 1.5, formula: [1.05, 1.35],
      counts: [1, 4, 5, 6, 7, 8, 10, 12, 20],
      tapersFrom: 95, liftMillivolts: 60, surgeMillivolts: 50,
    },
  },
  'lead-acid': {
    labels: /^(?:leadacid|sla|agm)$/,
    emptyVolts: [5.2, 6.1],
    fullVolts: [6.25, 6.6],
    isFlat: false,
    lift: 0.12,
    tolerance: 0.01,
    highest: 1.3,
    chargeEnd: { volts: 6.6, cRate: 0.03, holdMs: 900_000 },
    shares: [0, 0.07, 0.14, 0.26, 0.37, 0.47, 0.57, 0.66, 0.75, 0.84, 0.92, 1],
    freshShare: 1.2,
    ceiling: [-0.4, 0.8],
    typical: {
      millivolts: [[0, 1930], [100, 2130]],
      working: [1.8, 1.89, 1.95, 2.01, 2.06, 2.09, 2.11], charged: 2.4, formula: [1.833, 2.133],
      counts: [3, 6, 12, 18, 24],
      tapersFrom: 65, liftMillivolts: 55, surgeMillivolts: 260,
    },
  },
};

/** Reads a curve that rises through `from`. A value beyond either end gives that end. */
export function interpolate(value: number, from: readonly number[], to: readonly number[]): number {
  const above = from.findIndex((point) => point >= value);
  if (above <= 0) return to.at(above)!;
  const part = (value - from[above - 1]!) / (from[above]! - from[above - 1]!);
  return to[above - 1]! + part * (to[above]! - to[above - 1]!);
}

/** The chemistry with a name such as `lithium-ion`, `Li-ion` or `LFP`. */
export function chemistryLabeled(name = ''): ChemistryName | undefined {
  const label = name.toLowerCase().replace(/[\s_-]/g, '');
  return CHEMISTRY_NAMES.find((one) => CHEMISTRIES[one].labels.test(label));
}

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
