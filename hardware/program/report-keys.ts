/** The keys of a program's reports. Their types, their validation and `status` follow from these tables. */

import { GAUGE_KINDS, WAY_STATES } from '../../src/roles/index.ts';
import * as rule from './report-rules.ts';

export type { Spot } from './report-rules.ts';

/**
 * An invalid value of a `strict` key is a problem. A program may use any other key for something
 * else, so its invalid value counts as null, with a warning. A program's `status` function may
 * return the keys marked `status`, while the libraries report the others themselves.
 */
type Trait = 'strict' | 'status';

export interface Key<Value = unknown, Traits extends Trait = Trait> {
  readonly read: rule.Rule<Value>;
  readonly traits: readonly Traits[];
}

function key<Value, Traits extends Trait = never>(
  read: rule.Rule<Value>,
  ...traits: Traits[]
): Key<Value | null, Traits> {
  return { read: rule.orNull(read), traits };
}

const COMMON = {
  /** Why the robot cannot drive, or why no robot may charge at the pad. */
  fault: key(rule.problem('a fault'), 'strict', 'status'),
  /** A problem that needs an operator. */
  alarm: key(rule.problem('an alarm'), 'strict', 'status'),
  /** Asks the member to leave the swarm. A robot leaves its pad first. */
  roostClose: key(rule.flag),
};

export const ROBOT_KEYS = {
  place: { read: rule.place, traits: ['strict'] } as const,
  /** The id of the pad under the robot. Cleared once the robot is away. */
  pad: key(rule.pad),
  /** In percent; null if not measured. */
  battery: key(rule.battery, 'strict'),
  charging: key(rule.flag, 'strict'),
  /** The battery temporarily accepts no charge, for example while cooling down. */
  paused: key(rule.flag, 'status'),
  /** The maximum time from `leave` until clear of the pad. */
  leaveMs: key(rule.leaveMs, 'strict'),
  /** The travel time to each pad, by pad id. */
  reachMs: key(rule.reachMs, 'strict', 'status'),
  /** The robot's coordinates, used only for the monitor's map. */
  at: key(rule.at, 'strict', 'status'),
  /**
   * An `idle` robot tops up on a free pad and stays there. A `busy` robot finishes its job first,
   * unless its battery would become critical. With null, the charging levels alone decide.
   */
  activity: key(rule.activity, 'status'),
  /** The charge in percent that the next job needs. A `work` command with `ready` confirms it. */
  need: key(rule.need, 'status'),
  /** Whether a charging cable is plugged in. With null, Roost infers that from `charging`. */
  roostCable: key(rule.flag, 'status'),
  /** `place` comes from a contact switch or a pose, so a current while `away` is not from a pad. */
  roostDockSensor: key(rule.flag, 'status'),
  /** Whether a sensor shows the robot on a pad or in its lane. With null, it cannot tell. */
  roostInLane: key(rule.flag),
  /** The program's work is running. Only `roost bench --check` reads this. */
  roostWorking: key(rule.flag),
  /** The readings come from simulated motors, so what Roost learns from them is temporary. */
  roostSimulated: key(rule.flag),
  /** Whether `battery` is computed from a voltage, or comes from a fuel gauge. */
  roostGauge: key(rule.oneOf(GAUGE_KINDS), 'status'),
  /** The voltage from which `battery` is computed. Only `roost bench` reads this. */
  roostVolts: key(rule.volts),
  /** Whether the robot has moved aside to rest. Only a program that reports this gets `makeWay`. */
  roostWay: key(rule.oneOf(WAY_STATES)),
  /** After a restart, the program could not drive off a pad, so no charge outlasts an update. */
  roostMustUndock: key(rule.flag),
  ...COMMON,
};

/** Only a library writes `roostMoves`, so it is not among the keys that a program can pass to one. */
export const PROGRAM_KEYS = { ...ROBOT_KEYS, roostMoves: key(rule.stepReport, 'strict') };

export const PAD_KEYS = {
  /** Whether the pad is occupied; null without a sensor. */
  contact: key(rule.flag, 'strict'),
  ...COMMON,
};

type FieldsOf<Keys> = {
  readonly [Name in keyof Keys]?: Keys[Name] extends Key<infer Value> ? Value : never;
};

/** A full or partial report from a robot. Omitted fields keep their values. */
export interface RobotFields extends FieldsOf<typeof ROBOT_KEYS> {}
export interface ProgramFields extends FieldsOf<typeof PROGRAM_KEYS> {}
/** A full or partial report from a pad. */
export interface PadFields extends FieldsOf<typeof PAD_KEYS> {}

type TraitsOf<Name extends keyof RobotFields> = (typeof ROBOT_KEYS)[Name]['traits'][number];

/** The report keys that `status` may return. An omitted key counts as null. */
export type Status = {
  [Name in keyof RobotFields as 'status' extends TraitsOf<Name> ? Name : never]: RobotFields[Name];
};

/** A test compares these with the keys of the Python module. */
export const STATUS_KEYS: readonly string[] = Object.entries<Key>(ROBOT_KEYS)
  .filter(([, { traits }]) => traits.includes('status'))
  .map(([name]) => name);
