/**
 * Operator commands (topic `cmd`): one record for each command, and the code that executes them.
 *
 * A robot executes commands about itself. Commands about a pad go to the member that admits robots
 * to it: its controller, or the leader if robots guard the pad. Only the leader changes membership.
 * A command that cannot be executed is refused with a human-readable reason.
 */

import {
  hasController,
  isJoint,
  isRetired,
  isRobot,
  isRobotMember,
  type Member,
  type MemberInput,
  memberId,
  notesOf,
  type PadIndex,
  type RecallEnded,
  type Service,
} from '../../protocol/index.ts';
import type { ChargeOrder } from '../charging/requests.ts';
import { changeInput, type MemberOrder } from './member-orders.ts';
import { removalInput } from './removal-order.ts';

interface Order {
  /** The key of the command's required argument. */
  readonly needs?: 'change' | 'zone';
  /** The command's effect must survive a restart, so its reply waits for the disk. */
  readonly isStored?: true;
  /** The command may set a robot in motion, so a disabled robot refuses it. */
  readonly drives?: true;
  /** Executes the command for a robot. Without it, firmware/telemetry/commands.ts executes it. */
  readonly robot?: (robot: OrderedRobot, given: CommandInput) => Answer;
  readonly pad?: (member: Member, pad: PadIndex) => Answer;
  /** A command with this description is a top-level command of the command line. */
  readonly help?: string;
  /** What the accepted command means for each kind of member. With it, the HTTP API offers it. */
  readonly result?: { readonly robot?: string; readonly pad?: string };
}

/** An input for the protocol, the reason for a refusal, or nothing if the command is complete. */
type Answer = MemberInput | string | null | undefined;

const TABLE = {
  charge: {
    drives: true,
    robot: ({ commands }, { charge }) => commands.charge(charge),
    pad: () => BARE_CONTACTS,
    help: 'send a robot to charge, or power a pad to wake a robot with an empty battery',
    result: {
      robot: 'will charge at its next turn',
      pad: 'is powering on to wake a robot with an empty battery',
    },
  },
  cancel: {
    isStored: true,
    robot: ({ commands }) => commands.cancel(),
    help: "withdraw a robot's requests to charge",
    result: { robot: 'no longer follows a request to charge' },
  },
  release: {
    isStored: true,
    drives: true,
    robot: ({ commands }) => commands.release(),
    pad: (member, pad) => whyNotTakePad(member, pad) ?? { type: 'release', pad },
    help: 'end the current turn of a robot or pad',
    result: { robot: 'is leaving its pad', pad: 'is being released' },
  },
  hold: {
    isStored: true,
    robot: ({ commands }) => commands.hold(true),
    pad: (member, pad) => setService('held', member, pad),
    help: 'stop a robot from requesting pads, or take a pad out of service',
    result: {
      robot: 'is on hold and will not request a pad until you resume it',
      pad: 'is on hold and will not admit robots until you resume it',
    },
  },
  park: {
    isStored: true,
    drives: true,
    robot: ({ commands }) => commands.park(),
    help: 'stop a robot from working, and keep it charged',
    result: { robot: 'is parked: it stops working, and is kept charged until you resume it' },
  },
  /** A separate command, so that software can end its parking, but no hold and no fault. */
  unpark: {
    isStored: true,
    drives: true,
    robot: ({ commands }) => commands.unpark(),
    result: { robot: 'is no longer parked' },
  },
  disable: {
    isStored: true,
    robot: ({ commands }) => commands.disable(),
    help: 'take a robot out of service, so that it stands still',
    result: { robot: 'is disabled, and stands still until you resume it by name' },
  },
  /** A separate command, so that a `resume` to every robot moves none that a person works on. */
  enable: {
    isStored: true,
    robot: ({ commands }) => commands.resume(),
    result: { robot: 'is back in service' },
  },
  resume: {
    isStored: true,
    drives: true,
    robot: ({ commands }) => commands.resume(),
    pad: (member, pad) => setService('open', member, pad),
    help: "end hold, park or disable, or acknowledge a robot's fault",
    result: {
      robot: 'has resumed and will request a pad when it needs one',
      pad: 'is back in service',
    },
  },
  drain: {
    isStored: true,
    robot: () => 'drain applies only to pads; use hold for a robot',
    pad: drain,
    help: 'serve the robots waiting for a pad, then put the pad on hold',
    result: { pad: 'is draining: it will serve the waiting robots, then go on hold' },
  },
  lead: {
    robot: lead,
    help: 'make a robot the leader of its zone',
    result: { robot: 'is taking over as leader' },
  },
  stop: {},
  member: { robot: changeMembers, needs: 'change' },
  travel: { needs: 'zone' },
  /** The hold that precedes a shutdown. It ends with the next start. */
  quiesce: { robot: ({ commands }) => commands.hold(false) },
  relearn: {
    robot: ({ relearn }) => relearn(),
    result: { robot: 'has forgotten what it learned about its battery' },
  },
} as const satisfies Record<string, Order>;

