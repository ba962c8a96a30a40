/**
 * The order in which waiting robots get the token: by urgency, then by age, with a bound on how
 * often a request is overtaken (L2; docs/protocol.md, "Liveness").
 *
 * The queue travels in the token, together with each entry's overtake count, so the bound holds
 * across holders.
 */
import type { MemberIndex } from './roster.ts';

/**
 * `boot * 2^32 + n`, or 0 for none. Request numbers thus increase across restarts without a disk
 * write per request, and compare as one number. Exact, because boots stay below 2^16.
 */
export type RequestNumber = number;

const N_SPAN = 2 ** 32;

export function requestNumber(boot: number, n: number): RequestNumber {
  return boot * N_SPAN + n;
}

export function bootOf(number: RequestNumber): number {
  return Math.floor(number / N_SPAN);
}

/** The request's number within its boot. */
export function nOf(number: RequestNumber): number {
  return number % N_SPAN;
}

/** From 0 (routine) to 3 (battery almost empty). */
export type Urgency = 0 | 1 | 2 | 3;

export interface QueueEntry {
  readonly robot: MemberIndex;
  /** The incarnation that made the request: the lowest two bits of the robot's boot number. */
  readonly life: number;
  readonly urgency: Urgency;
  /** How many later requests have been inserted ahead of this one. */
  readonly overtaken: number;
}

export type Queue = readonly QueueEntry[];

/** The number of consecutive incarnations that a queue entry can distinguish. */
const INCARNATIONS = 4;

export function incarnationOf(boot: number): number {
  return boot % INCARNATIONS;
}

/**
 * Whether the entry is from one of the `max` incarnations before `boot`. A token may bring a
 * request from the same or a later incarnation before the holder learns of the restart, and such an
 * entry must stay.
 */
function isFormer(entry: QueueEntry, boot: number, max: number): boolean {
  const bootsAgo = (incarnationOf(boot) - entry.life + INCARNATIONS) % INCARNATIONS;
  return bootsAgo > 0 && bootsAgo <= max;
}

/** Removes the robot's request if it is from one of the `max` incarnations before `boot`. */
export function withoutOldIncarnation(
  queue: Queue,
  robot: MemberIndex,
  boot: number,
  max = 2,
): Queue {
  const isOver = (entry: QueueEntry) => entry.robot === robot && isFormer(entry, boot, max);
  return queue.some(isOver) ? queue.filter((entry) => !isOver(entry)) : queue;
}

/** The largest `overtaken` count that fits on the wire, and so the largest configurable bound. */
export const MAX_OVERTAKES = 63;

export function isQueued(queue: Queue, robot: MemberIndex): boolean {
  return queue.some((entry) => entry.robot === robot);
}

/**
 * Returns the queue with a request added. The request moves forward from the tail past entries of
 * lower urgency, and stops at the first that has been overtaken `maxOvertakes` times. A robot that
 * is already queued keeps its position unless its urgency has increased.
 */
export function enqueue(
  queue: Queue,
  { robot, life, urgency }: Pick<QueueEntry, 'robot' | 'life' | 'urgency'>,
  maxOvertakes: number,
): Queue {
  const current = queue.findIndex((entry) => entry.robot === robot);
  if (current >= 0 && queue[current]!.urgency >= urgency) return queue;
  // An entry whose urgency has increased moves forward from its current position.
  const from = current >= 0 ? current : queue.length;
  const overtaken = current >= 0 ? queue[current]!.overtaken : 0;
  let position = from;
  while (position > 0 && mayOvertake(queue[position - 1]!, urgency, maxOvertakes)) position -= 1;
  return [
    ...queue.slice(0, position),
    { robot, life, urgency, overtaken },
    ...queue.slice(position, from).map((entry) => ({ ...entry, overtaken: entry.overtaken + 1 })),
    ...queue.slice(current >= 0 ? from + 1 : from),
  ];
}

function mayOvertake(entry: QueueEntry, urgency: Urgency, maxOvertakes: number): boolean {
  return entry.urgency < urgency && entry.overtaken < maxOvertakes;
}

export function withoutRobot(queue: Queue, robot: MemberIndex): Queue {
  return isQueued(queue, robot) ? queue.filter((entry) => entry.robot !== robot) : queue;
}
