/**
 * Measures the battery voltage through a resistive divider on an analog pin, with a median filter
 * against spikes.
 *
 * Samples come straight from the IO plugin. johnny-five's Sensor keeps repeating its last value
 * when samples stop, so a dead sensor would look like a very stable one.
 */

import type { DividerBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { analogChannel } from '../link/pins.ts';
import type { VoltageSensor } from './battery-sensor.ts';
import type { DriverPorts } from './contact.ts';

/** A quarter of a second at the sampling rate in hardware/link/safe-firmata.ts. */
const SAMPLES = 5;
const FULL_SCALE = 1023;

export function openDivider(
  { io }: Pick<LiveBoard, 'io'>,
  board: DividerBoard,
  { clock }: Pick<DriverPorts, 'clock'>,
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
      const volts = voltsOf(median(samples), board);
      // `raw` is the latest sample, which shows a working ADC even while the median is constant.
      return { volts, raw: samples[samples.length - 1]!, atMs: sampledMs };
    },
    close() {
      io.removeListener(`analog-read-${channel}`, read);
    },
  };
}

/** Converts an ADC sample, 0 to 1023, to the battery voltage. */
function voltsOf(
  sample: number,
  { ratio, referenceVolts }: Pick<DividerBoard, 'ratio' | 'referenceVolts'>,
): number {
  return (sample / FULL_SCALE) * referenceVolts * ratio;
}

function median(samples: readonly number[]): number {
  return [...samples].sort((a, b) => a - b)[samples.length >> 1]!;
}
