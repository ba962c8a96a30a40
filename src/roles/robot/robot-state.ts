/** The states of a robot, and the legal transitions between them. */
import type { KeptCharge, LeaveReason, PadIndex, PadUse, Urgency } from '../../protocol/index.ts';
import type { Awaited } from '../decisions/pad.ts';

/** The robot is not involved with any pad. A `parked` one has been told to stop. */
export interface Free {
  readonly name: 'working' | 'parked';
}

/** The robot has requested a pad. It is `waiting` once other members have heard the request. */
export interface Queued extends Awaited {
  readonly name: 'requesting' | 'waiting';
  readonly urgency: Urgency;
}

export interface Turn {
  readonly pad: PadIndex;
  /** A lease that is `ending` is no longer renewed. On a reserved pad, a charge outlasts it. */
  readonly lease: 'live' | 'ending' | 'over';
  /** How often the body has been sent to the pad. */
  readonly approaches: number;
  /** The body has been on the pad during this turn. */
  readonly hasDocked?: boolean;
  /** The body was on the pad without a turn, where a person may have put it. */
  readonly isPlaced?: boolean;
}

export type AtPad =
  | { readonly name: 'approaching'; readonly turn: Turn }
  /** `use` is what the robot has announced to the others. */
  | { readonly name: 'charging'; readonly turn: Turn; readonly use: PadUse };

/** The robot keeps its turn, if it has one, until the body is clear of the pad. */
export interface Departing {
  readonly name: 'leaving' | 'fault';
  readonly turn: Turn | null;
  readonly reason: LeaveReason;
  /** The state that a fault has interrupted. */
  readonly resumes?: Staying | undefined;
  /** The body has been put on a pad during the fault. */
  readonly isHelped?: boolean | undefined;
}

/** The body has been told to leave, but stays at the pad until it can travel again. */
export interface Stranded extends Pick<Departing, 'turn' | 'reason'> {
  readonly name: 'stranded';
}

/** The body moves or is docked without a turn. It is told to leave unless it gets one in time. */
export interface Stray {
  readonly name: 'stray';
  /** Replaces `untilMs` while the pad could admit the robot after its old lease. */
  readonly afterOldLeaseMs?: number;
  readonly during: Free | Queued;
  readonly isDocked: boolean;
  /** The battery level when it was found. */
  readonly dockedPercent: number | null;
  readonly untilMs: number;
}

/** The body stays where it is: to continue a charge after a start, on hold, or while disabled. */
export interface Staying {
  readonly name: 'staying';
  /** Null once the charge cannot continue. */
  readonly charge: KeptCharge | null;
  /** Unless the lease of that charge is renewed, the robot leaves at this time. */
  readonly untilMs: number;
  readonly hasAsked: boolean;
}

export type RobotState = Free | Queued | AtPad | Departing | Stranded | Stray | Staying;
export type StateName = RobotState['name'];

export const TRANSITIONS: Readonly<Record<StateName, readonly StateName[]>> = {
  working: ['requesting', 'parked', 'stray', 'staying', 'leaving', 'fault'],
  parked: ['requesting', 'working', 'stray', 'staying', 'leaving', 'fault'],
  requesting: ['waiting', 'approaching', 'working', 'parked', 'stray', 'staying', 'fault'],
  waiting: ['approaching', 'working', 'parked', 'stray', 'staying', 'fault'],
  approaching: ['charging', 'leaving', 'stray', 'staying', 'fault'],
  charging: ['leaving', 'approaching', 'staying', 'fault'],
  leaving: ['working', 'parked', 'requesting', 'charging', 'stray', 'staying', 'stranded', 'fault'],
  stranded: ['leaving', 'approaching', 'staying', 'fault'],
  stray: [
    'charging',
    'staying',
    'leaving',
    'approaching',
    'working',
    'parked',
    'requesting',
    'waiting',
    'fault',
  ],
  staying: ['charging', 'leaving', 'parked', 'stray', 'fault'],
  fault: ['working', 'parked', 'leaving', 'charging', 'stray', 'staying'],
};

/** The state that gives the robot its public phase. */
export function shownOf(state: RobotState): Exclude<RobotState, Stray | Staying | Stranded> {
  if (state.name === 'staying' || state.name === 'stranded') return { name: 'parked' };
  return state.name === 'stray' ? state.during : state;
}

export function isFree(state: RobotState): state is Free {
  return state.name === 'working' || state.name === 'parked';
}

export function isQueued(state: RobotState): state is Queued {
  return state.name === 'requesting' || state.name === 'waiting';
}

export function isAtPad(state: RobotState): state is AtPad {
  return state.name === 'approaching' || state.name === 'charging';
}

/** The turn for which the protocol allows the robot on a pad, if any. */
export function leasedTurnOf(state: RobotState): Turn | null {
  return 'turn' in state && state.turn?.lease !== 'over' ? state.turn : null;
}
