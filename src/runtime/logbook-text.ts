/**
 * Charges, waits and commands in an owner's words, shared by the members' logs and the monitor's
 * logbook. Each text omits its subject, which is the robot or pad.
 */

import { formatWholeSeconds } from '../common/format.ts';
import type { OrderName, Reasons, WaitReason } from '../roles/index.ts';
import { exitText, waitText } from './reason-text.ts';
import type { EventRecord } from './trace.ts';

/** A shorter wait is part of any request, and is not reported. */
export const NOTABLE_WAIT_MS = 5000;

/** The sender of a VDA 5050 action, and the `transaction` of the reply that reports it. */
export const FLEET_MANAGER = 'VDA 5050';

/** The reasons for a robot's decisions that tell an owner something. All others are omitted. */
const NOTES: { readonly [Key in keyof Reasons]-?: { [_ in Reasons[Key] & string]?: string } } = {
  requestReason: {
    early: 'asked early to allow for the wait and the drive',
    job: 'needed more charge for its next job',
    deadline: 'charged for a deadline',
    'top-up': 'used a spare pad to top up',
  },
  padReason: { 'others-failed': 'avoided a pad that had failed or was out of service' },
  restReason: {
    'long-wait': 'stopped working early so that its battery would outlast the queue',
    deadline: 'stopped working to keep its charge until a deadline',
    outage: 'stopped working to save its battery while no pad worked',
  },
  leaveReason: {
    share: 'left early for a robot that would have run empty',
    'give-way': 'left early for a robot that needed the pad more',
    called: 'left early for a job',
    limit: 'left because its battery took no more charge',
  },
};

export const REASON_KEYS = Object.keys(NOTES) as readonly (keyof Reasons)[];

/** A note names one row of `NOTES`, as in `leaveReason:share`. The history stores these names. */
const NOTE_TEXTS: ReadonlyMap<string, string> = new Map(
  Object.entries(NOTES).flatMap(([key, texts]) =>
    Object.entries(texts).map(([reason, text]) => [`${key}:${reason}`, text]),
  ),
);

/** Null for an ordinary, unknown or invalid reason. */
export function noteOf(key: keyof Reasons, reason: unknown): string | null {
  return typeof reason === 'string' && NOTE_TEXTS.has(`${key}:${reason}`)
    ? `${key}:${reason}`
    : null;
}

/** The notes on a robot's current request or turn, after one more `body` event. */
export function notesAfter(
  notes: readonly string[],
  body: Pick<EventRecord, 'phase' | keyof Reasons>,
): readonly string[] {
  const added = REASON_KEYS.flatMap((key) => noteOf(key, body[key]) ?? []);
  switch (body.phase) {
    case 'requesting':
      // A robot repeats its phase when it stops working, which is no new request.
      return body.restReason ? notes : added;
    case 'waiting':
    case 'approaching':
      return notes;
    case 'charging':
      // A top-up may have become a needed charge in the queue.
      return [...new Set([...notes.filter((note) => note !== 'requestReason:top-up'), ...added])];
    case 'leaving':
      return [...new Set([...notes, ...added])];
    default:
      return [];
  }
}

/** `used a spare pad to top up, and left early for a job`. Empty without a known note. */
export function notesText(notes: readonly string[]): string {
  const texts = [...NOTE_TEXTS].flatMap(([note, text]) => (notes.includes(note) ? text : []));
  return texts
    .map((text, at) => (at > 0 && at === texts.length - 1 ? `and ${text}` : text))
    .join(', ');
}

export function withNotes(text: string, notes: readonly string[]): string {
  const more = notesText(notes);
  return more ? `${text}; it ${more}` : text;
}

export interface ChargeSummary {
  readonly pad: string;
  /** Battery levels in percent, or null if unknown. */
  readonly before: number | null;
  readonly after: number | null;
  readonly lengthMs: number;
  /** Only this part of the turn was observed. */
  readonly isPartial?: boolean | undefined;
  /** The reason of the `exit` event, `offline` or `restarted`. Null if it is unknown. */
  readonly reason: string | null;
  /** Why the turn ended, as a clause, if more is known than `reason`. */
  readonly cause?: string | undefined;
  /** The robot stayed docked after it was full, so `lengthMs` is not its charging time. */
  readonly isStandby?: boolean;
  readonly notes?: readonly string[];
}

