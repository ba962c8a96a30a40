/** A real battery, as a log has shown it. The simulator plays it from the current true level. */

/** `level` is the true charge and `reading` what the gauge showed, both in percent. */
export type RecordedSample = readonly [seconds: number, level: number, reading: number];

/**
 * Each part starts at second 0, and its level runs monotonically between 0 and 100. A reading may lie
 * outside that range. There is at least one part of each kind.
 */
export interface BatteryRecording {
  readonly charges: readonly (readonly RecordedSample[])[];
  readonly discharges: readonly (readonly RecordedSample[])[];
  /** The readings come from a voltage, which settles over minutes after a change of load. */
  readonly followsVoltage: boolean;
}
