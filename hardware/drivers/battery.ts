/**
 * Opens the battery sensors named in the board file and combines their voltage and current
 * readings. A chip that measures both is opened once.
 */

import { median } from '../../src/common/median.ts';
import type { TimePorts } from '../../src/runtime/ports.ts';
import type { BatteryBoard, CurrentBoard, DividerBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { analogChannel } from '../link/pins.ts';
import type { BatterySensor, VoltageSensor } from './battery-sensor.ts';
import { type CurrentSensor, FULL_SCALE, openAnalogCurrent } from './current.ts';
import { type HwmonFiles, openHwmon, SYSTEM_HWMON } from './hwmon.ts';
import { type Ina219, openIna219 } from './ina219.ts';

export interface BatteryOptions {
  /** Replaces the system's hwmon files in tests. */
  readonly hwmon?: HwmonFiles;
}

export function openBattery(
  live: Pick<LiveBoard, 'io'>,
  { volts: voltsBoard, current: currentBoard }: Pick<BatteryBoard, 'volts' | 'current'>,
  ports: TimePorts,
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

/** A quarter of a second at the sampling rate in hardware/link/safe-firmata.ts. */
const SAMPLES = 5;

/**
 * Measures the battery voltage through a resistive divider on an analog pin, with a median filter
 * against spikes.
 *
 * Samples come straight from the IO plugin. johnny-five's Sensor keeps repeating its last value
 * when samples stop, so a dead sensor would look like a very stable one.
 */
export function openDivider(
  { io }: Pick<LiveBoard, 'io'>,
  board: DividerBoard,
  { clock }: Pick<TimePorts, 'clock'>,
): VoltageSensor {
  const channel = analogChannel(board.pin);
  const samples: number[] = [];
  let sampledMs = 0;

  const read = (sample: number): void => {
    samples.push(sample);
    if (samples.length > SAMPLES) samples.shift();
    sampledMs = clock.nowMs();
  };
  io.pinMode(channel, io.MODES.ANALOG);
  io.analogRead(channel, read);

  return {
    fault: null,
    volts() {
      if (samples.length < SAMPLES) return null;
      const volts = (median(samples)! / FULL_SCALE) * board.referenceVolts * board.ratio;
      // `raw` is the latest sample, which shows a working ADC even while the median is constant.
      return { volts, raw: samples[samples.length - 1]!, atMs: sampledMs };
    },
    close() {
      io.removeListener(`analog-read-${channel}`, read);
    },
  };
}
