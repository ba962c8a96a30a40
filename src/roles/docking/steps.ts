/**
 * What the docking rules and a library tell each other. A library only runs
 * the program's functions, stops the motors, and reports results and sensors.
 */

import type { DockState } from '../body.ts';

/** A shorter change of the contacts, or failure to read a sensor, is a glitch. */
export const GLITCH_MS = 2000;

/** Comes with each command. `approach` and `leave` call their function once for each step. */
export interface Step {
  readonly id: number;
  /** The library keeps these two for its next run. */
  readonly place: DockState;
  readonly setbacks: number;
  /** A restart would end the pause that keeps the robot from walking backward. */
  readonly isPaused: boolean;
  /** Whether to call the lane sensor once, repeatedly, or not at all. */
  readonly lane: 'check' | 'watch' | null;
  /** Whether the lane sensor has just been right on a pad. */
  readonly verdict: boolean | null;
}

export interface MoveResult {
  /** Null after a success. */
  readonly failure: string | null;
  readonly tookMs: number;
}

/** The latest exception in one of the program's functions. */
export interface ProgramException {
  /** Since the program started. */
  readonly count: number;
  readonly text: string;
  /** A `TypeError` or the like, which no program throws to report a failed move. */
  readonly isDefect: boolean;
}

export interface StepReport {
  /** The last step whose move has ended, and after which the motors were stopped and the sensors read. */
  readonly step: number;
  /** Null if that step had no move, or a fault has cut it short. */
  readonly result: MoveResult | null;
  /** The program's names for its functions. `docked` is null if it has none. */
  readonly names: {
    readonly dock: string;
    readonly undock: string;
    readonly docked: string | null;
  };
  /** Null while they cannot be read. */
  readonly contacts: boolean | null;
  /** The function counts from the start, as if the program had reported `roostDockSensor`. */
  readonly trustsContacts: boolean;
  /** Null without a usable lane sensor. A `proven` one has been right on a pad. */
  readonly lane: 'untried' | 'proven' | null;
  /** The answer during that step. It is false only for a robot at rest. */
  readonly inLane: boolean | null;
  readonly setbacks: number;
  /** Only `roost test` and `roost bench --check` read this. */
  readonly exception?: ProgramException | undefined;
}
