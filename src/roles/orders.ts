/**
 * What a person may ask of a member (topic `cmd`): one record for each order, and the one place where it is obeyed.
 *
 * A robot obeys what is about itself. What is about a pad is asked of whoever admits to it: its controller, or the robot that
 * leads where robots guard it. That one alone changes who belongs to the swarm. What cannot be done is refused in plain words.
 */
import {
  isRobot,
  isRobotMember,
  type Member,
  type MemberIndex,
  type MemberInput,
  memberId,
  memberOf,
  type PadIndex,
  type RosterChange,
  type Service,
} from '../protocol/index.ts';

/** Those that a role obeys. */
export type Verb = 'charge' | 'release' | 'hold' | 'resume' | 'drain' | 'lead' | 'member';
/** With those that end the member: its process obeys them (firmware/telemetry/commands.ts). */
export type OrderName = Verb | 'stop' | 'travel';

interface Order {
  /** Key of what must be named with it. */
  readonly needs?: 'change' | 'zone';
}

interface RoleOrder extends Order {
  /** What a robot does that is asked. */
  readonly robot: (robot: OrderedRobot, given: CommandInput) => Answer;
  /** What is done about a pad. */
  readonly pad?: (member: Member, pad: PadIndex) => Answer;
}

/** What the protocol is to be told; null when the order is carried out already; or why it is not. */
type Answer = MemberInput | string | null;

export const ORDERS: Readonly<Record<Verb, RoleOrder> & Record<OrderName, Order>> = {
  charge: { robot: charge, pad: () => BARE_CONTACTS },
  release: { robot: leavePad, pad: takePad },
  hold: { robot: hold, pad: (member, pad) => putInto('held', member, pad) },
  resume: { robot: resume, pad: (member, pad) => putInto('open', member, pad) },
  drain: { robot: () => 'only a pad is drained: hold the robot', pad: drain },
  lead: { robot: lead },
  stop: {},
  member: { robot: changeMembers, needs: 'change' },
  travel: { needs: 'zone' },
};

const NOT_OF_PADS = 'a pad takes only charge, release, hold, drain and resume: ask the robot';
/** A controller obeys `charge` itself (pad.ts), so only robots answer this. */
const BARE_CONTACTS = 'only its controller can switch a pad on: send charge there';

export const ORDER_NAMES = Object.keys(ORDERS) as OrderName[];
export const VERBS = ORDER_NAMES.filter((name): name is Verb => 'robot' in ORDERS[name]);
/** Those that can be about a pad. */
export const PAD_ORDERS = ORDER_NAMES.filter((name) => 'pad' in ORDERS[name]);

export interface CommandInput {
  readonly type: 'command';
  readonly verb: Verb;
  readonly ticket: number;
  /** Of what is asked about a pad. */
  readonly pad?: PadIndex | undefined;
  /** Of `member` alone. */
  readonly member?: MemberOrder | undefined;
}

/** A change of who belongs to the swarm, in the terms of people. */
export type MemberOrder =
  /** `place`: that of its line in the swarm file. */
  | {
      readonly how: 'add';
      readonly id: string;
      readonly place: MemberIndex;
      readonly rank: number;
    }
  | { readonly how: 'remove' | 'replace'; readonly id: string }
  | { readonly how: 'rank'; readonly id: string; readonly rank: number };

/** What people want of a robot, until it is done or they want something else. */
export class StandingOrders {
  /** It goes to a pad whatever its battery says, until it has been there. */
  commanded = false;
  /** Its charge was interrupted: it goes to a pad again whatever its battery says. */
  resumes = false;
  /** It goes to no pad by itself. */
  held = false;
  /** Why it is to end; null while it goes on. */
  stopping: string | null = null;

  /** It neither asks for a pad nor waits for one. */
  get keepOff(): boolean {
    return this.stopping !== null || (this.held && !this.commanded);
  }
}

export interface OrderedPad {
  readonly member: Member;
  /** Hands an input to the protocol. */
  readonly tell: (input: MemberInput) => void;
}

/** What orders see and move of a robot. */
export interface OrderedRobot extends OrderedPad {
  readonly orders: StandingOrders;
  readonly motion: {
    readonly phase: string;
    readonly report: { readonly fault: string | null };
    readonly isAtPad: boolean;
    acknowledgeFault(): void;
  };
  readonly battery: { readonly whyNotCharge: string | null };
  /** Leaves the pad, or the way to it. */
  readonly leave: () => void;
}

/** A robot carries an order out; says why not when it cannot. */
export function obeyAsRobot(robot: OrderedRobot, given: CommandInput): string | null {
  const { verb, pad } = given;
  return pad === undefined
    ? carryOut(robot, ORDERS[verb].robot(robot, given))
    : obeyAboutPad(robot, verb, pad);
}

