/** Traffic statistics of the ether. */
import type { LossReason, UnsentReason } from '../../air/transmission.ts';

export interface Statistics {
  /** The time since the ether started. */
  readonly elapsedMs: number;
  /** Transmitted packets, and their total size. */
  readonly frames: number;
  readonly bytes: number;
  /** Packets that at least one receiver lost to a collision. */
  readonly collisions: number;
  /** Copies received. */
  readonly heard: number;
  /** Copies lost, by reason. */
  readonly lost: Readonly<Partial<Record<LossReason, number>>>;
  /** Packets dropped before transmission, by reason. */
  readonly unsent: Readonly<Partial<Record<UnsentReason, number>>>;
  /** Bytes lost to UART buffer overruns. */
  readonly overrunBytes: number;
  /** The total air time, and its share of the elapsed time. Overlaps can push the share above 1. */
  readonly airMs: number;
  readonly airShare: number;
}

export class Tally {
  private frames = 0;
  private bytes = 0;
  private collisions = 0;
  private heard = 0;
  private overrunBytes = 0;
  private airMs = 0;
  private readonly losses: Partial<Record<LossReason, number>> = {};
  private readonly unsents: Partial<Record<UnsentReason, number>> = {};

  frame(bytes: number, airMs: number, isCollided: boolean): void {
    this.frames += 1;
    this.bytes += bytes;
    this.airMs += airMs;
    if (isCollided) this.collisions += 1;
  }

  hear(): void {
    this.heard += 1;
  }

  lose(reason: LossReason): void {
    this.losses[reason] = (this.losses[reason] ?? 0) + 1;
  }

  unsent(reason: UnsentReason): void {
    this.unsents[reason] = (this.unsents[reason] ?? 0) + 1;
  }

  overrun(bytes: number): void {
    this.overrunBytes += bytes;
  }

  statistics(elapsedMs: number): Statistics {
    const { frames, bytes, collisions, heard, overrunBytes, airMs } = this;
    return {
      elapsedMs,
      frames,
      bytes,
      collisions,
      heard,
      lost: { ...this.losses },
      unsent: { ...this.unsents },
      overrunBytes,
      airMs,
      airShare: elapsedMs > 0 ? airMs / elapsedMs : 0,
    };
  }
}
