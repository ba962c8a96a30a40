/**
 * Drives two motors, each behind an H-bridge, and lists the pins that the dead-man must guard.
 *
 * With a PWM pin, a motor wraps johnny-five's Motor. Without one (Raspberry Pi) it switches both
 * bridge inputs, and both low means off. Every call writes the pins, even if nothing seems to change,
 * because the dead-man may have turned them off.
 */

import five from 'johnny-five';
import type { DriveBoard, MotorBoard, Pin } from '../board/board.ts';
import type { GuardedPin, LiveBoard } from '../link/board-link.ts';
import { componentPin, devicePin } from '../link/pins.ts';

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
  const motors = { left: openMotor(live, left), right: openMotor(live, right) };
  const turn = (wheels: Wheels, drive: Drive, percent: number): void => {
    if (wheels !== 'right') motors.left(drive, percent);
    if (wheels !== 'left') motors.right(drive, percent);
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

/** A motor without PWM always runs at full speed. */
type Motor = (drive: Drive, speedPercent: number) => void;

const FULL_SPEED = 255;
const REVERSED = { off: 'off', forward: 'backward', backward: 'forward' } as const;

/** The motor starts switched off. */
export function openMotor(live: Pick<LiveBoard, 'board' | 'io'>, motor: MotorBoard): Motor {
  const turn = motor.pwm === null ? switched(live, motor) : pulsed(live, motor);
  turn('off', 0);
  return motor.reversed ? (drive, speedPercent) => turn(REVERSED[drive], speedPercent) : turn;
}

function pulsed({ board }: Pick<LiveBoard, 'board'>, motor: MotorBoard): Motor {
  const pins = { pwm: componentPin(motor.pwm!), dir: componentPin(motor.direction) };
  const device = new five.Motor({
    board,
    pins: motor.brake === null ? pins : { ...pins, cdir: componentPin(motor.brake) },
    // By default, johnny-five treats speeds below 12 percent as stopped.
    threshold: 0,
  } as unknown as five.MotorOption);
  return (drive, speedPercent) => {
    const pulse = Math.round((FULL_SPEED * speedPercent) / 100);
    if (drive === 'forward') device.forward(pulse);
    else if (drive === 'backward') device.reverse(pulse);
    else device.stop();
  };
}

function switched({ io }: Pick<LiveBoard, 'io'>, { direction, brake }: MotorBoard): Motor {
  if (brake === null) {
    throw new Error(`the motor at ${direction} has no pwm pin, so it requires a brake pin to stop`);
  }
  const pins = { forward: devicePin(direction), backward: devicePin(brake) };
  for (const pin of [pins.forward, pins.backward]) io.pinMode(pin, io.MODES.OUTPUT);
  return (drive) => {
    // Write low first: both inputs high is a short brake, a heavy load in some bridges.
    if (drive !== 'forward') io.digitalWrite(pins.forward, io.LOW);
    if (drive !== 'backward') io.digitalWrite(pins.backward, io.LOW);
    if (drive !== 'off') io.digitalWrite(pins[drive], io.HIGH);
  };
}
