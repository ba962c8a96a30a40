/** Drives both motors together, and lists the pins that the dead-man must guard. */

import type { DriveBoard, MotorBoard, Pin } from '../board/board.ts';
import type { GuardedPin, LiveBoard } from '../link/board-link.ts';
import { openMotor } from './motor.ts';

export type Drive = 'off' | 'forward' | 'backward';

export type Wheels = 'left' | 'right' | 'both';

export interface DriveMotors {
  /** Sets both motors, at the configured speed. */
  set(drive: Drive): void;
  /** Sets one or both motors, at the given speed. */
  turn(wheels: Wheels, drive: Drive, speedPercent: number): void;
}

/** Both motors start switched off. */
export function openDrive(
  live: Pick<LiveBoard, 'board' | 'io'>,
  { left, right, speedPercent }: DriveBoard,
): DriveMotors {
  const motors = {
    left: openMotor(live, left, speedPercent),
    right: openMotor(live, right, speedPercent),
  };
  const turn = (wheels: Wheels, drive: Drive, percent: number): void => {
    for (const side of ['left', 'right'] as const) {
      if (wheels !== 'both' && wheels !== side) continue;
      if (drive === 'forward') motors[side].forward(percent);
      else if (drive === 'backward') motors[side].backward(percent);
      else motors[side].off();
    }
  };
  return { set: (drive) => turn('both', drive, speedPercent), turn };
}

/** The pins that power the motors: the PWM pin, or both bridge inputs of a motor without one. */
export function guardedMotorPins({ left, right }: DriveBoard): GuardedPin[] {
  return [...poweringPins(left), ...poweringPins(right)].map((pin) => ({ pin, safe: 'low' }));
}

function poweringPins({ pwm, direction, brake }: MotorBoard): Pin[] {
  if (pwm !== null) return [pwm];
  return brake === null ? [direction] : [direction, brake];
}
