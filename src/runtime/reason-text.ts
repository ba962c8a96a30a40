/**
 * Human-readable reasons why a robot waits or has left, shared by the log, the terminal and the
 * page. A reason may come from a later release or a hostile sender, so an unknown one is passed
 * through.
 */
import { advise, type Fix, FLASH_ALL, fixText, roost, UP } from '../protocol/fix.ts';
import type { MemberEvent } from '../protocol/index.ts';
import type { Wait, WaitReason } from '../roles/index.ts';
import type { Unchecked } from './received.ts';

/** `waiting` as the state and event topics carry it. */
export interface WaitReport {
  /** The id of a pad or a corridor. */
  readonly pad: string;
  readonly reason: string;
  /** 1 is next. */
  readonly position: number;
  readonly secondsLeft?: number | null;
}

interface WaitText<Hint extends Fix = string> {
  /** Fits a table cell: `p1 unreachable`. */
  readonly label: string;
  /** Whole sentences: the cause, and the fix if there is one. Null for an ordinary queue. */
  readonly hint: Hint | null;
  /** The wait does not end until a person acts. */
  readonly needsAction: boolean;
}

const WAITS: Readonly<Record<WaitReason, (pad: string) => WaitText<Fix>>> = {
  queue: () => ({ label: 'in the queue', hint: null, needsAction: false }),
  joining: () => ({
    label: 'joining the swarm',
    hint: 'The robot is starting for the first time and is waiting for other members to respond.',
    needsAction: false,
  }),
  'not-a-member': () => ({
    label: 'not a member',
    hint: advise`Pads admit only members. List this robot in the swarm file, and run ${FLASH_ALL} or ${UP}.`,
    needsAction: true,
  }),
  'members-disagree': (pad) => ({
    label: 'members disagree',
    hint: advise`${pad} admits no robot while the robots disagree about who belongs to the swarm. Switch on all robots, and run ${FLASH_ALL} or ${UP}.`,
    needsAction: true,
  }),
  'pad-starting': (pad) => ({
    label: `${pad} starting`,
    hint: `After a start, ${pad} admits no robot until all earlier leases have expired.`,
    needsAction: false,
  }),
  'occupant-silent': (pad) => ({
    label: `robot on ${pad} not responding`,
    hint: advise`The robot on ${pad} no longer renews its lease. Switch it on, or move it out of the way and run ${roost('release', pad)} with --moved and its ID.`,
    needsAction: false,
  }),
  'pad-blocked': (pad) => ({
    label: `${pad} blocked`,
    hint: advise`Something may be on ${pad} without a lease. Remove it, unless it is a robot with an empty battery that is being woken. For a robot, then run ${roost('release', pad)} with --moved and its ID.`,
    needsAction: true,
  }),
  'pad-fault': (pad) => ({
    label: `${pad} has a fault`,
    hint: `The log of ${pad} names the fault and how to fix it.`,
    needsAction: true,
  }),
  'pad-out-of-service': (pad) => ({
    label: `${pad} out of service`,
    hint: advise`${pad} is on hold or draining. Run ${roost('resume', pad)} to put it back into service.`,
    needsAction: true,
  }),
  'pad-unreachable': (pad) => ({
    label: `${pad} unreachable`,
    hint: `Check that the controller of ${pad} is running, is in range, and has the same swarm file and key.`,
    needsAction: true,
  }),
  'no-majority': (pad) => ({
    label: 'no majority',
    hint: `${pad} has no controller, so a majority of the robots must grant each turn, and too few are responding. Switch on more than half of the robots.`,
    needsAction: true,
  }),
};

export function waitText({ pad, reason, secondsLeft }: WaitReport): WaitText {
  if (!Object.hasOwn(WAITS, reason)) return { label: reason, hint: null, needsAction: false };
  const record = WAITS[reason as WaitReason](pad);
  const text = { ...record, hint: record.hint && fixText(record.hint) };
  return secondsLeft ? { ...text, label: `${text.label}, ${secondsLeft} s left` } : text;
}

/** The hint of `waitText`, with its commands as data. */
export function waitFix({ pad, reason }: WaitReport): Fix | null {
  return Object.hasOwn(WAITS, reason) ? WAITS[reason as WaitReason](pad).hint : null;
}

/** `waiting for p1 (position 1): p1 unreachable. Check that ...` */
export function waitSentence(wait: WaitReport): string {
  const { label, hint } = waitText(wait);
  const start = `waiting for ${wait.pad} (position ${wait.position}): ${label}`;
  return hint === null ? start : `${start}. ${hint}`;
}

/** `waiting` of a state, or a `waiting` event. Null for anything else. */
export function readWait(value: unknown): WaitReport | null {
  const { pad, reason, position, secondsLeft }: Unchecked<Wait> = value ?? {};
  if (typeof pad !== 'string' || typeof reason !== 'string' || typeof position !== 'number')
    return null;
  return { pad, reason, position, ...(typeof secondsLeft === 'number' && { secondsLeft }) };
}

type ExitReason = Extract<MemberEvent, { event: 'exit' }>['reason'];

const EXITS: Readonly<Record<ExitReason, string>> = {
  done: 'it finished charging',
  released: 'an operator sent it away',
  'not-renewed': 'its lease was not renewed in time',
  'no-charge': 'its battery gained no charge',
  paused: 'its charging was paused',
  slipped: 'charging stopped and it had to dock again',
  'missed-dock': 'it missed the contacts',
  'timed-out': 'it did not arrive in time',
  'pad-occupied': 'another robot docked out of turn',
  fault: 'it had a fault',
  'gauge-lost': 'its battery level was unknown',
  shutdown: 'it is shutting down',
  'lease-over': 'its lease expired',
  restart: 'it stays docked until Roost starts again',
  stopped: 'it was stopped before it could leave',
};

/** The `reason` of an `exit` event, as a clause about the robot. */
export function exitText(reason: string): string {
  return Object.hasOwn(EXITS, reason) ? EXITS[reason as ExitReason] : reason;
}
