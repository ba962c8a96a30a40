/**
 * One motor behind an H-bridge: forward, backward or off.
 *
 * With a PWM pin this wraps johnny-five's Motor. Without one (Raspberry Pi) it switches both bridge
 * inputs, and both low means off. Every call writes the pins, even if nothing seems to change,
 * because the dead-man may have turned them off.
 */

import five from 'johnny-five';
import type { MotorBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { componentPin, devicePin } from '../link/pins.ts';

interface Motor {
  /** Defaults to the configured speed. A motor without PWM always runs at full speed. */
  forward(speedPercent?: number): void;
  backward(speedPercent?: number): void;
  off(): void;
}

const FULL_SPEED = 255;

/** The motor starts switched off. */
export function openMotor(
  live: Pick<LiveBoard, 'board' | 'io'>,
  motor: MotorBoard,
  speedPercent: number,
): Motor {
  const plain = motor.pwm === null ? switched(live, motor) : pulsed(live, motor, speedPercent);
  if (!motor.reversed) return plain;
  return { forward: plain.backward, backward: plain.forward, off: plain.off };
}

function pulsed({ board }: Pick<LiveBoard, 'board'>, motor: MotorBoard, percent: number): Motor {
  const pins = { pwm: componentPin(motor.pwm!), dir: componentPin(motor.direction) };
  const device = new five.Motor({
    board,
    pins: motor.brake === null ? pins : { ...pins, cdir: componentPin(motor.brake) },
    // By default, johnny-five treats speeds below 12 percent as stopped.
    threshold: 0,
  } as unknown as five.MotorOption);
  const pulse = (speedPercent: number): number => Math.round((FULL_SPEED * speedPercent) / 100);
  device.stop();
  return {
    forward: (speedPercent = percent) => void device.forward(pulse(speedPercent)),
    backward: (speedPercent = percent) => void device.reverse(pulse(speedPercent)),
    off: () => void device.stop(),
  };
}

function switched({ io }: Pick<LiveBoard, 'io'>, { direction, brake }: MotorBoard): Motor {
  if (brake === null) {
    throw new Error(`the motor at ${direction} has no pwm pin, so it requires a brake pin to stop`);
  }
  const forwardPin = devicePin(direction);
  const backwardPin = devicePin(brake);
  const put = (on: number | null, off: readonly number[]): void => {
    // Write low first: both inputs high is a short brake, a heavy load in some bridges.
    for (const pin of off) io.digitalWrite(pin, io.LOW);
    if (on !== null) io.digitalWrite(on, io.HIGH);
  };
  for (const pin of [forwardPin, backwardPin]) io.pinMode(pin, io.MODES.OUTPUT);
  const off = (): void => put(null, [forwardPin, backwardPin]);
  off();
  return {
    forward: () => put(forwardPin, [backwardPin]),
    backward: () => put(backwardPin, [forwardPin]),
    off,
  };
}
