/** Recognizes a battery pack by its voltages, and assumes the formula that its robot uses. */
import {
  CHEMISTRIES,
  CHEMISTRY_NAMES,
  chemistryLabeled,
  type TypicalCell,
  WORKING_LEVELS,
} from '../../hardware/board/chemistry.ts';
import { LogError, type LogSettings, type Pack } from './log.ts';
import { highest, interpolate, median, quantile } from './series.ts';
import type { Part } from './split.ts';

/** How a log's readings relate to the true level, and to the percentage that the robot reports. */
export interface Scale {
  /** The typical reading at work, at each of `WORKING_LEVELS`. */
  readonly working: readonly number[];
  /** The typical rise of the reading on a charger. */
  readonly lift: number;
  percentOf(reading: number): number;
}

export function percentScale(followsVoltage: boolean): Scale {
  return {
    working: WORKING_LEVELS,
    lift: followsVoltage ? 15 : 0,
    percentOf: (reading) => reading,
  };
}

export function voltageScale({ chemistry, cells, emptyVolts, fullVolts }: Pack): Scale {
  const working = CHEMISTRIES[chemistry].typical.working.map((volts) => cells * volts);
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
  const given = chemistryLabeled(settings.chemistry);
  const candidates = (given ? [given] : CHEMISTRY_NAMES).flatMap((chemistry) => {
    const cell = CHEMISTRIES[chemistry].typical;
    const usual = given ? [Math.round(middle / median(cell.working)) || 1] : cell.counts;
    return (settings.cells ? [settings.cells] : usual).map((cells) => ({
      chemistry,
      cells,
      misfit: misfitOf(cell, cells, quartiles, charged),
    }));
  });
  const { chemistry, cells } = candidates.sort((a, b) => a.misfit - b.misfit)[0]!;
  const [empty, full] = CHEMISTRIES[chemistry].typical.formula.map((volts) =>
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
  cell: TypicalCell,
  cells: number,
  quartiles: readonly (readonly [share: number, volts: number])[],
  charged: number,
): number {
  const misfits = [0, 20, 40].map((lowestLevel) => {
    const errors = quartiles.map(([share, volts]) => {
      const level = lowestLevel + share * (100 - lowestLevel);
      return Math.log(volts / cells / interpolate(WORKING_LEVELS, cell.working, level));
    });
    const offset = median(errors);
    return Math.hypot(offset / 2, ...errors.map((error) => error - offset));
  });
  const onCharger = charged > 0 ? Math.log(charged / cells / cell.charged) : 0;
  return Math.hypot(Math.min(...misfits), onCharger / 2);
}
