/**
 * Charges, waits and commands in an owner's words, shared by the members' logs and the monitor's
 * logbook. Each text omits its subject, which is the robot or pad.
 */
import type { OrderName, WaitReason } from '../roles/index.ts';
import { formatDuration } from './format.ts';
import { exitText, waitText } from './reason-text.ts';

/** A shorter wait is part of any request, and is not reported. */
export const NOTABLE_WAIT_MS = 5000;

/** The sender of a VDA 5050 action, and the `transaction` of the reply that reports it. */
export const FLEET_MANAGER = 'VDA 5050';

export interface ChargeSummary {
  readonly pad: string;
  /** Battery levels in percent, or null if unknown. */
  readonly before: number | null;
  readonly after: number | null;
  readonly lengthMs: number;
  /** The reason of the `exit` event, `offline` or `restarted`. Null if it is unknown. */
  readonly reason: string | null;
  /** The robot stayed docked after it was full, so `lengthMs` is not its charging time. */
  readonly isStandby?: boolean;
}

/** `charged from 41 to 90 % in 22 min on p1` */
export function chargeText(charge: ChargeSummary): string {
  const { reason } = charge;
  const stay = stayText(charge);
  return reason === null || reason === 'done'
    ? stay
    : `${stay}; the turn ended because ${endText(reason)}`;
}

function stayText({ pad, before, after, lengthMs, isStandby }: ChargeSummary): string {
  const length = formatDuration(lengthMs);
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
  'pad-starting': (pad) => `for ${pad} to start`,
  'occupant-silent': (pad) => `because the robot on ${pad} is not responding`,
  'pad-blocked': (pad) => `because ${pad} is blocked`,
  'pad-fault': (pad) => `because ${pad} has a fault`,
  'pad-out-of-service': (pad) => `because ${pad} is on hold`,
  'pad-unreachable': (pad) => `because ${pad} is unreachable`,
  'no-majority': (pad) => `because too few robots are running to share ${pad}`,
};

/** `waited 35 min because p2 is on hold`. `lengthMs` is null while the wait lasts. */
export function waitedText(pad: string, reason: string, lengthMs: number | null): string {
  const cause = Object.hasOwn(WAIT_CAUSES, reason)
    ? WAIT_CAUSES[reason as WaitReason]!(pad)
    : `for ${pad}: ${waitText({ pad, reason, position: 1 }).label}`;
  return `${lengthMs === null ? 'waiting' : `waited ${formatDuration(lengthMs)}`} ${cause}`;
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
  quiesce: 'put on hold for a shutdown',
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
