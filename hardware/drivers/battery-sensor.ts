/** The interfaces of battery sensor drivers. They are polled, and return their latest reading. */

export interface VoltsReading {
  readonly volts: number;
  /** The raw ADC value, used to detect a stuck sensor. */
  readonly raw: number;
  /** When it was read, on the member's clock. */
  readonly atMs: number;
}

export interface BatteryReading extends VoltsReading {
  /** Positive into the battery; null if the current sensor is missing or has failed. */
  readonly amps: number | null;
}

export interface VoltageSensor {
  /** The latest reading; null before the first one, or if the sensor is gone. */
  volts(): VoltsReading | null;
  /** Why there is no reading, with a suggested fix, if the driver knows. */
  readonly fault: string | null;
  close(): void;
}

export interface BatterySensor {
  /** The latest reading; null without a voltage. */
  reading(): BatteryReading | null;
  /** A fault that any of the sensor drivers has detected. */
  readonly fault: string | null;
  close(): void;
}
