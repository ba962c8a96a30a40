/**
 * The messages between Roost and a user's program: one JSON object per line, in both directions
 * (docs/reference/program.md).
 */

import type { BodyCommand, Step, WayPermit } from '../../src/roles/index.ts';

export type { PadFields, ProgramFields, RobotFields, Spot } from './report-keys.ts';

/** Why a member has left the swarm. `twin` means that another process has the same identity. */
export type EndReason = 'closed' | 'shut-down' | 'twin';

/** The last command of a member may give the reason. The end of the input alone means `closed`. */
export interface LastOrder {
  readonly ended?: EndReason;
}

/** A command to a robot. */
export type RobotOrder =
  /**
   * `ready` repeats the reported `need` once the robot has that charge: its job may start. `held`
   * means that an operator has put the robot on hold, so it requests no pad.
   */
  | ({ readonly do: 'work'; readonly ready?: number; readonly held?: true } & WayPermit<string>)
  /** The robot will be called to `pad` after `ahead` other robots. */
  | ({ readonly do: 'wait'; readonly pad: string; readonly ahead: number } & WayPermit<string>)
  | { readonly do: 'approach'; readonly pad: string }
  /** `undock`: the robot may be on a pad, although the program reports `away`. */
  | { readonly do: 'leave'; readonly undock?: true }
  /**
   * `resume`: an operator has checked the robot, so the program may clear a latched fault. `moved`:
   * the robot is clear of the pads, whatever the program remembers.
   */
  | ({ readonly do: 'stop'; readonly resume?: true; readonly moved?: true } & WayPermit<string> &
      LastOrder)
  /** Requests a full report. */
  | { readonly do: 'report' };

/** A command to a library that runs a program's functions (function-program.ts). */
export type LibraryOrder = RobotOrder & { readonly roostStep?: Step };

/** Replaces the indexes of pads with their ids. */
export function orderOf(command: BodyCommand, pads: readonly string[]): RobotOrder {
  return {
    ...command,
    ...('pad' in command && { pad: pads[command.pad] }),
    ...('makeWay' in command && { makeWay: pads[command.makeWay] }),
  } as RobotOrder;
}

/** The inverse of `orderOf`. */
export function commandOf(
  order: Exclude<RobotOrder, { do: 'report' }>,
  pads: readonly string[],
): BodyCommand {
  return {
    ...order,
    ...('pad' in order && { pad: pads.indexOf(order.pad) }),
    ...('makeWay' in order && { makeWay: pads.indexOf(order.makeWay) }),
  } as BodyCommand;
}

/** A command to a pad. */
export type PadOrder =
  | { readonly do: 'power'; readonly on: true; readonly forMs: number }
  | ({ readonly do: 'power'; readonly on: false } & LastOrder)
  | { readonly do: 'report' };

/** A user-facing description of an invalid line, and how to fix it. */
export interface ReportIssue {
  readonly what: string;
  readonly fix: string;
}

/** A field whose value is invalid or stale. */
export interface BadField extends ReportIssue {
  readonly key: string;
  /** A sensor can produce this value, so it is not a programming error. */
  readonly isMeasured: boolean;
}

export interface Report<Values> {
  readonly values: Values;
  readonly bad: readonly BadField[];
  readonly unknown: readonly string[];
  /** Invalid values of keys that older programs may use for their own purposes. They count as null. */
  readonly ignored: readonly (ReportIssue & { readonly key: string })[];
  /**
   * An object such as `{"ok":true}`, which has unknown keys and none of the robot's or pad's state.
   * It proves that the program runs, but unlike `{}` it does not confirm the previous report.
   */
  readonly isAcknowledgement: boolean;
  readonly issue?: undefined;
}

/** A parsed line: a report, or the reason why the line is not one. */
export type Reading<Values> = Report<Values> | { readonly issue: ReportIssue };
