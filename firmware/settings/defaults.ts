/** The defaults of the swarm file, and values derived from its settings. */

import { allRobots, dockedLeaseOf, renewAfterMs, type Timing } from '../../src/protocol/index.ts';
import {
  type Sharers,
  type TimingProfile,
  timingOf,
  withDockedLease,
} from '../../src/radio/timing.ts';
import { type ChargingSettings, SETTLE_MS } from '../../src/roles/charging/index.ts';
import { virtualUndockMs } from '../../src/roles/index.ts';
import type { ChargingConfig, SwarmConfig } from './swarm-config.ts';

export const DEFAULT_PROFILE: TimingProfile = 'lan';
export const DEFAULT_STATE = './state';
export const DEFAULT_GUARD = 'controller';
/** The time to leave a pad that is assumed for a robot with the user's own program. */
export const DEFAULT_LEAVE_MS = 10_000;
export const DEFAULT_MAX_OVERTAKES = 4;
/** The highest `speed` of a virtual body. */
export const MAX_BODY_SPEED = 100_000;
const DEFAULT_CHARGING: ChargingConfig = { requestBelow: 35, chargeTo: 90, criticalBelow: 10 };

/** A mapping with some keys missing, or present without a value. */
type Some<T> = { readonly [Key in keyof T]?: T[Key] | undefined };

export function chargingOf(given: Some<ChargingConfig> | undefined): ChargingConfig {
  return { ...DEFAULT_CHARGING, ...withoutUndefined(given ?? {}) };
}

/**
 * The charging settings of one robot: the swarm's, with its own levels and pads. The readings of a
 * fast virtual body also settle faster.
 */
export function robotCharging(config: SwarmConfig, id: string): ChargingSettings {
  const { charging, boards, roster } = config;
  const { schedule: _schedule, timeZone: _timeZone, robots, ...shared } = charging;
  const { id: _id, pads, ...own } = robots?.find((robot) => robot.id === id) ?? { id };
  const board = boards.get(id);
  const battery = config.statedBatteries?.find(([robot]) => robot === id)?.[1];
  return {
    ...(board?.kind === 'virtual' && { settleMs: SETTLE_MS / board.speed }),
    ...shared,
    ...withoutUndefined(own),
    ...(battery && { battery }),
    ...(pads && {
      pads: roster.pads.flatMap((pad, index) => (pads.includes(pad.id) ? [index] : [])),
    }),
  };
}

/**
 * A profile's timing with the given overrides. `profile` must be a known name. `leaveMs` is how
 * long the slowest robot takes to clear a pad.
 */
export function timingWith(
  given: Some<Timing> & { readonly profile?: string | undefined },
  sharers: Sharers,
  leaveMs = 0,
): { timing: Timing; profile: TimingProfile } {
  const { profile: name, ...numbers } = given;
  const profile = (name ?? DEFAULT_PROFILE) as TimingProfile;
  // Stated durations could contradict those that the duty cycle has slowed down.
  const isStated = Object.keys(withoutUndefined(numbers)).some((key) => key !== 'drift');
  const usual = timingOf(profile, isStated ? { ...sharers, dutyShare: undefined } : sharers);
  const leaseMs = isTooShort(usual.leaseMs, leaveMs) ? LEAVES_IN_LEASE * leaveMs : usual.leaseMs;
  return { profile, timing: { ...usual, leaseMs, ...withoutUndefined(numbers) } };
}

/** The speed that scales the default docked lease: 1 unless all robots are virtual, else the slowest one's. */
export function slowestSpeed({ roster, boards }: Pick<SwarmConfig, 'roster' | 'boards'>): number {
  const robots = allRobots(roster).flatMap(({ id }) => boards.get(id) ?? []);
  const speeds = robots.flatMap((board) => (board.kind === 'virtual' ? [board.speed] : []));
  return speeds.length === robots.length ? Math.min(...speeds) : 1;
}

/**
 * The `timing` of a swarm file in which a program drives one robot among fast virtual ones. The
 * program counts as a real robot, so the file has to state the scaled docked lease.
 */
export function scaledTimingText(
  profile: TimingProfile,
  sharers: Sharers,
  { speed, programLeaveMs }: { readonly speed: number; readonly programLeaveMs: number },
): string {
  const leaveMs = Math.max(programLeaveMs, virtualUndockMs(speed));
  const { dockedLeaseMs } = withDockedLease(
    timingWith({ profile }, sharers, leaveMs).timing,
    speed,
  );
  return `{ profile: ${profile}, dockedLeaseMs: ${Math.ceil(dockedLeaseMs)} }`;
}

/**
 * One third of a lease passes before renewal, one third is for retries, and one third is for
 * leaving.
 */
const LEAVES_IN_LEASE = 3;

/**
 * Whether a robot that takes `leaveMs` to clear a pad would have to start leaving before its lease
 * could be renewed.
 */
export function isTooShort(leaseMs: number, leaveMs: number): boolean {
  return leaseMs <= 2 * leaveMs;
}

/** The longest gap between two frames of a healthy swarm: idle heartbeats, or renewals without a leader. */
export function longestSilenceMs(timing: Timing): number {
  return Math.max(timing.beatMs * timing.idleFactor, renewAfterMs(dockedLeaseOf(timing), timing));
}

function withoutUndefined<T extends object>(
  given: T,
): Partial<{ [K in keyof T]: NonNullable<T[K]> }> {
  const pairs = Object.entries(given).filter(([, value]) => value !== undefined);
  return Object.fromEntries(pairs) as Partial<{ [K in keyof T]: NonNullable<T[K]> }>;
}
