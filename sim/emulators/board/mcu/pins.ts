/** Maps Uno pins to ATmega328P ports: D0 to D7 are port D, D8 to D13 port B, A0 to A5 port C. */

import type { Pin } from '../../../../hardware/board/board.ts';

export type Port = 'B' | 'C' | 'D';

export interface PortBit {
  readonly port: Port;
  readonly bit: number;
}

/** All pins, in the order of their Firmata numbers. */
export const PINS: readonly Pin[] = [
  ...Array.from({ length: 14 }, (_, number) => `D${number}`),
  ...Array.from({ length: 6 }, (_, number) => `A${number}`),
];

const PORT_BITS: ReadonlyMap<Pin, PortBit> = new Map(
  PINS.map((pin, number) => [pin, numbered(number)]),
);

function numbered(number: number): PortBit {
  if (number < 8) return { port: 'D', bit: number };
  return number < 14 ? { port: 'B', bit: number - 8 } : { port: 'C', bit: number - 14 };
}

export function portBitOf(pin: Pin): PortBit {
  const portBit = PORT_BITS.get(pin);
  if (portBit === undefined)
    throw new Error(`an Arduino Uno has no pin ${pin}; use D0 to D13 or A0 to A5`);
  return portBit;
}

/** The ADC channel of a pin. */
export function channelOf(pin: Pin): number {
  const { port, bit } = portBitOf(pin);
  if (port !== 'C')
    throw new Error(`${pin} is not an analog input on an Arduino Uno; use A0 to A5`);
  return bit;
}
