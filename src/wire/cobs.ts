/**
 * Framing for byte streams: consistent overhead byte stuffing (Cheshire and Baker, 1999), with a
 * zero at both ends.
 *
 * Stuffing removes all zeros from a frame, so a zero always marks a boundary. The leading zero
 * keeps noise between frames out of the next frame. With only one delimiter, each damaged frame
 * could also cost its neighbour. There is no checksum, because the frame's tag detects damage.
 */

/** The longest stuffed frame, including both zeros. Anything longer is noise. */
export const MAX_COBS_BYTES = 260;
/** The code of a full block: 254 bytes with no zero after them. */
const FULL_BLOCK = 0xff;

/** The longest frame that fits, after two delimiters and the codes of two blocks. */
export const MAX_COBS_FRAME_BYTES = MAX_COBS_BYTES - 4;

/**
 * Stuffs a frame and adds both delimiters. Throws RangeError if the frame is empty or longer than
 * MAX_COBS_FRAME_BYTES, because the receiver would reject it.
 */
export function encodeCobs(frame: Uint8Array): Uint8Array {
  if (frame.length === 0 || frame.length > MAX_COBS_FRAME_BYTES)
    throw new RangeError(
      `a frame must be 1 to ${MAX_COBS_FRAME_BYTES} bytes long, not ${frame.length}`,
    );
  const stuffed = new Uint8Array(frame.length + 4);
  let codeAt = 1;
  let length = 2;
  for (let i = 0; i < frame.length; i++) {
    const byte = frame[i]!;
    if (byte !== 0) {
      stuffed[length] = byte;
      length += 1;
    }
    const full = length - codeAt === FULL_BLOCK;
    // A full block at the very end needs no empty one after it.
    if (byte === 0 || (full && i < frame.length - 1)) {
      stuffed[codeAt] = length - codeAt;
      codeAt = length;
      length += 1;
    }
  }
  stuffed[codeAt] = length - codeAt;
  return stuffed.subarray(0, length + 1);
}

/**
 * Unstuffs the bytes between two zeros. Returns null unless they are a canonical encoding. The
 * result may still exceed the frame limit by one byte, because short blocks have less overhead.
 */
function decode(stuffed: Uint8Array): Uint8Array | null {
  const frame = new Uint8Array(stuffed.length);
  let length = 0;
  let at = 0;
  let full = false;
  while (at < stuffed.length) {
    const code = stuffed[at]!;
    const end = at + code;
    if (end > stuffed.length) return null;
    frame.set(stuffed.subarray(at + 1, end), length);
    length += code - 1;
    // Reject a redundant empty block after a full one.
    if (full && code === 1 && end === stuffed.length) return null;
    full = code === FULL_BLOCK;
    at = end;
    if (!full && at < stuffed.length) length += 1;
  }
  return length === 0 ? null : frame.slice(0, length);
}

/** Why bytes were discarded. The byte count reported with it excludes the zeros. */
type CobsDrop = 'malformed' | 'oversized';

/** Extracts frames from a stream, with constant memory and linear time for any input. */
export class CobsReader {
  private readonly held = new Uint8Array(MAX_COBS_BYTES - 2);
  /** Bytes since the last zero. Those beyond the size of `held` are counted but not stored. */
  private count = 0;

  /** Frames passed to `onFrame` stay valid. Bytes before the first zero may be a partial frame. */
  push(
    bytes: Uint8Array,
    onFrame: (frame: Uint8Array) => void,
    onDrop: (reason: CobsDrop, bytes: number) => void,
  ): void {
    let from = 0;
    while (from < bytes.length) {
      const zero = bytes.indexOf(0, from);
      const to = zero === -1 ? bytes.length : zero;
      this.hold(bytes.subarray(from, to));
      if (zero !== -1) this.finish(onFrame, onDrop);
      from = to + 1;
    }
  }

  /** Discards the bytes since the last zero. Call this when the stream was interrupted. */
  reset(): void {
    this.count = 0;
  }

  private hold(part: Uint8Array): void {
    const { held, count } = this;
    if (count + part.length <= held.length) held.set(part, count);
    this.count += part.length;
  }

  private finish(
    onFrame: (frame: Uint8Array) => void,
    onDrop: (reason: CobsDrop, bytes: number) => void,
  ): void {
    const { held, count } = this;
    this.count = 0;
    if (count === 0) return;
    if (count > held.length) {
      onDrop('oversized', count);
      return;
    }
    const frame = decode(held.subarray(0, count));
    if (frame === null) onDrop('malformed', count);
    else if (frame.length > MAX_COBS_FRAME_BYTES) onDrop('oversized', count);
    else onFrame(frame);
  }
}
