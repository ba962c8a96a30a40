/** Opens a robot's devices on a connected board, with the motors off, and closes them together. */

import type { TimePorts } from '../../src/runtime/ports.ts';
import type { RobotBoard } from '../board/board.ts';
import { type BatteryOptions, openBattery } from '../drivers/battery.ts';
import type { BatterySensor } from '../drivers/battery-sensor.ts';
import { type Contact, openContact } from '../drivers/contact.ts';
import { type CurrentSensor, openAnalogCurrent } from '../drivers/current.ts';
import { type DriveMotors, openDrive } from '../drivers/drive.ts';
import { openStatusLed, type StatusLed } from '../drivers/status-led.ts';
import type { LiveBoard } from '../link/board-link.ts';

export interface RobotDevices {
  readonly live: LiveBoard;
  readonly motors: DriveMotors;
  readonly dock: Contact;
  readonly battery: BatterySensor;
  /** The motor current; null without a sensor. */
  readonly draw: CurrentSensor | null;
  readonly led: StatusLed | null;
  /** Turns the motors off, if the board still responds. */
  close(): void;
}

/** `onChange` is called whenever the dock contact or the motor current may have changed. */
export function openRobotDevices(
  live: LiveBoard,
  board: RobotBoard,
  ports: TimePorts,
  onChange: () => void,
  batteryOptions: BatteryOptions,
): RobotDevices {
  // The motors come first, in case they were still running when the board was lost.
  const motors = openDrive(live, board.drive);
  const { current } = board.drive;
  const draw = current === null ? null : openAnalogCurrent(live, current, ports, onChange);
  const battery = openBattery(live, board.battery, ports, batteryOptions);
  const led = board.led === null ? null : openStatusLed(live, board.led, ports);
  const dock = openContact(live, board.dock, ports, onChange);
  return {
    live,
    motors,
    dock,
    battery,
    draw,
    led,
    close() {
      motors.set('off');
      dock.close();
      draw?.close();
      battery.close();
      led?.close();
    },
  };
}
