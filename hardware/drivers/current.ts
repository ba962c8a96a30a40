/**
 * The current sensor interface, and the driver for analog sensors such as the ACS712. Their noise
 * is tens of milliamps, so a few samples are averaged. ina219.ts and hwmon.ts implement the same
 * interface.
 */

import { sum } from '../../src/common/sum.ts';
import type { TimePorts } from '../../src/runtime/ports.ts';
import type { AnalogCurrentBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { analogChannel } from '../link/pins.ts';

export interface CurrentSensor {
  /** Null before the first sample, and while the samples are invalid. */
  amps(): number | null;
  /** The sensor's fault as a message, or null. */
  readonly fault: string | null;
  close(): void;
}

/** 150 ms at the link's sampling rate. */
const AVERAGED = 3;
export const FULL_SCALE = 1023;
/** A working ACS712 stays clear of both rails. A rail means a loose wire or an overload. */
const LOW_EDGE = 3;
const HIGH_EDGE = FULL_SCALE - 3;
/**
 * Samples arrive many times a second, so one this old is stale. The link detects a completely
 * silent board sooner.
 */
const STALE_MS = 2000;

/** `onReading` is called after each sample. */
export function openAnalogCurrent(
  { io }: Pick<LiveBoard, 'io'>,
  board: AnalogCurrentBoard,
  { clock }: Pick<TimePorts, 'clock'>,
  onReading: () => void,
): CurrentSensor {
  const channel = analogChannel(board.pin);
  const samples: number[] = [];
  const startedMs = clock.nowMs();
  let sampledMs: number | null = null;

  const read = (sample: number): void => {
    samples.push(sample);
    if (samples.length > AVERAGED) samples.shift();
    sampledMs = clock.nowMs();
    onReading();
  };
  const currentFault = (): string | null => {
    const name = `the current sensor at ${board.pin}`;
    if (clock.nowMs() - (sampledMs ?? startedMs) > STALE_MS) return `${name} has stopped reporting`;
    if (samples.length === 0) return null;
    if (samples.every((sample) => sample < LOW_EDGE)) return `${name} reads 0 V; check its wiring`;
    if (samples.every((sample) => sample > HIGH_EDGE))
      return `${name} reads full scale; check for a short circuit, or a signal wire that touches the supply`;
    return null;
  };

  io.pinMode(channel, io.MODES.ANALOG);
  io.analogRead(channel, read);

  return {
    amps() {
      // One sample at a rail makes the average meaningless.
      const atEdge = samples.some((sample) => sample < LOW_EDGE || sample > HIGH_EDGE);
      if (samples.length === 0 || atEdge || currentFault() !== null) return null;
      return ampsOf(sum(samples) / samples.length, board);
    },
    get fault() {
      return currentFault();
    },
    close() {
      io.removeListener(`analog-read-${channel}`, read);
    },
  };
}

/** Converts an ADC sample, 0 to 1023, to amps. */
export function ampsOf(
  sample: number,
  board: Pick<AnalogCurrentBoard, 'zeroVolts' | 'voltsPerAmp' | 'referenceVolts'>,
): number {
  const volts = (sample / FULL_SCALE) * board.referenceVolts;
  return (volts - board.zeroVolts) / board.voltsPerAmp;
}
