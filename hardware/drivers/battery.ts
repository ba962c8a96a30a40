/**
 * Opens the battery sensors named in the board file and combines their voltage and current
 * readings. A chip that measures both is opened once.
 */

import type { BatteryBoard, CurrentBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import type { BatterySensor, VoltageSensor } from './battery-sensor.ts';
import type { DriverPorts } from './contact.ts';
import { type CurrentSensor, openAnalogCurrent } from './current.ts';
import { openDivider } from './divider.ts';
import { type HwmonFiles, openHwmon, SYSTEM_HWMON } from './hwmon.ts';
import { type Ina219, openIna219 } from './ina219.ts';

export interface BatteryOptions {
  /** Replaces the system's hwmon files in tests. */
  readonly hwmon?: HwmonFiles;
}

export function openBattery(
  live: Pick<LiveBoard, 'io'>,
  { volts: voltsBoard, current: currentBoard }: Pick<BatteryBoard, 'volts' | 'current'>,
  ports: DriverPorts,
  { hwmon = SYSTEM_HWMON }: BatteryOptions = {},
): BatterySensor {
  // The caller polls, so it needs no callback for each sample.
  const quiet = (): void => {};
  const openChip = (board: CurrentBoard & { kind: 'ina219' | 'hwmon' }): Ina219 =>
    board.kind === 'ina219'
      ? openIna219(live, board, ports, quiet)
      : openHwmon(board, ports, quiet, hwmon);

  const chip = voltsBoard.kind === 'divider' ? null : openChip(voltsBoard);
  const volts: VoltageSensor =
    voltsBoard.kind === 'divider' ? openDivider(live, voltsBoard, ports) : chip!;
  let current: CurrentSensor | null = null;
  if (currentBoard !== null) {
    if (currentBoard.kind === 'analog') {
      current = openAnalogCurrent(live, currentBoard, ports, quiet);
    } else if (isSameChip(voltsBoard, currentBoard)) current = chip;
    else current = openChip(currentBoard);
  }

  return {
    get fault() {
      return volts.fault ?? current?.fault ?? null;
    },
    reading() {
      const reading = volts.volts();
      if (reading === null || current === null) return reading && { ...reading, amps: null };
      // If the current sensor fails, the voltage alone still gives a less accurate level.
      return { ...reading, amps: current.amps() };
    },
    close() {
      volts.close();
      if (current !== chip) current?.close();
    },
  };
}

function isSameChip(volts: BatteryBoard['volts'], current: CurrentBoard): boolean {
  if (volts.kind === 'ina219')
    return current.kind === 'ina219' && current.address === volts.address;
  return volts.kind === 'hwmon' && current.kind === 'hwmon' && current.chip === volts.chip;
}
