/**
 * The replay guard, which accepts each frame of a peer at most once (docs/inside/wire.md,
 * "Replay protection").
 *
 * For each source it keeps a boot number, the highest sequence number and a sliding window of 64.
 * This state is lost in a restart. A peer must then prove that it is alive, because its frames
 * cannot otherwise be distinguished from replays.
 */
import type { MemberIndex } from '../protocol/index.ts';

export type Verdict = 'fresh' | 'replayed' | 'old-boot' | 'unproven';

/** Each peer's state is a row of numbers in one flat array, which is much faster than objects. */
const FIELDS = 4;
const BOOT = 0;
const HIGHEST = 1;
/** The window, in two 32-bit words. Bit k is set if sequence number `highest - k` was received. */
const LOW = 2;
const HIGH = 3;

const WINDOW = 64;
const ALL_HEARD = -1;

export class ReplayGuard {
  /** The rows of all peers, concatenated. */
  private readonly rows: number[] = [];

  /** Marks the peer as verified, and accepts its frames after this boot and sequence number. */
  prove(peer: MemberIndex, boot: number, sequence: number): void {
    const { rows } = this;
    const row = FIELDS * peer;
    const known = rows[row + BOOT];
    if (
      known !== undefined &&
      (known > boot || (known === boot && rows[row + HIGHEST]! >= sequence))
    )
      return;
    // Frames from before the proof may be replays, so mark the whole window as received.
    this.begin(row, boot, sequence, ALL_HEARD);
  }

  /** The peer's newest accepted frame, or null if the peer is unverified. */
  newest(peer: MemberIndex): { boot: number; sequence: number } | null {
    const boot = this.rows[FIELDS * peer + BOOT];
    return boot === undefined ? null : { boot, sequence: this.rows[FIELDS * peer + HIGHEST]! };
  }

  /** Classifies a frame, and records it if it is fresh. */
  check(peer: MemberIndex, boot: number, sequence: number): Verdict {
    const { rows } = this;
    const row = FIELDS * peer;
    const known = rows[row + BOOT];
    if (known === undefined) return 'unproven';
    if (boot < known) return 'old-boot';
    if (boot > known) {
      this.begin(row, boot, sequence, 0);
      rows[row + LOW] = 1;
      return 'fresh';
    }
    const ahead = sequence - rows[row + HIGHEST]!;
    if (ahead <= 0) return this.mark(row, -ahead) ? 'fresh' : 'replayed';
    this.shift(row, ahead);
    rows[row + HIGHEST] = sequence;
    return 'fresh';
  }

  private begin(row: number, boot: number, sequence: number, heard: number): void {
    const { rows } = this;
    rows[row + BOOT] = boot;
    rows[row + HIGHEST] = sequence;
    rows[row + LOW] = heard;
    rows[row + HIGH] = heard;
  }

  /** Advances the window by `by` and marks the newest number as received. */
  private shift(row: number, by: number): void {
    const { rows } = this;
    const low = rows[row + LOW]!;
    if (by < 32) {
      rows[row + HIGH] = (rows[row + HIGH]! << by) | (low >>> (32 - by));
      rows[row + LOW] = (low << by) | 1;
    } else {
      rows[row + HIGH] = by < WINDOW ? low << (by - 32) : 0;
      rows[row + LOW] = 1;
    }
  }

  /**
   * Marks an offset in the window. Returns false if it was already marked or is outside the window.
   */
  private mark(row: number, offset: number): boolean {
    if (offset >= WINDOW) return false;
    const word = row + (offset < 32 ? LOW : HIGH);
    const bit = 1 << (offset % 32);
    const heard = this.rows[word]!;
    if ((heard & bit) !== 0) return false;
    this.rows[word] = heard | bit;
    return true;
  }
}
