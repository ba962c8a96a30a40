/**
 * Corrects a voltage divider's ratio from a voltmeter reading.
 *
 * Resistor tolerance (5 %) and an inexact 5 V supply scale all readings by the same factor. One
 * measurement therefore corrects it, provided that both readings are taken from the same battery at
 * the same time and the voltage is high enough to be accurate.
 */

interface DividerCalibration {
  /** The current ratio in the board file. */
  readonly ratio: number;
  /** The robot's reading with that ratio. */
  readonly readVolts: number;
  /** The voltmeter's reading. */
  readonly measuredVolts: number;
}

type CalibrationResult =
  { readonly ok: true; readonly ratio: number } | { readonly ok: false; readonly problem: string };

/** Tolerances rarely add up to more. A larger factor means a wiring mistake or a typo. */
const MAX_FACTOR = 1.3;
/** Below this voltage, one ADC step is too large a part of the reading. */
const MIN_VOLTS = 1;

/** The ratio that makes the reading match the voltmeter, to four decimals. */
export function calibratedRatio({
  ratio,
  readVolts,
  measuredVolts,
}: DividerCalibration): CalibrationResult {
  if (!Number.isFinite(measuredVolts) || measuredVolts < MIN_VOLTS) {
    return no(
      `${measuredVolts} V is not a plausible battery voltage; measure at the battery terminals, in volts`,
    );
  }
  if (!Number.isFinite(readVolts) || readVolts < MIN_VOLTS) {
    return no(
      `the robot reads only ${readVolts.toFixed(2)} V; check the wiring of the voltage divider first`,
    );
  }
  const factor = measuredVolts / readVolts;
  if (factor > MAX_FACTOR || factor < 1 / MAX_FACTOR) {
    return no(
      `the robot reads ${readVolts.toFixed(2)} V and the voltmeter ${measuredVolts} V, which is more than resistor ` +
        'tolerance can explain; check the voltage divider (R1 from the battery, R2 to ground) and the ratio setting',
    );
  }
  return { ok: true, ratio: Number((ratio * factor).toFixed(4)) };
}

function no(problem: string): CalibrationResult {
  return { ok: false, problem };
}
