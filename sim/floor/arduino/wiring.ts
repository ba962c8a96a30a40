/** Connects the pins of an Arduino to a rover, as `pins` in floor.yaml states. */

import { CELL_VOLTS } from '../../../firmware/library/voltage.ts';
import { chemistryLabeled, type Pack } from '../../../hardware/board/chemistry.ts';
import { voltsOfPercent } from '../../../hardware/drivers/battery-curve.ts';
import { devicePin } from '../../../hardware/link/pins.ts';
import type { RandomStream } from '../../world/random-stream.ts';
import type { Pins, WheelPins } from '../description.ts';
import { castRay, clamp, DEGREE, distanceToSegment, offset, type Point } from '../geometry.ts';
import type { Layout } from '../layout.ts';
import type { Rover } from '../rover.ts';
import { FIRST_ANALOG, type FirmataModel } from './firmata.ts';

export type Board = Pick<FirmataModel, 'duty' | 'pulse' | 'drive' | 'setVolts'>;

interface WiringOptions {
  readonly pins: Pins;
  /** The tape sensors are on the other side. */
  readonly isMirrored: boolean;
  readonly layout: Layout;
  readonly random: RandomStream;
}

/** A weaker signal does not turn a wheel. */
const LEAST_POWER = 0.08;
/** A sensor sees a spot, and so the tape's edge as a gradient. */
const TAPE = { width: 0.05, spot: 0.01, floorVolts: 0.5, darkVolts: 4.4 } as const;
/** A distance sensor sits this far inside the hull, because it is blind up close. */
const RECESS = 0.04;
const MAX_RANGE = 4;
const NOISE_VOLTS = 0.005;

/** Each step of the floor reads the same few pins. */
const NUMBERS = new Map<string, number>();
const parsePin = (name: string): number => devicePin(name.replace(/^(?=\d)/, 'D'));

function numberOf(pin: number | string): number {
  return typeof pin === 'number' ? pin : NUMBERS.getOrInsertComputed(pin, parsePin);
}

function byNumber<Value>(pins: Readonly<Record<string, Value>> = {}): Map<number, Value> {
  return new Map(Object.entries(pins).map(([pin, value]) => [numberOf(pin), value]));
}

export class RoverWiring {
  private readonly rover: Rover;
  private readonly options: WiringOptions;
  private readonly cell: Pack;
  private readonly tape: ReadonlyMap<number, Point>;
  private readonly infrared: ReadonlyMap<number, number>;
  private readonly sonar: ReadonlyMap<number, number>;

  constructor(rover: Rover, options: WiringOptions) {
    this.rover = rover;
    this.options = options;
    const chemistry = chemistryLabeled(options.pins.battery?.chemistry) ?? 'lithium-ion';
    const [emptyVolts, fullVolts] = CELL_VOLTS[chemistry];
    this.cell = { chemistry, emptyVolts, fullVolts };
    this.tape = byNumber(options.pins.tape);
    this.infrared = byNumber(options.pins.infrared);
    this.sonar = byNumber(options.pins.sonar);
  }

  /** Null while the board has no power. */
  applyOutputs(board: Board | null): void {
    const { left, right } = this.options.pins;
    this.rover.setPower(board ? powerOf(left, board) : 0, board ? powerOf(right, board) : 0);
  }

  applyInputs(board: Board): void {
    const { rover, options } = this;
    const { contacts, bumper, battery } = options.pins;
    const setVolts = (pin: number, volts: number): void => {
      if (pin < FIRST_ANALOG) board.drive(pin, volts > 2.5 ? 'high' : 'low');
      else
        board.setVolts(
          pin - FIRST_ANALOG,
          volts + options.random.between(-NOISE_VOLTS, NOISE_VOLTS),
        );
    };
    if (contacts) board.drive(numberOf(contacts), rover.sensors.pad === null ? null : 'low');
    if (bumper) board.drive(numberOf(bumper), rover.isTouching ? 'low' : null);
    if (battery) setVolts(numberOf(battery.pin), this.batteryVolts(battery) / battery.divider);
    for (const [pin, at] of this.tape) setVolts(pin, this.tapeVolts(at));
    // A Sharp GP2Y0A41 gives about 10 V divided by the centimeters.
    for (const [pin, degrees] of this.infrared) setVolts(pin, 0.05 + 0.1 / this.range(degrees));
  }

  /** Zero without a sensor, which gives no echo. */
  ping(pin: number): number {
    const degrees = this.sonar.get(pin);
    return degrees === undefined ? 0 : this.range(degrees);
  }

  private tapeVolts([ahead, left]: Point): number {
    const { isMirrored, layout } = this.options;
    const spot = offset(this.rover, ahead, isMirrored ? -left : left);
    let nearest = Number.POSITIVE_INFINITY;
    for (const strip of layout.tape) nearest = Math.min(nearest, distanceToSegment(strip, spot));
    const darkness = clamp(0.5 + (TAPE.width / 2 - nearest) / TAPE.spot);
    return TAPE.floorVolts + darkness * (TAPE.darkVolts - TAPE.floorVolts);
  }

  private range(degrees: number): number {
    const { at, heading, sensors } = this.rover;
    const scene = sensors.look(true);
    const length = castRay(scene, at, heading + degrees * DEGREE);
    return clamp(length - scene.radius + RECESS, RECESS, MAX_RANGE);
  }

  private batteryVolts({ cells }: NonNullable<Pins['battery']>): number {
    const { sensors, pack } = this.rover;
    const percent = sensors.defects.has('battery') ? sensors.battery : pack.percent;
    return percent === null ? 0 : cells * voltsOfPercent(percent, this.cell);
  }
}

function powerOf({ pwm, dir, cdir, invertPWM, servo, reversed }: WheelPins, board: Board): number {
  const duty = (pin: WheelPins['pwm'], otherwise: number): number =>
    pin === undefined ? otherwise : board.duty(numberOf(pin));
  const [speed, forward] = [duty(pwm, 0), duty(dir, 1)];
  // A bridge with two inputs drives by their difference.
  const bridge = invertPWM ? forward - speed : speed * (forward - duty(cdir, 1 - forward));
  const power = servo === undefined ? bridge : board.pulse(numberOf(servo));
  if (Math.abs(power) < LEAST_POWER) return 0;
  return reversed ? -power : power;
}
