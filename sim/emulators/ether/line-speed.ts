/**
 * Models a baud rate mismatch. The sender's line levels are sampled at the receiver's rate, which
 * yields realistic and deterministic garbage.
 */

/** A start bit (low), eight data bits from the lowest, a stop bit (high): 8N1. */
const BITS = 10;

/** The relative mismatch that a receiver tolerates. Real UARTs at 8N1 tolerate about 4 %. */
const TOLERANCE = 0.03;

/** What a receiver at `toBaud` reads when `bytes` are sent back to back at `fromBaud`. */
export function readAtSpeed(bytes: Uint8Array, fromBaud: number, toBaud: number): Uint8Array {
  if (!(fromBaud > 0 && toBaud > 0))
    throw new RangeError(`baud rates must be positive, but are ${fromBaud} and ${toBaud}`);
  if (Math.abs(fromBaud / toBaud - 1) <= TOLERANCE) return bytes;
  const ratio = fromBaud / toBaud;
  const end = bytes.length * BITS;
  const read: number[] = [];
  let at = 0;
  for (;;) {
    at = nextFall(bytes, at);
    if (at >= end) return Uint8Array.from(read);
    // Bits are sampled at their centre. A start bit that has ended by then is a glitch.
    if (levelAt(bytes, at + ratio / 2)) {
      at = Math.floor(at) + 1;
      continue;
    }
    let value = 0;
    for (let bit = 0; bit < 8; bit += 1) {
      if (levelAt(bytes, at + ratio * (bit + 1.5))) value |= 1 << bit;
    }
    read.push(value);
    at += ratio * (BITS - 0.5);
  }
}

/**
 * The next position, in sender bits, at which the line is low: `from` or the start of a later bit.
 */
function nextFall(bytes: Uint8Array, from: number): number {
  const end = bytes.length * BITS;
  if (from >= end || !levelAt(bytes, from)) return from;
  let bit = Math.floor(from) + 1;
  while (bit < end && levelAt(bytes, bit)) bit += 1;
  return bit;
}

/** Whether the line is high at a position; it rests high after the last byte. */
function levelAt(bytes: Uint8Array, position: number): boolean {
  const bit = Math.floor(position);
  const byte = bytes[Math.floor(bit / BITS)];
  if (byte === undefined) return true;
  const bitIndex = bit % BITS;
  if (bitIndex === 0) return false;
  return bitIndex === BITS - 1 || ((byte >> (bitIndex - 1)) & 1) === 1;
}
