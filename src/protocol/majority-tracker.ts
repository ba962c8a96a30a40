/**
 * Tracks whether a majority is reachable, and how long its votes take, while elections keep failing.
 *
 * Each claim costs every voter a disk write. A robot that hears no majority therefore sends only
 * ELECTION until enough voters are back (docs/protocol.md, "Leader election").
 */

import { isQuorum } from './changes.ts';
import type { Context } from './context.ts';
import { isPassive } from './pad-guards.ts';
import { isMajority, type MemberIndex } from './roster.ts';

/** Without a majority, still claim once per this many beats: some voters only answer claims. */
const CLAIM_BEATS = 1000;

/** The back-off allows this many times the delay of a vote, because only a quarter of it is certain. */
const DELAY_FACTOR = 4;
const CLAIMS_KEPT = 64;

const NO_MAJORITY = 'cannot reach a majority of the robots';
const NEEDS_MAJORITY =
  'pads and corridors without a controller admit no robot until a majority is back';
const NEEDS_NONE = 'there is no leader, but each pad still serves the robots that can reach it';

/** The longest back-off between two elections of one robot. */
export function maxBackOffMs({ timing, answersMs }: Context): number {
  return 16 * timing.beatMs + 8 * answersMs;
}

export class MajorityTracker {
  /** No majority is reachable, and the alarm has been raised. */
  lacksMajority = false;
  /** When tracking began; null while elections succeed. */
  private sinceMs: number | null = null;
  private claimedAtMs = 0;
  private readonly heardAtMs = new Map<MemberIndex, number>();
  /** By epoch: when its claim was first heard. */
  private readonly claims = new Map<number, number>();
  /** The longest delay of a vote that came after a newer claim. */
  private lateMs = 0;
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
  }

  /** Every robot without a leader sends several frames within this window. */
  private get windowMs(): number {
    return 3 * (maxBackOffMs(this.context) + this.delayMs);
  }

  /** What slow disks and links add to each back-off. The disks of a swarm tend to be alike. */
  get delayMs(): number {
    return DELAY_FACTOR * Math.max(this.lateMs, this.context.saves.durationMs);
  }

  noteClaim(epoch: number): void {
    const { claims } = this;
    if (this.sinceMs === null || claims.has(epoch)) return;
    claims.set(epoch, this.context.quietMs);
    if (claims.size > CLAIMS_KEPT) claims.delete(claims.keys().next().value!);
  }

  noteVote(epoch: number): void {
    const { quietMs, epochSeen } = this.context;
    if (epoch < epochSeen)
      this.lateMs = Math.max(this.lateMs, quietMs - (this.claims.get(epoch) ?? quietMs));
  }

  private get heard(): { has(robot: MemberIndex): boolean } {
    const { quietMs: now, self } = this.context;
    const isHeard = (robot: MemberIndex): boolean =>
      now - (this.heardAtMs.get(robot) ?? Number.NEGATIVE_INFINITY) <= this.windowMs;
    return { has: (robot) => robot === self || isHeard(robot) };
  }

  /** While a roster change is pending, an election needs a majority of the next roster too. */
  private get hearsMajority(): boolean {
    const { roster, durable } = this.context;
    return isQuorum(roster, durable.agreed, this.heard);
  }

  /** Called when an election is due after repeated failures. Returns whether to claim an epoch. */
  shouldClaim(): boolean {
    const { context } = this;
    const { quietMs: now, timing, roster } = context;
    this.sinceMs ??= now;
    const lacksMajority = now - this.sinceMs > this.windowMs && !this.hearsMajority;
    if (lacksMajority && !this.lacksMajority) {
      const isGuarded = roster.pads.some(isPassive);
      const reason = `${NO_MAJORITY}; ${isGuarded ? NEEDS_MAJORITY : NEEDS_NONE}`;
      context.event({ event: 'alarm', code: 'no-majority', reason });
    }
    this.lacksMajority = lacksMajority;
    // A robot that is being added answers only claims.
    const isFutile = lacksMajority && !isMajority(roster, this.heard);
    if (isFutile && now - this.claimedAtMs < CLAIM_BEATS * timing.beatMs) return false;
    this.claimedAtMs = now;
    return true;
  }

  /** Records that `robot` takes part in an election. Returns true if that restores a majority. */
  noteVoter(robot: MemberIndex): boolean {
    if (this.sinceMs === null) return false;
    this.heardAtMs.set(robot, this.context.quietMs);
    return this.lacksMajority && this.hearsMajority;
  }

  reset(): void {
    if (this.sinceMs === null) return;
    this.sinceMs = null;
    this.lacksMajority = false;
    this.heardAtMs.clear();
    this.claims.clear();
    this.lateMs = 0;
  }
}