/** As `obeyAsRobot`, about a pad. */
export function obeyAboutPad(asked: OrderedPad, verb: Verb, pad: PadIndex): string | null {
  const order = ORDERS[verb].pad;
  return order ? carryOut(asked, order(asked.member, pad)) : NOT_OF_PADS;
}

function carryOut({ tell }: OrderedPad, answer: Answer): string | null {
  if (answer === null || typeof answer === 'string') return answer;
  tell(answer);
  return null;
}

function charge({ orders, motion, battery }: OrderedRobot): Answer {
  if (orders.stopping !== null) return 'the robot is stopping';
  if (motion.phase === 'fault') return `the robot has a fault: ${motion.report.fault}`;
  const reason = battery.whyNotCharge;
  if (reason === null) orders.commanded = !motion.isAtPad;
  return reason;
}

function leavePad({ motion, leave }: OrderedRobot): Answer {
  if (!motion.isAtPad) return 'the robot is not on a pad';
  leave();
  return null;
}

function hold({ orders }: OrderedRobot): Answer {
  orders.held = true;
  orders.resumes = false;
  orders.commanded = false;
  return null;
}

function resume({ orders, motion }: OrderedRobot): Answer {
  orders.held = false;
  if (motion.phase === 'fault') motion.acknowledgeFault();
  return null;
}

function lead({ member: { facts } }: OrderedRobot): Answer {
  if (facts.votes) return { type: 'lead' };
  const { roster, self, durable } = facts;
  const id = memberId(roster, self);
  if (!isRobotMember(roster, self))
    return `${id} does not belong to this zone: it neither votes nor leads`;
  return durable.standing === 'joining'
    ? `${id} has just started, and is not known to enough others yet: ask again`
    : `${id} has lost its state: it neither votes nor leads`;
}

function takePad(member: Member, pad: PadIndex): Answer {
  return whyNotTakePad(member, pad) ?? { type: 'release', pad };
}

/** Null when this member can take the pad from whoever has it; else why not. */
export function whyNotTakePad(member: Member, pad: PadIndex): string | null {
  const reason = whyNotAsk(member, pad);
  if (reason !== null) return reason;
  return member.pads[pad]!.acceptor?.occupant ? null : `${member.padId(pad)} is free`;
}

function putInto(service: Service, member: Member, pad: PadIndex): Answer {
  return whyNotAsk(member, pad) ?? { type: 'service', pad, service };
}

function drain(member: Member, pad: PadIndex): Answer {
  const answer = putInto('draining', member, pad);
  const isHeld = typeof answer !== 'string' && member.pads[pad]!.service === 'held';
  return isHeld ? `${member.padId(pad)} is on hold already` : answer;
}

/** The leader adds what it alone knows, the disk that a robot has now, and goes on with the change by itself. */
function changeMembers({ member }: OrderedRobot, { member: order }: CommandInput): Answer {
  if (order === undefined) return 'say which change, of which robot';
  const elsewhere = whyNotLeading(member);
  if (elsewhere !== null) return elsewhere;
  const { roster, self, durable } = member.facts;
  const { how, id } = order;
  const place = how === 'add' ? order.place : memberOf(roster, id);
  if (place === null) return `${id} is no robot of the swarm`;
  const disk = place === self ? durable.disk : durable.peers[place]?.bootDisk;
  const change = changeOf(order, place, disk ?? 0);
  const reason = member.whyNotChange(change);
  if (reason !== null) return reason;
  if ('disk' in change && !disk) return `${id} was not heard yet: start it, and ask again`;
  return { type: 'change', change };
}

function changeOf(order: MemberOrder, place: MemberIndex, disk: number): RosterChange {
  switch (order.how) {
    case 'add':
      return { do: 'add', place, id: order.id, rank: order.rank, disk };
    case 'replace':
      return { do: 'replace', place, disk };
    case 'remove':
      return { do: 'remove', place };
    case 'rank':
      return { do: 'rank', place, rank: order.rank };
  }
}

/** Null when this member is the one to ask about a pad; else who is. */
function whyNotAsk(member: Member, pad: PadIndex): string | null {
  const { roster, self } = member.facts;
  const entry = roster.pads[pad];
  if (!entry) return 'there is no such pad';
  if (!isRobot(roster, self)) return null;
  if (entry.guard === 'controller')
    return `${entry.id} has a controller of its own: ask ${entry.id}`;
  return whyNotLeading(member);
}

/** Null when this robot leads; else whom to ask. */
function whyNotLeading(member: Member): string | null {
  if (member.isLeading) return null;
  const { roster, self } = member.facts;
  const leader = member.leader?.member ?? null;
  return leader === null || leader === self
    ? 'no robot leads now: ask again when one does'
    : `${memberId(roster, self)} does not lead: ask ${memberId(roster, leader)}`;
}
