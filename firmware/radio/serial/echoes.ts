/**
 * Recognizes this member's own frames when the medium returns them, as some bridges and two-ended
 * wires do.
 *
 * Frames of different members always differ (source, sequence number and tag), so a frame that
 * equals a recently sent one is an echo.
 */

import { encodeCobs } from '../../../src/wire/cobs.ts';

/** An echo comes within a frame or two. */
const REMEMBERED = 8;

export class Echoes {
  private readonly frames: Uint8Array[] = [];

  /** Remembers a COBS-encoded frame. */
  sent(packed: Uint8Array): void {
    this.frames.push(packed);
    if (this.frames.length > REMEMBERED) this.frames.shift();
  }

  /** Whether this member sent the frame. Each sent frame matches only once. */
  isEcho(frame: Uint8Array): boolean {
    if (this.frames.length === 0 || frame.length === 0) return false;
    const packed = encodeCobs(frame);
    const index = this.frames.findIndex((own) => equal(own, packed));
    if (index === -1) return false;
    this.frames.splice(index, 1);
    return true;
  }
}

function equal(a: Uint8Array, b: Uint8Array): boolean {
  return a.length === b.length && a.every((byte, i) => byte === b[i]);
}
