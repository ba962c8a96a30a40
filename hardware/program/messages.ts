/**
 * The messages between Roost and a user's program: one JSON object per line, in both directions
 * (docs/reference/program.md).
 */

import { plainLine } from '../../src/common/plain-text.ts';
import type {
  BodyCommand,
  DockState,
  GaugeKindName,
  WayPermit,
  WayState,
} from '../../src/roles/index.ts';
import { hideCredentials } from '../../src/runtime/credentials.ts';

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

/** A full or partial report from a robot. Omitted fields keep their values. */
export interface RobotFields {
  readonly place?: DockState;
  /** The id of the pad under the robot. Cleared once the robot is away. */
  readonly pad?: string | null;
  /** In percent; null if not measured. */
  readonly battery?: number | null;
  readonly charging?: boolean | null;
  /** The battery temporarily accepts no charge, for example while cooling down. */
  readonly paused?: boolean | null;
  /** Why the robot cannot drive. */
  readonly fault?: string | null;
  /** A problem that needs an operator. */
  readonly alarm?: string | null;
  /** The maximum time from `leave` until clear of the pad. */
  readonly leaveMs?: number | null;
  /** The travel time to each pad, by pad id. */
  readonly reachMs?: Readonly<Record<string, number>> | null;
  /** The robot's coordinates, used only for the monitor's map. */
  readonly at?: Spot | null;
  /**
   * An `idle` robot tops up on a free pad and stays there. A `busy` robot finishes its job first,
   * unless its battery would become critical. With null, the charging levels alone decide.
   */
  readonly activity?: 'idle' | 'busy' | null;
  /** The charge in percent that the next job needs. A `work` command with `ready` confirms it. */
  readonly need?: number | null;
  /** Whether a charging cable is plugged in. With null, Roost infers that from `charging`. */
  readonly roostCable?: boolean | null;
  /** `place` comes from a contact switch or a pose, so a current while `away` is not from a pad. */
  readonly roostDockSensor?: boolean | null;
  /** Whether a sensor shows the robot on a pad or in its lane. With null, it cannot tell. */
  readonly roostInLane?: boolean | null;
  /** The program's work is running. Only `roost bench --check` reads this. */
  readonly roostWorking?: boolean | null;
  /** The readings come from simulated motors, so what Roost learns from them is temporary. */
  readonly roostSimulated?: boolean | null;
  /** Whether `battery` is computed from a voltage, or comes from a fuel gauge. */
  readonly roostGauge?: GaugeKindName | null;
  /** The voltage from which `battery` is computed. Only `roost bench` reads this. */
  readonly roostVolts?: number | null;
  /** Whether the robot has moved aside to rest. Only a program that reports this gets `makeWay`. */
  readonly roostWay?: WayState | null;
  /** After a restart, the program could not drive off a pad, so no charge outlasts an update. */
  readonly roostMustUndock?: boolean | null;
  /** Asks the member to leave the pad and the swarm. */
  readonly roostClose?: boolean | null;
}

/** Meters to the right and up, on the map of the pads. */
export type Spot = readonly [x: number, y: number];

/** A full or partial report from a pad. */
export interface PadFields {
  /** Whether the pad is occupied; null without a sensor. */
  readonly contact?: boolean | null;
  readonly fault?: string | null;
  readonly alarm?: string | null;
  /** Asks the member to leave the swarm. */
  readonly roostClose?: boolean | null;
}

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

/** The monitor keeps this much of an alarm or a fault. */
const MAX_TEXT_CHARACTERS = 300;

/** The member hides credentials when it takes a report, but would not recognize half of one. */
export function truncateText(given: string): string {
  const text = given.length > MAX_TEXT_CHARACTERS ? hideCredentials(given) : given;
  if (text.length <= MAX_TEXT_CHARACTERS) return text;
  return `${text.slice(0, MAX_TEXT_CHARACTERS - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}

const MAX_LOG_CHARACTERS = 100;

/** Escapes and truncates untrusted text for the log, without its credentials. */
export function forLog(text: string): string {
  const clean = plainLine(hideCredentials(text));
  return clean.length > MAX_LOG_CHARACTERS ? `${clean.slice(0, MAX_LOG_CHARACTERS)}...` : clean;
}
