/**
 * Decodes and authenticates each frame once for all receivers in a zone, which share the same keys.
 * Each receiver's link still decides whether to accept the frame.
 */
import type { Crypto } from '../../src/wire/crypto.ts';
import {
  type DropReason,
  type Frame,
  FrameCodec,
  type FrameCodecOptions,
} from '../../src/wire/frame.ts';

/** A power of two above the number of frames in flight. Evicted frames are decoded again. */
const CAPACITY = 256;

export class FrameCache {
  readonly codec: FrameCodec;
  /** Parallel ring buffers of the newest frames. */
  private readonly bytes: Uint8Array[] = [];
  private readonly frames: Frame[] = [];
  private next = 0;
  /** Index of the last hit: the next receiver usually gets the same frame. */
  private latest = 0;

  constructor(options: FrameCodecOptions) {
    this.codec = new FrameCodec({ ...options, crypto: withHmacCache(options.crypto) });
  }

  open(bytes: Uint8Array): Frame | DropReason {
    if (this.bytes[this.latest] === bytes) return this.frames[this.latest]!;
    for (let age = 1; age <= CAPACITY; age += 1) {
      const index = (this.next - age) & (CAPACITY - 1);
      if (this.bytes[index] !== bytes) continue;
      this.latest = index;
      return this.frames[index]!;
    }
    return this.openNew(bytes);
  }

  /** Like `open`, without the search, for a frame that was just sealed. */
  openNew(bytes: Uint8Array): Frame | DropReason {
    const frame = this.codec.open(bytes);
    if (typeof frame === 'string') return frame;
    this.bytes[this.next] = bytes;
    this.frames[this.next] = frame;
    this.latest = this.next;
    this.next = (this.next + 1) & (CAPACITY - 1);
    return frame;
  }
}

/** Caches the last HMAC, because each frame is opened right after it is sealed. */
function withHmacCache(crypto: Crypto): Crypto {
  let made: { key: Uint8Array; name: Uint8Array; covered: Uint8Array; tag: Uint8Array } | null =
    null;
  return {
    ...crypto,
    hmacSha256(key, ...parts) {
      const [name, covered] = parts;
      if (parts.length !== 2) return crypto.hmacSha256(key, ...parts);
      if (made?.key === key && made.name === name && isSame(made.covered, covered!))
        return made.tag;
      const tag = crypto.hmacSha256(key, name!, covered!);
      made = { key, name: name!, covered: covered!, tag };
      return tag;
    },
  };
}

function isSame(one: Uint8Array, other: Uint8Array): boolean {
  if (one.length !== other.length) return false;
  for (let at = 0; at < one.length; at += 1) if (one[at] !== other[at]) return false;
  return true;
}
