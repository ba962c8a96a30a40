/** A robot as a test sees it: where it truly is, and the mishaps that can happen to it. */

import { DEGREE, wrap } from '../floor/geometry.ts';
import { SENSOR_DEFECTS, type SensorDefect, type SensorName } from '../floor/sensors.ts';
import type { Computer } from './computer.ts';

/** Ends a mishap. */
export type Repair = () => void;

export interface SimulatedRobot {
  readonly id: string;
  /** In meters, and in degrees counterclockwise from the x axis. */
  readonly position: { readonly x: number; readonly y: number; readonly heading: number };
  /** In percent. */
  readonly battery: number;
  readonly isDocked: boolean;
  readonly isCharging: boolean;
  readonly isInLane: boolean;
  readonly isMoving: boolean;
  /** The wheels turn without moving the robot. */
  jam(): Repair;
  /** The member can neither send nor receive. */
  cutLink(): Repair;
  /** A sensor is `dead` unless you say otherwise. The position can only be `noisy`. */
  breakSensor(sensor: SensorName, defect?: SensorDefect): Repair;
  /** The program freezes. */
  stall(): Repair;
  switchOff(): Repair;
  reboot(): void;
  /** A person puts the robot down there. */
  place(x: number, y: number, heading?: number): void;
}

export interface MishapPorts {
  /** Logs a mishap, which lasts until the returned function is called. */
  begin(text: string, end: () => void): Repair;
  cutLink(id: string): Repair;
}

export function simulatedRobot(
  computer: Computer,
  { begin, cutLink }: MishapPorts,
): SimulatedRobot {
  const { id, rover } = computer;
  return {
    id,
    get position() {
      return { x: rover.at[0], y: rover.at[1], heading: wrap(rover.heading) / DEGREE };
    },
    get battery() {
      return rover.pack.percent;
    },
    get isDocked() {
      return rover.pad !== null;
    },
    get isCharging() {
      return rover.pack.isCharging;
    },
    get isInLane() {
      return rover.lanes.length > 0;
    },
    get isMoving() {
      return !rover.isStill;
    },
    jam() {
      rover.isStuck = true;
      return begin(`the wheels of ${id} jam`, () => Object.assign(rover, { isStuck: false }));
    },
    cutLink: () => cutLink(id),
    breakSensor(sensor, given) {
      const known: readonly SensorDefect[] = SENSOR_DEFECTS[sensor] ?? [];
      const defect = given ?? known[0]!;
      if (!known.includes(defect))
        throw new TypeError(
          `breakSensor takes 'isDocked' or 'battery', which can be 'dead' or 'noisy', or 'position'`,
        );
      rover.sensors.defects.set(sensor, defect);
      return begin(`the sensor ${sensor} of ${id} is ${defect}`, () =>
        rover.sensors.defects.delete(sensor),
      );
    },
    stall() {
      computer.setStalled(true);
      return begin(`the program of ${id} freezes`, () => computer.setStalled(false));
    },
    switchOff() {
      computer.switchOff();
      return begin(`${id} loses power`, () => computer.switchOn());
    },
    reboot() {
      this.switchOff()();
    },
    place(x, y, heading = rover.heading / DEGREE) {
      if (![x, y, heading].every(Number.isFinite))
        throw new TypeError('place takes x and y in meters, and an optional heading in degrees');
      rover.place([x, y], heading * DEGREE);
      begin(`a person puts ${id} at [${x.toFixed(2)}, ${y.toFixed(2)}]`, () => {})();
    },
  };
}
