/** The transitions of the model, each packed into one integer, and the formatting of messages. */
import { type Message, memberId, type Roster } from '../../src/protocol/index.ts';
import { formatFence } from '../checks/check.ts';

/**
 * `tick` to `dock` apply to one member, and `pass` advances the time. A frame reaches all other
 * members except those in a mask (`deliver`), all with a duplicate to follow (`double`), or one
 * member only (`late`). A robot forces a `repair` or a `join`, and `wait` lets the swarm run. The
 * leader proposes a `change`, and the remaining kinds apply to one member again.
 */
export const ACTION = {
  tick: 0,
  want: 1,
  leave: 2,
  offPad: 3,
  crash: 4,
  start: 5,
  release: 6,
  failDisk: 7,
  dock: 8,
  pass: 9,
  deliver: 10,
  double: 11,
  late: 12,
  join: 13,
  repair: 14,
  wait: 15,
  change: 16,
  newDisk: 17,
  otherGuard: 18,
  hold: 19,
  reopen: 20,
} as const;

const KIND_BITS = 5;
const MASK_BITS = 7;

/** Packs an action on a member or a time. */
export function actionOf(kind: number, part: number): number {
  return (part << KIND_BITS) | kind;
}

/** Packs a delivery. `mask` has the members that miss the message or, for `late`, receive it. */
export function frameAction(kind: number, message: number, mask: number): number {
  return (((message << MASK_BITS) | mask) << KIND_BITS) | kind;
}

/** Packs a `repair` or a `change`, by which one robot changes another's place in the roster. */
export function rosterAction(kind: number, by: number, robot: number): number {
  return frameAction(kind, by, robot);
}

export function kindOf(action: number): number {
  return action & ((1 << KIND_BITS) - 1);
}

/** The member or the time that an action is about. */
export function partOf(action: number): number {
  return action >> KIND_BITS;
}

export function messageOfAction(action: number): number {
  return action >> (KIND_BITS + MASK_BITS);
}

export function maskOfAction(action: number): number {
  return (action >> KIND_BITS) & ((1 << MASK_BITS) - 1);
}

/** Stands for all members but the sender. */
export const ALL = 7;

/** The part of a `wait` is a member that is out of range, `ALL` in range, or this: every HISTORY is lost. */
export const NO_HISTORY = 8;

/** Plus a robot, the part of a `wait` in which the hub and that robot are out of the others' range. */
export const WITH_HUB = 9;

/** Packs a frame in flight to `ALL`, or a copy for one member that missed it. */
export function copyCode(message: number, to: number): number {
  return (message << 3) | to;
}

export function messageOf(copy: number): number {
  return copy >> 3;
}

export function receiverOf(copy: number): number {
  return copy & 7;
}

/** The relevant fields of a message, such as `TOKEN (1,3) for r2`. */
export function messageText(message: Message, roster: Roster): string {
  const parts = [message.kind.toUpperCase()];
  if ('epoch' in message) parts.push(`epoch ${message.epoch}`);
  if ('fence' in message) parts.push(formatFence(message.fence));
  if ('attempt' in message)
    parts.push(`${message.isDocked ? 'docked ' : ''}attempt ${message.attempt}`);
  if ('version' in message) parts.push(`version ${message.version}`);
  if (message.kind === 'refuse') parts.push(message.reason);
  if (message.kind === 'admit' && message.needsController) parts.push('without a mandate');
  if (message.kind === 'docking') parts.push(message.hasLeft ? 'departed' : 'missing');
  const addressee = addresseeOf(message);
  if (addressee !== null) parts.push(`for ${memberId(roster, addressee)}`);
  return parts.join(' ');
}

function addresseeOf(message: Message): number | null {
  switch (message.kind) {
    case 'token':
      return message.to;
    case 'admit':
    case 'refuse':
    case 'docking':
      return message.robot;
    case 'vote':
      return message.candidate;
    default:
      return null;
  }
}