export type OrderName = keyof typeof TABLE;
type NameWith<Key extends string> = {
  [Name in OrderName]: Key extends keyof (typeof TABLE)[Name] ? Name : never;
}[OrderName];
/** The commands that a role executes. */
export type Verb = NameWith<'robot'>;
export type OperatorVerb = NameWith<'result'>;

export const ORDERS: Readonly<Record<OrderName, Order>> = TABLE;

const NOT_OF_PADS =
  'a pad accepts only charge, release, hold, drain and resume; send this command to a robot';
/** A controller executes `charge` itself (pad.ts), so only robots give this answer. */
const BARE_CONTACTS = 'only a pad controller can switch a pad on; send charge to the controller';

export const ORDER_NAMES = Object.keys(ORDERS) as OrderName[];
export const VERBS = ORDER_NAMES.filter((name): name is Verb => 'robot' in ORDERS[name]);
export const OPERATOR_VERBS = VERBS.filter(
  (name): name is OperatorVerb => 'result' in ORDERS[name],
);
/** What the account and the token of the owner's software may send to robots. */
export const SOFTWARE_VERBS: readonly OperatorVerb[] = ['charge', 'cancel', 'park', 'unpark'];
/** The commands that can target a pad. */
export const PAD_ORDERS = ORDER_NAMES.filter((name) => 'pad' in ORDERS[name]);

export interface CommandInput {
  readonly type: 'command';
  readonly verb: Verb;
  readonly ticket: number;
  /** Set if the command targets a pad. */
  readonly pad?: PadIndex | undefined;
  /** For the release of a pad: the ID of the robot that an operator has moved off it. */
  readonly moved?: string | undefined;
  /** Set for a `charge` that has a name, a level or a deadline. */
  readonly charge?: ChargeOrder | undefined;
  /** Set only for the `member` command. */
  readonly member?: MemberOrder | undefined;
}

interface OrderedPad {
  readonly member: Member;
  /** Passes an input to the protocol. */
  readonly submit: (input: MemberInput) => void;
}

/** The parts of a robot that commands use. */
export interface OrderedRobot extends OrderedPad {
  /** Forgets what the robot has learned about its battery. */
  readonly relearn: () => undefined;
  readonly commands: {
    /** These four return the reason for a refusal, or null. */
    charge(order: ChargeOrder | undefined): string | null;
    unpark(): string | null;
    cancel(): string | null;
    release(): string | null;
    /** A hold that `lasts` survives restarts. */
    hold(lasts: boolean): undefined;
    park(): undefined;
    disable(): string | undefined;
    resume(): undefined;
  };
}

/** Why a command was refused, or null. Undefined if a later notice has the reply. */
export type Outcome = string | null | undefined;

export function executeRobotCommand(robot: OrderedRobot, given: CommandInput): Outcome {
  if (given.pad !== undefined) return executePadCommand(robot, given, given.pad);
  const order = ORDERS[given.verb];
  const { roster, self, durable } = robot.member.facts;
  const { disabled, movedOnHold } = notesOf(durable);
  const isResumed = movedOnHold && given.verb === 'resume';
  if (order.drives && disabled && !isResumed) return disabledText(memberId(roster, self));
  return applyAnswer(robot, order.robot!(robot, given));
}

export function disabledText(id: string): string {
  return `${id} is disabled, and keeps standing still; to return it to service, run roost resume ${id}, or send enable`;
}