/** `charged from 41 to 90 % in 22 min on p1` */
export function chargeText(charge: ChargeSummary): string {
  const { reason, notes = [] } = charge;
  // If this turn has failed too, the robot may be at fault, and not the pad that it avoided.
  const shown = reason === 'done' ? notes : notes.filter((note) => !note.startsWith('padReason:'));
  const stay = withNotes(stayText(charge), shown);
  return reason === null || reason === 'done'
    ? stay
    : `${stay}; the turn ended because ${charge.cause ?? endText(reason)}`;
}

/** `5 min`, or `at least 5 min` if only that part was observed. */
export function lengthText(lengthMs: number, isPartial = false): string {
  if (!isPartial) return formatWholeSeconds(lengthMs);
  const wholeMs = lengthMs - (lengthMs % 1000);
  return wholeMs === 0 ? 'an unknown time' : `at least ${formatWholeSeconds(wholeMs)}`;
}

function stayText({ pad, before, after, lengthMs, isPartial, isStandby }: ChargeSummary): string {
  const length = lengthText(lengthMs, isPartial);
  if (isPartial)
    return `was on ${pad} for ${length}${after === null ? '' : `, last seen with ${Math.round(after)} % battery`}`;
  if (before === null || after === null) return `had a turn of ${length} on ${pad}`;
  const [from, to] = [Math.round(before), Math.round(after)];
  if (to <= from) return `did not charge in ${length} on ${pad} (battery ${to} %)`;
  return `charged from ${from} to ${to} % ${isStandby ? 'and stayed' : 'in'} ${length} on ${pad}`;
}

function endText(reason: string): string {
  if (reason === 'offline') return 'it went offline';
  return reason === 'restarted' ? 'it restarted' : exitText(reason);
}

/** A reason that is missing here is described by its label. */
const WAIT_CAUSES: Readonly<Partial<Record<WaitReason, (pad: string) => string>>> = {
  queue: (pad) => `in the queue for ${pad}`,
  joining: () => 'to join the swarm',
  'not-a-member': () => 'because it has not been added to the swarm',
  'members-disagree': () => 'because the robots disagree about who belongs to the swarm',
  'pad-starting': (pad) => `for ${pad} to start`,
  'occupant-silent': (pad) => `because the robot on ${pad} is not responding`,
  'pad-blocked': (pad) => `because ${pad} is blocked`,
  'pad-fault': (pad) => `because ${pad} has a fault`,
  'pad-out-of-service': (pad) => `because ${pad} is on hold`,
  'pad-unreachable': (pad) => `because ${pad} is unreachable`,
  'no-majority': (pad) => `because too few robots are running to share ${pad}`,
};

/** `waited 35 min because p2 is on hold`. `lengthMs` is null while the wait lasts. */
export function waitedText(
  pad: string,
  reason: string,
  lengthMs: number | null,
  isPartial = false,
): string {
  const cause = Object.hasOwn(WAIT_CAUSES, reason)
    ? WAIT_CAUSES[reason as WaitReason]!(pad)
    : `for ${pad}: ${waitText({ pad, reason, position: 1 }).label}`;
  return `${lengthMs === null ? 'waiting' : `waited ${lengthText(lengthMs, isPartial)}`} ${cause}`;
}

export interface CommandSummary {
  readonly verb: string;
  /** The zone of `travel`, or the change of `member`. */
  readonly argument?: string | null | undefined;
  readonly by: string | null;
  readonly reason: string | null;
}

const COMMANDS: Readonly<Record<OrderName | 'looked', string>> = {
  charge: 'told to charge',
  release: 'released',
  hold: 'put on hold',
  resume: 'resumed',
  drain: 'set to drain',
  lead: 'told to become the leader',
  stop: 'shut down',
  member: 'membership change requested',
  travel: 'sent to another zone',
  cancel: 'charge request canceled',
  park: 'parked',
  unpark: 'unparked',
  disable: 'disabled',
  enable: 'returned to service',
  quiesce: 'put on hold for a shutdown',
  relearn: 'told to relearn its battery',
  looked: 'acknowledged as offline',
};

/** `put on hold by alice: open day`. `failure` is a predicate, such as `got no reply`. */
export function commandText(
  { verb, argument, by, reason }: CommandSummary,
  failure: string | null,
): string {
  const about = argument ? ` (${argument})` : '';
  if (failure === null) {
    const done = Object.hasOwn(COMMANDS, verb) ? COMMANDS[verb as OrderName] : verb;
    return `${done}${about}${by ? ` by ${by}` : ''}${reason ? `: ${reason}` : ''}`;
  }
  const name = verb === 'looked' ? 'acknowledge' : verb;
  const sender = `${by ? ` from ${by}` : ''}${reason ? ` (${reason})` : ''}`;
  return `the command "${name}"${about}${sender} ${failure}`;
}
