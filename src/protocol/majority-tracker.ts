/**
 * Tracks whether a majority is reachable while elections keep failing.
 *
 * Each claim costs every voter a disk write. A robot that hears no majority therefore sends only
 * ELECTION until enough voters are back (docs/protocol.md, "Leader election").
 */
import type { Context } from './context.ts';
import { isMajority, type MemberIndex } from './roster.ts';

/** Without a majority, still claim once per this many beats: some voters only answer claims. */
const CLAIM_BEATS = 1000;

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
  private lacksMajority = false;
  /** When tracking began; null while elections succeed. */
  private sinceMs: number | null = null;
  private claimedAtMs = 0;
  private readonly heardAtMs = new Map<MemberIndex, number>();
  private readonly context: Context;

  constructor(context: Context) {
    this.context = context;
  }

  /** Every robot without a leader sends several frames within this window. */
  private get windowMs(): number {
    return 3 * maxBackOffMs(this.context);
  }

  private get hearsMajority(): boolean {
    const { now, roster, self } = this.context;
    const isHeard = (robot: MemberIndex): boolean =>
      now - (this.heardAtMs.get(robot) ?? Number.NEGATIVE_INFINITY) <= this.windowMs;
    return isMajority(roster, { has: (robot) => robot === self || isHeard(robot) });
  }

  /** Called when an election is due after repeated failures. Returns whether to claim an epoch. */
  shouldClaim(): boolean {
    const { context } = this;
    const { now, timing, roster } = context;
    this.sinceMs ??= now;
    const lacksMajority = now - this.sinceMs > this.windowMs && !this.hearsMajority;
    if (lacksMajority && !this.lacksMajority) {
      const isGuarded = roster.pads.some(({ guard }) => guard === 'robots');
      const reason = `${NO_MAJORITY}; ${isGuarded ? NEEDS_MAJORITY : NEEDS_NONE}`;
      context.event({ event: 'alarm', code: 'no-majority', reason });
    }
    this.lacksMajority = lacksMajority;
    if (lacksMajority && now - this.claimedAtMs < CLAIM_BEATS * timing.beatMs) return false;
    this.claimedAtMs = now;
    return true;
  }

  /** Records that `robot` takes part in an election. Returns true if that restores a majority. */
  noteVoter(robot: MemberIndex): boolean {
    if (this.sinceMs === null) return false;
    this.heardAtMs.set(robot, this.context.now);
    return this.lacksMajority && this.hearsMajority;
  }

  reset(): void {
    if (this.sinceMs === null) return;
    this.sinceMs = null;
    this.lacksMajority = false;
    this.heardAtMs.clear();
  }
}
