/** Converts a member's state to its telemetry form, with ids in place of indices. */
import {
  type Alarm,
  type History,
  historyName,
  isJoin,
  isMember,
  type Member,
  type MemberIndex,
  memberId,
  type PadIndex,
  type Roster,
  robotAt,
  robotMembers,
  type Service,
} from '../../protocol/index.ts';

/** What a member has overheard of one pad. */
interface PadStatus {
  readonly pad: string;
  readonly fence: readonly [epoch: number, counter: number];
  readonly holder: string | null;
  /** The robots that are known to wait, next first. */
  readonly queue: readonly (string | null)[];
  readonly occupied: boolean;
  /**
   * Whether the pad admits robots. Present only once an operator has taken a pad out of service.
   */
  readonly service?: Service;
  /** Present only if this member is an acceptor of the pad. */
  readonly lease?: string | null;
  /** With `waitUntilClear`, the robots that this acceptor knows to have left or been removed. */
  readonly cleared?: readonly string[];
}

export interface MemberStatus extends Record<string, unknown> {
  readonly pads: readonly PadStatus[];
  readonly alarms?: readonly (Alarm & { readonly pad?: string; readonly robot?: string })[];
}

export function describeMember(
  { facts, leader, pads, isForked }: Member,
  queueOf: (pad: PadIndex) => readonly MemberIndex[],
): MemberStatus {
  const { roster, durable, version, self } = facts;
  const name = (member: MemberIndex | null | undefined) =>
    member === null || member === undefined ? null : memberId(roster, member);
  return {
    boot: durable.boot,
    standing: durable.standing,
    leader: name(leader?.member),
    epoch: leader?.epoch ?? 0,
    ...(isMember(roster, self) ? {} : { member: false }),
    ...(version > 0 && {
      roster: describeRoster(roster, durable.changes!),
      // Members with the same version and different names have forked.
      history: historyName(durable.changes!).toString(16).padStart(8, '0'),
    }),
    ...(isForked && { forked: true }),
    ...(durable.agreed && { pendingChange: durable.agreed.epoch }),
    pads: pads.map(({ index, view, acceptor, service }) => ({
      pad: roster.pads[index]!.id,
      fence: [view.fence.epoch, view.fence.counter],
      holder: name(view.holder),
      queue: queueOf(index).map(name),
      occupied: view.inside !== null || view.docked !== null,
      ...(durable.closures ? { service } : {}),
      ...(acceptor ? { lease: name(acceptor.lease?.robot) } : {}),
      ...(acceptor &&
        roster.pads[index]!.waitUntilClear && {
          cleared: acceptor.record.cleared.flatMap((robot) => robotAt(roster, robot)?.id ?? []),
        }),
    })),
  };
}

/** The roster after a membership change. */
export interface RosterStatus {
  readonly version: number;
  /** Ranks by id. */
  readonly robots: Readonly<Record<string, number>>;
  readonly removed?: readonly string[];
  readonly retired?: readonly string[];
  /** The last join, and the members that have been out since before it. The swarm file decides on those. */
  readonly join?: { readonly epoch: number; readonly out: readonly string[] };
}

function describeRoster(roster: Roster, changes: History): RosterStatus {
  const robots = robotMembers(roster).map((robot) => robotAt(roster, robot)!);
  const removed = [...new Set(changes.map(({ change }) => change.place))]
    .filter((member) => robotAt(roster, member)?.out)
    .map((member) => memberId(roster, member));
  const retired = roster.pads.filter(({ out }) => out).map(({ id }) => id);
  const joinAt = changes.findLastIndex(isJoin);
  const changedSince = changes
    .slice(joinAt + 1)
    .map(({ change }) => memberId(roster, change.place));
  const out = [...removed, ...retired].filter((id) => !changedSince.includes(id));
  return {
    version: changes.length,
    robots: Object.fromEntries(robots.map(({ id, rank }) => [id, rank])),
    ...(removed.length > 0 && { removed }),
    ...(retired.length > 0 && { retired }),
    ...(joinAt >= 0 && { join: { epoch: changes[joinAt]!.epoch, out } }),
  };
}
