/** The outputs that a dead-man switch can guard: pins of the board, and channels of a PCA9685. */

import type { Level } from '../board/board.ts';

export interface Channel {
  /** The chip's I2C address. */
  readonly address: number;
  readonly channel: number;
}

/** A number is a pin of the board. */
export type Output = number | Channel;

/** A servo's pin is safe while it is low, and a channel only while it is off. */
export type Guard =
  | { readonly output: number; readonly safe: Level }
  | { readonly output: Channel; readonly safe: 'low' };

/** From the PCA9685's data sheet. Each channel has four registers. */
export const PCA9685 = {
  channels: 16,
  firstRegister: 0x06,
  registersPerChannel: 4,
  /** In a channel's second register. */
  fullOn: 0x10,
  /** In a channel's last register, this bit overrides the other three. */
  fullOff: 0x10,
} as const;

export function firstRegisterOf({ channel }: Channel): number {
  return PCA9685.firstRegister + PCA9685.registersPerChannel * channel;
}

/** Unique for each output, and fit for messages. */
export function nameOf(output: Output): string {
  if (typeof output === 'number') return `pin ${output}`;
  return `channel ${output.channel} of the PCA9685 at 0x${output.address.toString(16)}`;
}
