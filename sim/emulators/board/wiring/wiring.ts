/**
 * Connects a board's pins to the world. `outputs` applies the pins to the world, and `inputs`
 * applies the world to the pins. Both transfer states, not edges, so extra calls are harmless.
 */
import type {
  ContactBoard,
  LedBoard,
  Level,
  MotorBoard,
  Pin,
} from '../../../../hardware/board/board.ts';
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
  readonly devices: Map<number, I2cDevice>;
  /** `pins` is null while the board has no power. The world must be at `nowMs`. */
  outputs(pins: Outputs | null, nowMs: number): void;
  inputs(pins: Inputs, nowMs: number): void;
}

/** The level that a contact drives. Null if the pin floats and its pull-up decides. */
export function contactLevel({ closed, pullUp }: ContactBoard, isClosed: boolean): Level | null {
  if (isClosed) return closed;
  // Without the internal pull-up, an external resistor sets the level.
  if (pullUp && closed === 'low') return null;
  return closed === 'low' ? 'high' : 'low';
}

/** An H-bridge's output, from -1 (full reverse) to 1 (full forward). Floating inputs are low. */
export function motorPower(board: MotorBoard, pins: Outputs): number {
  const isForward = pins.level(board.direction) === 'high';
  const power = board.pwm === null ? 1 : pins.duty(board.pwm);
  const turn = isForward === board.reversed ? -power : power;
  if (board.brake === null) return power === 0 ? 0 : turn;
  // The bridge brakes when both inputs are equal.
  const isBackward = pins.level(board.brake) === 'high';
  return isForward === isBackward || power === 0 ? 0 : turn;
}

export function isLit({ pin, lit }: LedBoard, pins: Outputs): boolean {
  return pins.level(pin) === lit;
}
