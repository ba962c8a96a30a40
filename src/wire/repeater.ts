/**
 * Decides which frames to repeat for members that cannot hear each other. Each frame is repeated
 * once and unchanged, so a receiver that already has it drops it as a replay (guard.ts). Forged
 * frames and old replays are not repeated.
 *
 * Private frames between the administrator and another member cannot be authenticated here. Real
 * ones are rare and short, so such frames are limited in rate and size.
 */
import type { MemberIndex } from '../protocol/index.ts';
import { type Frame, type FrameCodec, type FrameHeader, HEADER_BYTES, TAG_BYTES } from './frame.ts';

interface RepeaterOptions {
  readonly codec: FrameCodec;
  readonly self: MemberIndex;
  readonly clock: { nowMs(): number };
  /** The minimum interval between repeating two frames that cannot be authenticated. */
  readonly unreadEveryMs: number;
}

/**
 * How many repeated frames are remembered. A copy from another repeater returns well within this.
 */
const KEPT = 256;
/** A frame this far behind its source's newest is a replay. guard.ts uses the same window. */
const WINDOW = 64;
/** Enough for a wrapped key with header and tag, plus a margin. */
const MAX_UNREAD_BYTES = 128;

export class Repeater {
  private readonly options: RepeaterOptions;
  /** Identifiers of the recently repeated frames, oldest first. */
  private readonly repeated = new Set<string>();
  /** The newest repeated frame of each source. */
  private readonly newest = new Map<MemberIndex, FrameHeader>();
  private unreadAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: RepeaterOptions) {
    this.options = options;
  }

  /** Returns whether to repeat a received frame, and records it if so. */
  repeats(bytes: Uint8Array): boolean {
    const { codec, self } = this.options;
    const frame = codec.open(bytes);
    if (typeof frame === 'string' ? frame !== 'not-ours' : frame.source === self) return false;
    // Include the tag, because a member that lost its disk reuses header numbers.
    const name = bytes.subarray(0, HEADER_BYTES).toHex() + bytes.subarray(-TAG_BYTES).toHex();
    if (this.repeated.has(name)) return false;
    if (typeof frame === 'string' ? !this.mayPassUnread(bytes.length) : this.isOld(frame))
      return false;
    this.repeated.add(name);
    if (this.repeated.size > KEPT) this.repeated.delete(this.repeated.values().next().value!);
    return true;
  }

  /**
   * Whether the frame's numbers mark it as a replay. HELLO and SEAT are exempt: a member that lost
   * its disk counts from the start again, and all SEATs share one source.
   */
  private isOld(frame: Frame): boolean {
    const { source, boot, sequence, message } = frame;
    const newest = this.newest.get(source);
    const isNew =
      !newest || boot > newest.boot || (boot === newest.boot && sequence > newest.sequence);
    if (isNew) this.newest.set(source, { source, boot, sequence });
    else if (message.kind !== 'hello' && message.kind !== 'seat')
      return boot < newest.boot || sequence + WINDOW < newest.sequence;
    return false;
  }

  private mayPassUnread(bytes: number): boolean {
    const { clock, unreadEveryMs } = this.options;
    const nowMs = clock.nowMs();
    if (bytes > MAX_UNREAD_BYTES || nowMs < this.unreadAtMs + unreadEveryMs) return false;
    this.unreadAtMs = nowMs;
    return true;
  }
}
