/** What a robot is told about requests to charge, and what it reports (docs/run/software.md). */
import type { RequestResult } from '../../protocol/index.ts';

/** The arguments of the command `charge`. A duration needs no agreement between clocks. */
export interface ChargeOrder {
  readonly transaction: string | null;
  readonly to: number | null;
  readonly inMs: number | null;
}

export const MAX_DEADLINE_MS = 7 * 24 * 3_600_000;

/** The wall clock, and what the schedule has next. All times are on that clock. */
export interface Calendar {
  readonly wallMs: number;
  readonly deadline?:
    | { readonly name: string; readonly untilMs: number; readonly to: number }
    | undefined;
  readonly parkedUntilMs?: number | undefined;
}

/** These keep a robot from both working and charging. */
export const OBSTACLES = [
  'disabled',
  'stopping',
  'starting',
  'fault',
  'cable',
  'battery-unknown',
  'stranded',
  'held',
] as const;
export type Obstacle = (typeof OBSTACLES)[number];

export const UNAVAILABLE_REASONS = [
  ...OBSTACLES,
  'parked',
  'needs-charge',
  'charging',
  'deadline',
  'busy',
] as const;

/** Why a request is missed. */
export const CAUSE_TEXTS = {
  time: 'there is too little time to charge',
  queue: 'other robots need the pads',
  'no-pad': 'no pad works',
  'battery-limit': 'its battery takes no more',
  interrupted: 'its turn has ended early',
  offline: 'it was not running',
  disabled: 'it is disabled',
  stopping: 'it is shutting down',
  starting: 'it is starting',
  fault: 'it has a fault',
  cable: 'it may be on a cable',
  'battery-unknown': 'its battery level is unknown',
  stranded: 'it cannot drive',
  held: 'it is on hold',
} as const;
export type MissCause = keyof typeof CAUSE_TEXTS;

export type Availability = {
  readonly available: boolean;
  readonly unavailableReason?: (typeof UNAVAILABLE_REASONS)[number];
  /** Estimates of when that will change. Each is absent if unknown. */
  readonly availableInSeconds?: number;
  readonly availableForSeconds?: number;
};

export type RequestStatus = {
  readonly transaction: string | null;
  readonly to: number | null;
  readonly status: 'open' | 'late' | RequestResult;
  readonly cause?: string;
  /** Until the deadline of an open request. */
  readonly secondsLeft?: number;
  /** The level at the result. */
  readonly battery?: number | null;
};
