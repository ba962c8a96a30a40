/** Resolves what each robot of a swarm is like: its charging settings, leave time and jobs. */
import type { PadIndex } from '../../src/protocol/index.ts';
import type { ChargingSettings, NumbersIn, ScheduleEntry } from '../../src/roles/charging/index.ts';
import { type Battery, taperFactor } from './battery-kinds.ts';
import type { Jobs } from './jobs.ts';

export const PROGRAM_SENSORS = ['contacts', 'pad', 'lane'] as const;

/** A program that knows its place only through its moves and these sensors. */
export interface ProgramKind {
  /** Python's `docked()`, `docked_at()` and `in_lane()`. */
  readonly sensors: readonly (typeof PROGRAM_SENSORS)[number][];
  /** The program keeps its remembered place despite `moved` or a lane sensor. */
  readonly ignoresMoved?: boolean | undefined;
}

/** The optional settings that a scenario and a swarm share. */
export interface FleetOptions {
  /** Levels by time of day. */
  readonly schedule?: readonly ScheduleEntry[] | undefined;
  /** The minute of the week at which the run starts. Default: 0, which is Monday 00:00. */
  readonly startMinute?: number | undefined;
  /** Body time to clear a pad and its corridors. Default: that of a virtual robot. */
  readonly leaveMs?: number | undefined;
  /** Default: robots work whenever they may, and report no activity. */
  readonly jobs?: Jobs | undefined;
  /** Default: a constant charge rate and an exact gauge. */
  readonly battery?: Battery | undefined;
  /** By pad: its current, as a fraction of the usual one. Default: 1. */
  readonly padRates?: readonly number[] | undefined;
  /** Pads with a controller have a contact sensor, and a relay. Default: true. */
  readonly padSensors?: boolean | undefined;
  readonly padRelays?: boolean | undefined;
  /** A `MinimalProgram` drives each robot. */
  readonly minimalPrograms?: boolean | undefined;
  /** Those programs save their place. */
  readonly remembersPlace?: boolean | undefined;
  /** A `TrackedProgram` drives each robot instead. */
  readonly program?: ProgramKind | undefined;
  /** The bodies report `way`, so that their roles tell them when to move aside. */
  readonly makesWay?: boolean | undefined;
  /** Body time until a person finds a robot with an empty battery. Default: `RESCUE_MS`. */
  readonly rescueMs?: number | undefined;
  /** The level of the battery that the person brings. Default: the robot's `chargeTo`. */
  readonly rescuePercent?: number | undefined;
  /** The longest body time until the operator follows an alarm. Default: one heartbeat. */
  readonly helpMs?: number | undefined;
  /** Robots that differ from the others. `r2` is the second robot, whatever the roster calls it. */
  readonly fleet?: Readonly<Record<string, RobotOverrides>> | undefined;
}

type RobotTraits = Pick<FleetOptions, 'leaveMs' | 'jobs' | 'battery' | 'program'>;

export interface RobotOverrides extends RobotTraits {
  /** These levels do not change the body, whose pace always refers to the swarm's levels. */
  readonly charging?:
    | (NumbersIn<'window' | 'robot'> & Pick<ChargingSettings, 'battery'>)
    | undefined;
  /** The pads that the robot fits. */
  readonly pads?: readonly PadIndex[] | undefined;
}

export interface RobotProfile extends RobotTraits {
  readonly charging: ChargingSettings;
}

/** The profile of the robot at `position`, counted from 0 in roster order. */
export function profileOf(
  options: FleetOptions & { readonly charging: ChargingSettings },
  position: number,
): RobotProfile {
  const own = options.fleet?.[`r${position + 1}`] ?? {};
  const levels = Object.entries(own.charging ?? {}).filter(([, level]) => level !== undefined);
  const emptyAt = own.charging?.emptyAt ?? options.charging.emptyAt;
  const isSimple = !emptyAt && !options.battery && !own.battery;
  return {
    battery: isSimple ? undefined : { emptyAt, ...options.battery, ...own.battery },
    charging: {
      ...options.charging,
      ...Object.fromEntries(levels),
      ...(own.pads && { pads: own.pads }),
    },
    leaveMs: own.leaveMs ?? options.leaveMs,
    jobs: own.jobs ?? options.jobs,
    program: own.program ?? options.program,
  };
}

/** Whether an owner's program drives any robot. */
export function hasPrograms({ minimalPrograms, program, fleet = {} }: FleetOptions): boolean {
  return !!minimalPrograms || !!program || Object.values(fleet).some((own) => own.program);
}

/** A taper, a disturbed charger and a gauge that hides the end prolong a charge by this factor. */
const REALISTIC_FACTOR = 4;

/** The longest charge of a realistic battery or on a slow pad; 0 if there is neither. */
export function slowestChargeMs(
  { battery, fleet, padRates }: FleetOptions,
  usualMs: number,
): number {
  const batteries = [battery, ...Object.values(fleet ?? {}).map((own) => own.battery)];
  const times = batteries.flatMap((one) =>
    one
      ? REALISTIC_FACTOR *
        (one.chargeMs ?? usualMs) *
        (one.recording || one.chargerVolts ? taperFactor(one, 0, 100) : 1)
      : [],
  );
  return Math.max(padRates ? usualMs : 0, ...times) / Math.min(1, ...(padRates ?? []));
}
