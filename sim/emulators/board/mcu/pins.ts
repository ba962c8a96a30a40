/** Maps Uno pins to ATmega328P ports: D0 to D7 are port D, D8 to D13 port B, A0 to A5 port C. */

import type { Pin } from '../../../../hardware/board/board.ts';

export type Port = 'B' | 'C' | 'D';

export interface PortBit {
  readonly port: Port;
  readonly bit: number;
}

/** All pins, in the order of their Firmata numbers. */
export const PORT_BITS: ReadonlyMap<Pin, PortBit> = new Map(
  Array.from({ length: 20 }, (_, number) => numbered(number)),
);

function numbered(number: number): [Pin, PortBit] {
  if (number < 8) return [`D${number}`, { port: 'D', bit: number }];
  if (number < 14) return [`D${number}`, { port: 'B', bit: number - 8 }];
  return [`A${number - 14}`, { port: 'C', bit: number - 14 }];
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