export function executePadCommand(
  asked: OrderedPad,
  { verb, moved, ticket }: CommandInput,
  pad: PadIndex,
): Outcome {
  const { member } = asked;
  const order = ORDERS[verb].pad;
  if (!order) return NOT_OF_PADS;
  if (verb !== 'release' || moved === undefined) {
    const answer = order(member, pad);
    if (!closesJointPad(member, answer)) return applyAnswer(asked, answer);
    asked.submit({ ...answer, ticket });
    return undefined;
  }
  // Any guard takes a statement, because a swarm whose robot is off may have no leader.
  const reason = member.pads[pad]?.acceptor ? null : whyNotAsk(member, pad);
  return applyAnswer(asked, reason ?? removalInput(member, pad, moved, ticket)) ?? undefined;
}

function closesJointPad(
  { facts }: Member,
  answer: Answer,
): answer is MemberInput & { type: 'service' } {
  if (!answer || typeof answer === 'string' || answer.type !== 'service') return false;
  return answer.service !== 'open' && isJoint(facts.roster.pads[answer.pad]!);
}

export function recallReply(
  member: Member,
  { ticket, pad, isConfirmed }: RecallEnded,
): { readonly do: 'reply'; readonly ticket: number; readonly error: string | null } {
  const error = `${member.padId(pad)} is out of service, but no robot has confirmed that, so robots may use it if the hub goes off; the hub keeps asking them`;
  return { do: 'reply', ticket, error: isConfirmed ? null : error };
}

function applyAnswer({ submit }: OrderedPad, answer: Answer): string | null {
  if (!answer || typeof answer === 'string') return answer ?? null;
  submit(answer);
  return null;
}

function lead({ member: { facts } }: OrderedRobot): Answer {
  if (facts.votes) return { type: 'lead' };
  const { roster, self, durable } = facts;
  const id = memberId(roster, self);
  if (!isRobotMember(roster, self))
    return `${id} does not belong to this zone, so it cannot vote or become the leader`;
  return durable.standing === 'joining'
    ? `${id} is still joining the swarm; try again later`
    : `${id} has lost its state, so it cannot vote or become the leader`;
}

/** Why this member cannot revoke the pad's current lease; null if it can. */
export function whyNotTakePad(member: Member, pad: PadIndex): string | null {
  const reason = whyNotAsk(member, pad);
  if (reason !== null) return reason;
  const { acceptor } = member.pads[pad]!;
  const { occupant, lease, leftBehind, record } = acceptor ?? {};
  // While a robot is left there, an entry without a lease is only being refused.
  if (leftBehind ? lease : occupant) return null;
  const id = member.padId(pad);
  const blocker = leftBehind ?? record?.occupants[0];
  if (!blocker) return `${id} is already free`;
  const robot = memberId(member.facts.roster, blocker.robot);
  return `${robot} may still be in the way, so ${id} stays closed; once you have moved it, run roost release ${id} --moved ${robot}`;
}

function setService(service: Service, member: Member, pad: PadIndex): Answer {
  return whyNotAsk(member, pad) ?? { type: 'service', pad, service };
}

function drain(member: Member, pad: PadIndex): Answer {
  const answer = setService('draining', member, pad);
  const isHeld = typeof answer !== 'string' && member.pads[pad]!.service === 'held';
  return isHeld ? `${member.padId(pad)} is already on hold` : answer;
}

function changeMembers({ member }: OrderedRobot, { member: order }: CommandInput): Answer {
  if (order === undefined) return 'a membership change and a robot ID are required';
  if (order.how === 'probe') return { type: 'introduce' };
  return (order.repairs === undefined && whyNotLeading(member)) || changeInput(member, order);
}

/** Null if this member handles commands for the pad; otherwise a refusal that says where to ask. */
function whyNotAsk(member: Member, pad: PadIndex): string | null {
  const { roster, self } = member.facts;
  const entry = roster.pads[pad];
  if (!entry) return 'unknown pad';
  if (isRetired(roster, pad))
    return `${entry.id} is retired; roost member replace ${entry.id} brings it back`;
  if (!isRobot(roster, self)) return null;
  if (hasController(entry))
    return `${entry.id} has a pad controller; send the command to ${entry.id}`;
  return whyNotLeading(member);
}

/** Null if this robot is the leader; otherwise a refusal that names the leader. */
function whyNotLeading(member: Member): string | null {
  if (member.isLeading) return null;
  const { roster, self } = member.facts;
  const leader = member.leader?.member ?? null;
  return leader === null || leader === self
    ? 'no robot leads now; try again when a leader has been elected'
    : `${memberId(roster, self)} does not lead the zone; send the command to ${memberId(roster, leader)}`;
}
