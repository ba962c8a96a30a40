/** Converts between pin levels and the states of contacts, H-bridges and LEDs. */
import type {
  ContactBoard,
  LedBoard,
  Level,
  MotorBoard,
} from '../../../../hardware/board/board.ts';
import type { Outputs } from './wiring.ts';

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
