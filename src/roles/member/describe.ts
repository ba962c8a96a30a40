/** Declares and builds a member's state in its telemetry form, with ids in place of indices. */
import {
  type History,
  historyName,
  isJoin,
  isJoint,
  isMember,
  isRobot,
  type Member,
  type MemberIndex,
  memberId,
  type PadIndex,
  type Roster,
  robotAt,
  robotMembers,
  type Service,
  type Standing,
} from '../../protocol/index.ts';
import type { BatteryFacts } from '../battery/facts.ts';
import type { DockState, Problems } from '../body.ts';
import type { Availability, RequestStatus } from '../charging/requests.ts';
import type { RestReason } from '../decisions/rest.ts';
import type { Wait } from '../queue/wait-status.ts';
import type { AlarmStatus, Phase } from '../status.ts';

/** What a member has overheard of one pad. */
export interface PadStatus {
  readonly pad: string;
  readonly fence: readonly [epoch: number, counter: number];
  readonly holder: string | null;
  /** The robots that are known to wait, next first. */
  readonly queue: readonly string[];
  readonly occupied: boolean;
  /**
   * Whether the pad admits robots. Present only once an operator has taken a pad out of service.
   */
  readonly service?: Service;
  /** Present only on the pad's controller, or on the acceptors of a pad without one. */
  readonly lease?: string | null;
  /** On a robot, with `guard: hub`: whether it lacks the mandate to admit while the hub is off. */
  readonly needsController?: boolean;
  /** The robots that this acceptor knows to have left or been removed. */
  readonly cleared?: readonly string[];
}

type ProtocolStatus = {
  readonly boot: number;
  readonly standing: Standing;
  readonly leader: string | null;
  readonly epoch: number;
  /** False if the member was removed from the swarm or has not been added yet. */
  readonly member?: false;
  /** Present once the roster has been changed. */
  readonly roster?: RosterStatus;
  /** Names the changes of the roster. */
  readonly history?: string;
  /** The member hears a history that conflicts with its own. */
  readonly forked?: boolean;
  /** The epoch of a membership change that is agreed, but not complete. */
  readonly pendingChange?: number;
  readonly pads: readonly PadStatus[];
};

type RobotStatus = Partial<Availability> & {
  /** The latest results, and then the open requests to charge. Absent without any. */
  readonly requests?: readonly RequestStatus[];
  readonly battery?: number | null;
  readonly place?: DockState;
  readonly charging?: boolean | null;
  readonly held?: boolean;
  /** The robot is out of service, and stands still. It also counts as held and parked. */
  readonly disabled?: boolean;
  /** The learned times to use up a full battery at work, and to charge an empty one. */
  readonly runSeconds?: number;
  readonly chargeSeconds?: number;
  readonly batteryFacts?: BatteryFacts;
  readonly chargeSecondsLeft?: number;
  /** Why a robot in a queue has stopped working. */
  readonly restReason?: RestReason;
  readonly parkedBy?: 'operator' | 'schedule' | null;
  readonly waitsFor?: 'charger' | 'gauge';
  readonly standby?: boolean;
  /** The robot is in a queue, but keeps working. */
  readonly working?: boolean;
  readonly waiting?: Omit<Wait, 'pad'> & { readonly pad: string };
};

type ControllerStatus = {
  readonly power?: boolean;
  readonly waking?: boolean;
  readonly contact?: boolean | null;
};

export type PadPhase = 'leased' | 'free' | Exclude<Service, 'open'>;

/** A role's part of the state topic. Every reader derives its type from this one. */
export type MemberStatus = ProtocolStatus &
  Problems &
  RobotStatus &
  ControllerStatus & {
    readonly phase: Phase | PadPhase;
    /** The pad that a robot's alarm is about, if any. */
    readonly alarmPad?: string;
    /** Every active alarm, the most severe first. Absent without one. */
    readonly alarms?: readonly AlarmStatus[];
  };

/** The keys of `Given`, at any depth, that `Shape` lacks. */
type UnknownKeys<Given, Shape> = Given extends readonly (infer Item)[]
  ? UnknownKeys<Item, Extract<Shape, readonly unknown[]>[number]>
  : Given extends object
    ? {
        [Key in keyof Given]-?: Key extends keyof Shape
          ? UnknownKeys<Given[Key], NonNullable<Shape[Key]>>
          : Key;
      }[keyof Given]
    : never;

export type WithKnownKeys<Given, Shape> = Given &
  NoInfer<Record<`unknown key ${UnknownKeys<Given, Shape> & string}`, true>>;

/** Makes the compiler reject an undeclared key inside a spread, which it otherwise ignores. */
export function statusFields<Given extends Partial<MemberStatus>>(
  fields: WithKnownKeys<Given, MemberStatus>,
): Given {
  return fields;
}

export function describeMember(
  member: Member,
  queueOf: (pad: PadIndex) => readonly MemberIndex[],
): ProtocolStatus {
  const { facts, leader, pads, isForked } = member;
  const { roster, durable, version, self } = facts;
  const name = (one: MemberIndex | null | undefined) =>
    one === null || one === undefined ? null : memberId(roster, one);
  // Earlier monitors conclude from a robot's `lease` that the pad has no controller.
  const isCompanion = (pad: PadIndex) => isRobot(roster, self) && isJoint(roster.pads[pad]!);
  return statusFields({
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
      queue: queueOf(index).map((robot) => memberId(roster, robot)),
      occupied: view.inside !== null || view.docked !== null,
      ...(durable.closures ? { service } : {}),
      ...(isCompanion(index) && { needsController: member.needsController(index) }),
      ...(acceptor &&
        !isCompanion(index) && {
          lease: name(acceptor.lease?.robot),
          cleared: acceptor.record.cleared.flatMap((robot) => robotAt(roster, robot)?.id ?? []),
        }),
    })),
  });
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
