/**
 * Learns whether members of this zone stall, as on Wi-Fi. Replacing a stalled leader or holder gains
 * nothing, and costs every robot a disk write (docs/protocol.md, "Leader election").
 */
import type { MemberIndex } from './roster.ts';
import type { Timing } from './timing.ts';

/** A stall lasts at most this many beats, and this share of a lease. A longer silence is an outage. */
const MAX_BEATS = 40;
const LEASE_SHARE = 1 / 3;
/** The failure detector itself adapts to silences of up to this many beats. */
const DETECTOR_BEATS = 8;
const REMEMBERED_MS = 24 * 3_600_000;

export class Stalls {
  private readonly maxMs: number;
  /** The suspected members, and when each was last heard. */
  private readonly suspects = new Map<MemberIndex, number>();
  private stalledAtMs = Number.NEGATIVE_INFINITY;

  constructor({ beatMs, leaseMs }: Timing) {
    const maxMs = Math.min(MAX_BEATS * beatMs, LEASE_SHARE * leaseMs);
    this.maxMs = maxMs > DETECTOR_BEATS * beatMs ? maxMs : 0;
  }

  /** How long a member may be silent before it is suspected. `isCostly`: elections take long, so expect stalls. */
  toleratedMs(nowMs: number, isCostly: boolean): number {
    return isCostly || nowMs - this.stalledAtMs < REMEMBERED_MS ? this.maxMs : 0;
  }

  noteSuspect(member: MemberIndex, heardAtMs: number): void {
    if (this.maxMs > 0) this.suspects.set(member, heardAtMs);
  }

  noteHeard(member: MemberIndex, hasRestarted: boolean, nowMs: number): void {
    const heardAtMs = this.suspects.size > 0 ? this.suspects.get(member) : undefined;
    if (heardAtMs === undefined) return;
    this.suspects.delete(member);
    if (!hasRestarted && nowMs - heardAtMs <= this.maxMs) this.stalledAtMs = nowMs;
  }
}
