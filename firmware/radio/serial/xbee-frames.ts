/**
 * Encodes and parses XBee API frames in mode 2: start byte, length, data and checksum. Start,
 * escape and flow-control bytes inside a frame are sent as an escape byte followed by the value
 * with bit 5 inverted (Digi, "XBee/XBee-PRO S2C 802.15.4 RF Module User Guide", "API frame
 * specifications").
 */

const START = 0x7e;
const ESCAPE = 0x7d;
const ESCAPED = [START, ESCAPE, 0x11, 0x13];
const ESCAPE_BIT = 0x20;

/** Exceeds any frame of a module with 116-byte packets. A greater length is noise. */
export const XBEE_DATA_BYTES = 256;

/** Wraps `data`, whose first byte is the frame type. */
export function encodeXbee(data: Uint8Array): Uint8Array {
  const plain = Uint8Array.from([data.length >> 8, data.length & 0xff, ...data, checksum(data)]);
  const escaped = [START];
  for (const byte of plain) {
    if (ESCAPED.includes(byte)) escaped.push(ESCAPE, byte ^ ESCAPE_BIT);
    else escaped.push(byte);
  }
  return Uint8Array.from(escaped);
}

/** 0xFF minus the low byte of the sum. */
function checksum(data: Uint8Array): number {
  return 0xff - (data.reduce((sum, byte) => sum + byte, 0) & 0xff);
}

/** Finds frames in a stream; an unescaped start byte always begins a new one. */
export class XbeeReader {
  /** Length, data and checksum, unescaped. */
  private readonly held = new Uint8Array(2 + XBEE_DATA_BYTES + 1);
  /** The number of bytes held. Null between frames, where all bytes are noise. */
  private count: number | null = null;
  private isEscaped = false;
  private noise = 0;

  /** `onFrame` receives a non-empty copy of the data, and `onNoise` a byte count. */
  push(
    bytes: Uint8Array,
    onFrame: (data: Uint8Array) => void,
    onNoise: (bytes: number) => void,
  ): void {
    for (const byte of bytes) {
      if (byte === START) {
        this.noise += this.count === null ? 0 : this.count + 1;
        if (this.noise > 0) onNoise(this.noise);
        this.noise = 0;
        this.count = 0;
        this.isEscaped = false;
      } else if (this.count === null) this.noise += 1;
      else if (byte === ESCAPE && !this.isEscaped) this.isEscaped = true;
      else {
        this.held[this.count] = this.isEscaped ? byte ^ ESCAPE_BIT : byte;
        this.count += 1;
        this.isEscaped = false;
        this.checkFrame(this.count, onFrame);
      }
    }
  }

  private checkFrame(count: number, onFrame: (data: Uint8Array) => void): void {
    const { held } = this;
    if (count < 2) return;
    const length = held[0]! * 256 + held[1]!;
    const isPossible = length > 0 && length <= XBEE_DATA_BYTES;
    if (isPossible && count < 2 + length + 1) return;
    this.count = null;
    const data = isPossible ? held.slice(2, 2 + length) : null;
    if (data !== null && held[2 + length] === checksum(data)) onFrame(data);
    else this.noise += count + 1;
  }
}
