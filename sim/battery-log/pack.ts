/** Recognizes a battery pack by its voltages, and assumes the formula that its robot uses. */
import { LogError, type LogSettings, type Pack } from './log.ts';
import { highest, interpolate, median, quantile } from './series.ts';
import type { Part } from './split.ts';

interface Cell {
  /** The usual numbers of cells in series. */
  readonly counts: readonly number[];
  /** The voltage under a moderate load, at each of `LEVELS`. */
  readonly working: readonly number[];
  readonly charged: number;
  readonly formula: readonly [empty: number, full: number];
}

export const LEVELS = [0, 10, 25, 50, 75, 90, 100];

// biome-ignore format: one cell per line is easier to compare.
const CELLS: Readonly<Record<string, Cell>> = {
  'li-ion': { counts: [1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 13, 14, 16, 20], working: [3.2, 3.42, 3.56, 3.7, 3.9, 4.02, 4.12], charged: 4.2, formula: [3.2, 4.15] },
  lifepo4: { counts: [1, 2, 4, 8, 12, 15, 16], working: [2.8, 3.1, 3.19, 3.24, 3.27, 3.29, 3.33], charged: 3.6, formula: [3, 3.35] },
  'lead-acid': { counts: [3, 6, 12, 18, 24], working: [1.8, 1.89, 1.95, 2.01, 2.06, 2.09, 2.11], charged: 2.4, formula: [1.833, 2.133] },
  nimh: { counts: [1, 4, 5, 6, 7, 8, 10, 12, 20], working: [1.05, 1.13, 1.18, 1.21, 1.25, 1.3, 1.38], charged: 1.5, formula: [1.05, 1.35] },
};

/** How a log's readings relate to the true level, and to the percentage that the robot reports. */
export interface Scale {
  /** The typical reading at work, at each of `LEVELS`. */
  readonly working: readonly number[];
  /** The typical rise of the reading on a charger. */
  readonly lift: number;
  percentOf(reading: number): number;
}

export function percentScale(followsVoltage: boolean): Scale {
  return { working: LEVELS, lift: followsVoltage ? 15 : 0, percentOf: (reading) => reading };
}

export function voltageScale({ chemistry, cells, emptyVolts, fullVolts }: Pack): Scale {
  const working = CELLS[chemistry]!.working.map((volts) => cells * volts);
  const percentOf = (volts: number) => (100 * (volts - emptyVolts)) / (fullVolts - emptyVolts);
  return { working, lift: 0.05 * median(working), percentOf };
}

export function packOf(parts: readonly Part[], settings: LogSettings): Pack {
  const voltsOf = (wanted: Part['kind']) =>
    parts.flatMap(({ kind, samples }) =>
      kind === wanted ? samples.map(({ trend }) => trend) : [],
    );
  const working = voltsOf('discharge');
  const quartiles = [0.25, 0.5, 0.75, 0.9].map(
    (share) => [share, quantile(working, share)] as const,
  );
  // Only a charge that was nearly completed shows the charger's voltage.
  const top = highest(voltsOf('charge'));
  const charged = top > quantile(working, 0.9) ? top : 0;
  const middle = median(working);
  const given = Object.entries(CELLS).filter(([name]) => name === settings.chemistry);
  const candidates = (given.length > 0 ? given : Object.entries(CELLS)).flatMap(
    ([chemistry, cell]) => {
      const usual =
        given.length > 0 ? [Math.round(middle / median(cell.working)) || 1] : cell.counts;
      return (settings.cells ? [settings.cells] : usual).map((cells) => ({
        chemistry,
        cells,
        misfit: misfitOf(cell, cells, quartiles, charged),
      }));
    },
  );
  const { chemistry, cells } = candidates.sort((a, b) => a.misfit - b.misfit)[0]!;
  const [empty, full] = CELLS[chemistry]!.formula.map((volts) =>
    Number((cells * volts).toFixed(2)),
  );
  const { emptyVolts = empty!, fullVolts = full! } = settings;
  const [low, high] = [quantile(working, 0), highest(working)];
  if (emptyVolts > low / 2 && emptyVolts < Math.min(fullVolts, high) && fullVolts > low)
    return { chemistry, cells, emptyVolts, fullVolts };
  throw new LogError(
    'bad-formula',
    `a gauge with 0 % at ${emptyVolts} V and 100 % at ${fullVolts} V does not fit discharges from ${high.toFixed(2)} to ${low.toFixed(2)} V`,
    'check chemistry=NAME and cells=NUMBER, or specify the voltages of the whole pack with emptyVolts=NUMBER and fullVolts=NUMBER',
  );
}

/** A load or a diode shifts all voltages alike, so their offset counts less than their shape. */
function misfitOf(
  cell: Cell,
  cells: number,
  quartiles: readonly (readonly [share: number, volts: number])[],
  charged: number,
): number {
  const misfits = [0, 20, 40].map((lowestLevel) => {
    const errors = quartiles.map(([share, volts]) => {
      const level = lowestLevel + share * (100 - lowestLevel);
      return Math.log(volts / cells / interpolate(LEVELS, cell.working, level));
    });
    const offset = median(errors);
    return Math.hypot(offset / 2, ...errors.map((error) => error - offset));
  });
  const onCharger = charged > 0 ? Math.log(charged / cells / cell.charged) : 0;
  return Math.hypot(Math.min(...misfits), onCharger / 2);
}
