/**
 * A robot's own check before a repair (docs/protocol.md, "Repair"). Past frames prove nothing: a
 * follower may be quiet for hours, and a robot that was just heard may be off now. The robot
 * therefore calls the others, and counts only what it hears after the command.
 */
import { isQuorum, type RosterChange } from './changes.ts';
import type { Context } from './context.ts';
import type { Election } from './election.ts';
import type { Join } from './join.ts';
import {
  isRobotMember,
  type MemberIndex,
  memberCount,
  memberId,
  type Roster,
  robotAt,
  robotMembers,
} from './roster.ts';
import type { Timing } from './timing.ts';

/** Even if 30 % of all frames are lost, a quiet robot is missed only once in 800 roll calls. */
const CALLS = 10;
/** The command is answered before the result is known, so a refusal is kept for its repetition. */
const REFUSAL_MS = 10_000;

interface Attempt {
  readonly change: RosterChange;
  readonly version: number;
  readonly heard: Set<MemberIndex>;
  calls: number;
  refusal: { readonly reason: string; readonly untilMs: number } | null;
}

/** How long a roll call takes, unless the network is congested. */
export function rollCallMs(roster: Roster, { beatMs, staggerMs }: Timing): number {
  return CALLS * Math.max(beatMs, 2 * memberCount(roster) * staggerMs);
}

export class RollCall {
  private latest: Attempt | null = null;
  private readonly context: Context;
  private readonly join: Join;
  private readonly election: Election;

  constructor(context: Context, join: Join, election: Election) {
    this.context = context;
    this.join = join;
    this.election = election;
  }

  /** A repair applies to one roster version, so any other change cancels it. */
  private get attempt(): Attempt | null {
    return this.latest?.version === this.context.version ? this.latest : null;
  }

  /** Returns why this robot does not attempt the repair now, as text for the operator, or null. */
  validate(change: RosterChange): string | null {
    const { attempt } = this;
    if (!attempt) return null;
    const { refusal } = attempt;
    const isRepeated = JSON.stringify(change) === JSON.stringify(attempt.change);
    if (refusal) return isRepeated && this.context.now < refusal.untilMs ? refusal.reason : null;
    return isRepeated ? null : 'another change is under way; wait for it to finish';
  }

  /** Starts a roll call, unless one is running. */
  begin(change: RosterChange): void {
    if (this.attempt?.refusal === null) return;
    const { version } = this.context;
    this.latest = { change, version, heard: new Set(), calls: 0, refusal: null };
    this.call(this.latest);
  }

  /** Unverified frames count too, because a replay can only delay a repair. */
  noteHeard(member: MemberIndex): void {
    this.latest?.heard.add(member);
  }

  /** Returns the change once it may be forced. */
  onTimer(): RosterChange | null {
    const { attempt, context } = this;
    if (!attempt) return null;
    if (attempt.calls < CALLS) {
      this.call(attempt);
      return null;
    }
    const reason = this.obstacle(attempt);
    if (reason === null) return attempt.change;
    attempt.refusal = { reason, untilMs: context.now + REFUSAL_MS };
    return null;
  }

  private call(attempt: Attempt): void {
    const { roster, timing, self, now } = this.context;
    const silent = robotMembers(roster).filter((one) => one !== self && !attempt.heard.has(one));
    if (silent.length > 0) this.join.introduce(silent);
    attempt.calls += 1;
    this.context.setTimer('roll-call', now + rollCallMs(roster, timing) / CALLS);
  }

  private obstacle({ change, heard }: Attempt): string | null {
    const { roster, self, durable, votes } = this.context;
    const { agreed } = durable;
    const id = memberId(roster, self);
    const others = [...heard].filter((member) => member !== self && isRobotMember(roster, member));
    // Two robots that removed each other would each guard the pad alone (S1). A pending change is
    // committed instead of the requested one, and comes from an elected leader.
    if (!agreed && change.do === 'remove' && others.includes(change.place))
      return `${id} still hears ${memberId(roster, change.place)}; switch that robot off and try again`;
    // No frame says whether its sender votes. A new disk cannot tell, and without a leader the
    // robots evidently cannot vote.
    if (!votes || !this.election.hearsLeader) return null;
    const voters = new Set([self, ...others.filter((robot) => this.hasKnownDisk(robot))]);
    return isQuorum(roster, agreed ?? { epoch: 0, change }, voters)
      ? `${id} hears enough robots for a vote, so no repair is needed; check their telemetry and try again`
      : null;
  }

  private hasKnownDisk(robot: MemberIndex): boolean {
    const { roster, durable } = this.context;
    const peer = durable.peers[robot];
    return peer !== undefined && peer.bootDisk === (robotAt(roster, robot)?.disk ?? peer.disk);
  }
}
