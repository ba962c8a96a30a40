/** The voltage at an analog pin, from a divider or a current sensor, and its noise. */
import type { AnalogCurrentBoard, DividerBoard } from '../../../../hardware/board/board.ts';
import type { RandomStream } from '../../../world/random-stream.ts';

/** Noise in the last two steps of a 10-bit ADC. */
const ADC_NOISE_VOLTS = 0.006;
/** An ACS712 of 5 A without a filter: 21 mV from peak to peak (Allegro ACS712 data sheet). */
const ACS712_NOISE_VOLTS = 0.0105;

export function dividerVolts(board: DividerBoard, volts: number): number {
  return within(volts / board.ratio, board.referenceVolts);
}

export function currentVolts(board: AnalogCurrentBoard, amps: number): number {
  return within(board.zeroVolts + amps * board.voltsPerAmp, board.referenceVolts);
}

export function dividerNoise(random: RandomStream): number {
  return random.between(-ADC_NOISE_VOLTS, ADC_NOISE_VOLTS);
}

export function currentNoise(random: RandomStream): number {
  return random.between(-ACS712_NOISE_VOLTS, ACS712_NOISE_VOLTS);
}

function within(volts: number, highest: number): number {
  return Math.min(highest, Math.max(0, volts));
}
