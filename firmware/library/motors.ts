/** The functions that a program gives to `runRobot`. */

import type { Status } from '../../hardware/program/report-keys.ts';

export interface Motion {
  /** Once this is aborted, the function must return or throw. Roost has already called `stop`. */
  readonly signal: AbortSignal;
}

/** `held` and `ready` follow the latest `work` command while the function runs. */
export interface Work extends Motion {
  readonly held: boolean;
  readonly ready: number | null;
}

export interface WayMotion extends Motion {
  /** No robot waits ahead of this one. A function that reads this runs again when it changes. */
  readonly isNext: boolean;
}

/** A robot's hardware. Each function may be asynchronous, and none may block the event loop. */
export interface Motors {
  /** Returns when the robot is docked. Like the other moves, it fails by throwing or with false. */
  driveTo(pad: string, motion: Motion): unknown;
  /** Returns when the robot is clear of the pad, from wherever it was. */
  backOff(motion: Motion): unknown;
  /** Switches the motors off. Roost calls it after every move. */
  stop(): unknown;
  /** The level in percent, or null if it is unknown. */
  battery(): number | null | Promise<number | null>;
  /** Runs between charges, and is called again if it returns. */
  work?(work: Work): unknown;
  /** Returns when the robot is at a resting place, outside every lane. */
  makeWay?(pad: string, motion: WayMotion): unknown;
  /** Whether the robot is on the contacts. */
  isDocked?(): boolean | Promise<boolean>;
  /** Whether the robot is on a pad or in its lane, or null if it cannot know. */
  isInLane?(): boolean | null | Promise<boolean | null>;
  /** Marks simulated motors, so that nothing learned from them is kept. */
  readonly SIMULATED?: boolean;
}

/** Motors with the further sensors that Roost polls. */
export interface ProgramMotors extends Motors {
  /** Whether the battery is charging, or the current, which is positive while it charges. */
  charging?(): boolean | number | null | Promise<boolean | number | null>;
  /** The ID of the pad under the robot. */
  dockedAt?(): string | null | Promise<string | null>;
  status?(): Status | Promise<Status>;
}
