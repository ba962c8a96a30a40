/** Converts a battery's voltage to its level, as the Python module does. bin/index.ts includes this file. */

import { CHEMISTRY_NAMES, type ChemistryName } from '../../hardware/board/chemistry.ts';
import { percentAtWork } from '../../hardware/drivers/battery-curve.ts';
import type { Conversion } from './gauge-kind.ts';

export type Chemistry = ChemistryName | 'li-ion';

/** A resting cell's voltage when it is empty, and when it is full. */
export const CELL_VOLTS: Readonly<Record<ChemistryName, readonly [empty: number, full: number]>> = {
  'lithium-ion': [3.2, 4.15],
  lifepo4: [3, 3.4],
  nimh: [1.05, 1.4],
  'lead-acid': [1.93, 2.13],
};
const MAX_RECENT = 256;

/** The results that `runRobot` has not yet compared with the battery's level (gauge-kind.ts). */
export const recentLevels: Conversion[] = [];
const warned = new Set<ChemistryName>(['lithium-ion']);

/**
 * The level in percent of a battery with this many cells in series, or null for a disconnected
 * sensor. Do not smooth the result: Roost recognizes the charger by its step.
 *
 * `workingVolts` is the battery's voltage at work, five minutes after a full charge. Without it, a
 * load makes the level too low, and the robot charges early.
 */
export function percentOfVolts(
  volts: number,
  chemistry: Chemistry,
  cells: number,
  workingVolts?: number | null,
): number | null {
  const name = chemistry === 'li-ion' ? 'lithium-ion' : chemistry;
  if (!CHEMISTRY_NAMES.includes(name))
    throw new TypeError(`unknown chemistry '${name}'; use one of ${CHEMISTRY_NAMES.join(', ')}`);
  if (!(cells >= 1))
    throw new RangeError(`cells must be the number of cells in series, but is ${cells}`);
  if (!warned.has(name))
    console.warn(`${name} voltage gives a rough level, so ready may come early; use a fuel gauge`);
  warned.add(name);
  const [empty, full] = CELL_VOLTS[name];
  const working = workingVolts == null ? undefined : workingVolts / cells;
  if (working !== undefined && !(working > empty && working <= 1.5 * full))
    throw new RangeError(
      `workingVolts is ${workingVolts}, which does not fit ${name} with ${cells} cells; use the voltage of the whole battery at work after a full charge`,
    );
  const cell = volts / cells;
  if (!(cell >= empty / 2)) return null;
  if (cell > 1.5 * full)
    throw new RangeError(
      `${volts} V is too high for ${name} with ${cells} cells; check the number of cells and the sensor's scale`,
    );
  const level = percentAtWork(
    cell,
    { emptyVolts: empty, fullVolts: full, chemistry: name },
    working,
  );
  if (recentLevels.push({ volts, level }) > MAX_RECENT) recentLevels.shift();
  return level;
}
