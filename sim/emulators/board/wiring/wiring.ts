/**
 * Connects a board's pins to the world. `outputs` applies the pins to the world, and `inputs`
 * applies the world to the pins. Both transfer states, not edges, so extra calls are harmless.
 */
import type { Level, Pin } from '../../../../hardware/board/board.ts';
import type { I2cDevice } from '../mcu/arduino.ts';

/** Read access to a board's output pins. */
export interface Outputs {
  /** Null: the pin is an input. */
  level(pin: Pin): Level | null;
  /** 0 to 1. */
  duty(pin: Pin): number;
}

/** Write access to a board's input pins. */
export interface Inputs {
  drive(pin: Pin, level: Level | null): void;
  setVolts(pin: Pin, volts: number): void;
}

export interface Wiring {
  /** The devices currently on the I2C bus, by address. */
  readonly devices: ReadonlyMap<number, I2cDevice>;
  /** `pins` is null while the board has no power. The world must be at `nowMs`. */
  outputs(pins: Outputs | null, nowMs: number): void;
  inputs(pins: Inputs, nowMs: number): void;
}
