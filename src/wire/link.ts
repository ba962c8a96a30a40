/**
 * A member's link layer. It numbers and seals outgoing messages, and delivers incoming ones that
 * are authentic and not replayed.
 */
import type { Hello, MemberIndex, Message } from '../protocol/index.ts';
import type { Content } from './codec.ts';
import { type DropReason, type Frame, type FrameCodec, MAX_SEQUENCE, tagOf } from './frame.ts';
import { ReplayGuard, type Verdict } from './guard.ts';
import { ADMINISTRATOR, isServiceFrame, NEWCOMER, type ServiceFrame } from './service-frames.ts';

/** The outcome of receiving a frame. */
export type Received =
  | {
      readonly type: 'message';
      readonly from: MemberIndex;
      readonly boot: number;
      readonly sequence: number;
      readonly message: Message;
      /** False for a HELLO or WELCOME from a peer that has not yet proved that it is alive. */
      readonly proven: boolean;
    }
  | { readonly type: 'aside'; readonly aside: ServiceFrame; readonly frame: Frame }
  /** The frame is authentic, but its sender is unverified, so it may be a replay. */
  | {
      readonly type: 'stranger';
      readonly from: MemberIndex;
      readonly frame: Frame;
      readonly message?: Message;
    }
  | {
      readonly type: 'own-hello';
      readonly boot: number;
      readonly hello: Hello;
      readonly frame: Frame;
    }
  | { readonly type: 'own-frame'; readonly boot: number; readonly frame: Frame }
  | {
      readonly type: 'drop';
      readonly reason: Exclude<Verdict, 'fresh' | 'unproven'> | 'echo';
      readonly frame: Frame;
    }
  | { readonly type: 'drop'; readonly reason: DropReason; readonly frame: null };

/** Observes which keys peers send with. */
export interface KeyWatch {
  /** An authentic frame arrived under this key. */
  onKey(keyId: number): void;
  /** A frame with this swarm's namespace arrived under an unknown key. It is not authenticated. */
  onUnknownKey(keyId: number): void;
}

interface FrameFilter {
  /** Whether to drop this authentic frame of a peer. */
  ignores(frame: Frame): boolean;
}

/** Sequence numbers reserved for a graceful stop. */
const RESERVED_SEQUENCES = 0xffff;
/** How many tags of sent frames are kept, to distinguish an echo from a duplicate identity. */
const TAGS_KEPT = 256;

export class Link {
  private readonly codec: FrameCodec;
  private readonly self: MemberIndex;
  private readonly watch: KeyWatch | null;
  private readonly filter: FrameFilter | null;
  private readonly guard = new ReplayGuard();
  /** A ring buffer indexed by sequence number, with both words of each tag. */
  private readonly sentTags = new Uint32Array(2 * TAGS_KEPT);
  private boot = 0;
  private sequence = 0;

  constructor(
    codec: FrameCodec,
    self: MemberIndex,
    watch: KeyWatch | null = null,
    filter: FrameFilter | null = null,
  ) {
    this.codec = codec;
    this.self = self;
    this.watch = watch;
    this.filter = filter;
  }

  /** Sends under this boot number from now on. It must be on disk before the first frame. */
  startBoot(boot: number): void {
    this.boot = boot;
    this.sequence = 0;
  }

  /** Few sequence numbers are left, so the member should start a new boot soon. */
  get nearlyExhausted(): boolean {
    return this.sequence >= MAX_SEQUENCE - RESERVED_SEQUENCES;
  }

  /** The sequence number of the last sealed frame. */
  get lastSequence(): number {
    return this.sequence;
  }

  /** No sequence number is left in this boot. */
  get exhausted(): boolean {
    return this.sequence >= MAX_SEQUENCE;
  }

  /** Numbers and seals a message. Null if it cannot be sealed or no sequence number is left. */
  seal(message: Content): Uint8Array | null {
    if (this.exhausted) return null;
    this.sequence += 1;
    const header = { source: this.self, boot: this.boot, sequence: this.sequence };
    const frame = this.codec.seal(header, message);
    if (frame) this.sentTags.set(tagOf(frame), 2 * (this.sequence % TAGS_KEPT));
    return frame;
  }

  prove(peer: MemberIndex, boot: number, sequence: number): void {
    this.guard.prove(peer, boot, sequence);
  }

  /** The peer's newest accepted frame, or null if the peer is unverified. */
  newest(peer: MemberIndex): { boot: number; sequence: number } | null {
    return this.guard.newest(peer);
  }

  receive(bytes: Uint8Array): Received {
    const frame = this.codec.open(bytes);
    if (typeof frame === 'string') {
      if (frame === 'unknown-key') this.watch?.onUnknownKey(bytes[1]!);
      return { type: 'drop', reason: frame, frame: null };
    }
    this.watch?.onKey(bytes[1]!);
    return this.accept(frame);
  }

  /** Applies the receiver's own checks to a frame that has already been opened. */
  accept(frame: Frame): Received {
    const { source, boot, sequence, message } = frame;
    if (source === this.self) return this.acceptOwn(frame);
    // Administrator messages and slot claims are idempotent, so they need no replay guard.
    if ((source === ADMINISTRATOR || source === NEWCOMER) && isServiceFrame(message))
      return { type: 'aside', aside: message, frame };
    if (this.filter?.ignores(frame)) return { type: 'drop', reason: 'version', frame: null };
    const verdict = this.guard.check(source, boot, sequence);
    if (isServiceFrame(message)) {
      if (verdict === 'fresh') return { type: 'aside', aside: message, frame };
      if (verdict === 'unproven') return { type: 'stranger', from: source, frame };
      return { type: 'drop', reason: verdict, frame };
    }
    // HELLO always passes: its sender may be unverified, or may count from boot 1 again after
    // losing its disk and needs an answer to learn that. A replayed HELLO is harmless.
    const passes =
      verdict === 'fresh' ||
      message.kind === 'hello' ||
      (verdict === 'unproven' && message.kind === 'welcome');
    const proven = verdict !== 'unproven';
    if (passes) return { type: 'message', from: source, boot, sequence, message, proven };
    if (verdict === 'unproven') return { type: 'stranger', from: source, frame, message };
    return { type: 'drop', reason: verdict, frame };
  }

  /**
   * Whether the tag matches the frame that we sent with this number. Assumed true for old frames.
   */
  private mayHaveSent(sequence: number, [first, second]: Frame['tag']): boolean {
    if (sequence <= this.sequence - TAGS_KEPT) return true;
    const at = 2 * (sequence % TAGS_KEPT);
    return this.sentTags[at] === first && this.sentTags[at + 1] === second;
  }

  private acceptOwn(frame: Frame): Received {
    const { boot, sequence, message, tag } = frame;
    if (boot === this.boot && sequence <= this.sequence && this.mayHaveSent(sequence, tag))
      return { type: 'drop', reason: 'echo', frame };
    if (message.kind === 'hello') return { type: 'own-hello', boot, hello: message, frame };
    if (message.kind === 'welcome')
      return { type: 'message', from: this.self, boot, sequence, message, proven: true };
    // A late frame from an earlier incarnation is harmless. One from this or a later boot suggests
    // a duplicate identity.
    if (boot < this.boot) return { type: 'drop', reason: 'echo', frame };
    return { type: 'own-frame', boot, frame };
  }
}
