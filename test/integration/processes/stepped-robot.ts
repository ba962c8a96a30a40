/**
 * A robot for tests in real time. Its battery has no rate: docking makes it full, and leaving makes
 * it low, each after a delay. A stall can postpone such a step, but never leads to another level.
 */

import { join } from 'node:path';

export interface Steps {
  /** The level at the start. */
  readonly battery: number;
  /** The level from `workMs` after the start or a departure. */
  readonly low: number;
  readonly workMs: number;
  /** The levels on the pad, each `chargeMs` after the previous one. */
  readonly charged: readonly number[];
  readonly chargeMs: number;
  /** It leaves immediately, so this is the time for a busy machine to pass the command and the reply. */
  readonly leaveMs: number;
  /** While this file exists, a charge makes no progress. */
  readonly holdFile?: string;
  /** A file that exists while the robot is docked. Without it, every start is away from the pad. */
  readonly dockedFile?: string;
}

export const USUAL_STEPS: Steps = {
  battery: 90,
  low: 30,
  workMs: 900,
  charged: [90],
  chargeMs: 300,
  leaveMs: 1500,
};

/** The value of `charging` for these robots. By default, Roost doubts each step for three seconds. */
export const STEPPED_CHARGING = '{ settleMs: 0 }';

/** More than twice `leaveMs`. */
export const LEASE_MS = 4000;

/** The value of `timing`. A program's default docked lease is three minutes. */
export const STEPPED_TIMING = `{ profile: lan, leaseMs: ${LEASE_MS}, dockedLeaseMs: ${LEASE_MS} }`;

export const STEPPED_PROGRAM = join(import.meta.dirname, 'own/stepped_robot.py');

/** The value of a robot's `board`. */
export function steppedBoard(steps: Partial<Steps> = {}, path = STEPPED_PROGRAM): string {
  const { leaveMs, ...options } = { ...USUAL_STEPS, ...steps };
  return JSON.stringify({ program: ['python3', '-S', path, JSON.stringify(options)], leaveMs });
}
