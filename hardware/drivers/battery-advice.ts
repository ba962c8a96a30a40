/** Tells the owner when a board's battery settings cannot give an accurate level. */

import type { BatteryBoard } from '../board/board.ts';
import { CHEMISTRY_NAMES, fitsChemistry, likelyChemistries } from '../board/chemistry.ts';

/** The limitation and its fix, or null. */
export function batteryAdvice(battery: BatteryBoard): string | null {
  const { chemistry, emptyVolts, fullVolts } = battery;
  const fixes: string[] = [];
  if (!fitsChemistry(battery, chemistry ?? 'lithium-ion')) {
    const fix =
      chemistry === undefined
        ? `set battery.chemistry in the board file (${CHEMISTRY_NAMES.join(', ')})`
        : 'check battery.chemistry, emptyVolts and fullVolts in the board file';
    fixes.push(
      `${emptyVolts} to ${fullVolts} V is unusual for ${chemistry ?? 'lithium-ion'}, so ${fix}`,
    );
  }
  if (battery.current === null && !likelyChemistries(battery).includes('lithium-ion')) {
    fixes.push(
      "this battery's voltage is a poor measure of its charge, so add an INA219 and set battery.current",
    );
  }
  if (fixes.length === 0) return null;
  return `the battery level is approximate, and the robot may be reported ready too early: ${fixes.join('; ')}`;
}
