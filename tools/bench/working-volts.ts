/** Measures `workingVolts`: the voltage that a battery shows at work, shortly after a full charge. */

/** The charger's lift fades within the first minutes. The median of the rest ignores load peaks. */
const MEASUREMENT = { seconds: 300, lastSeconds: 120, minReadings: 30 } as const;

export const WORKING_VOLTS_START =
  'measuring for 5 minutes; the robot must come straight from a full charge, and do its usual work';

interface VoltageSource {
  /** Null without a reading. */
  read(): number | null;
  /** Resolves to false if the operator has canceled the measurement. */
  wait(ms: number): Promise<boolean>;
}

export async function measureWorkingVolts({
  read,
  wait,
}: VoltageSource): Promise<number | 'canceled' | 'no-reading'> {
  const readings: (number | null)[] = [];
  while (readings.length < MEASUREMENT.seconds) {
    if (!(await wait(1000))) return 'canceled';
    readings.push(read());
  }
  const last = readings.slice(-MEASUREMENT.lastSeconds).filter((volts) => volts !== null);
  if (last.length < MEASUREMENT.minReadings) return 'no-reading';
  return Number(last.sort((a, b) => a - b)[last.length >> 1]!.toFixed(2));
}
