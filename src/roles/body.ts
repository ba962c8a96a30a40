/**
 * The interface between a role and its body (the hardware driver): reports in, commands out.
 *
 * Each report is a complete state, so duplicates are harmless. A robot's body must report every
 * change of `place` or `fault`.
 */
import type { Alarm, AlarmCode, PadIndex } from '../protocol/index.ts';
import type { GaugeKindName } from './charging/levels.ts';

/** The time for a program's first report. Cameras and machine learning take long to load. */
export const START_WITHIN_MS = 60_000;

/** The position of a robot relative to a pad. */
export type DockState = 'away' | 'approaching' | 'docked' | 'leaving';

/**
 * Whether a body has moved aside to rest. It is `unmade` again once the body works or drives to a
 * pad. It stays `failed` while the body retries by itself, and the role raises the alarm.
 */
export const WAY_STATES = ['unmade', 'made', 'failed'] as const;
export type WayState = (typeof WAY_STATES)[number];

/**
 * Only a body that reports `way` gets these keys. When they change, the role sends its last command
 * again. Without `makeWay`, as in a fault, on a cable or on hold, any move aside ends immediately.
 */
export interface WayPermit<Pad = PadIndex> {
  /** Clear the lanes before resting, especially this pad's. With `work`, only if no work follows. */
  readonly makeWay?: Pad;
  /** No other robot waits ahead of this one, so it may line up beside that lane. */
  readonly next?: true;
}

/** The codes of a report's `fault` and `alarm`. Each is present only together with its text. */
interface ProblemCodes {
  readonly faultCode?: AlarmCode | undefined;
  readonly alarmCode?: AlarmCode | undefined;
  /**
   * The program has yet to send its first report, and still has time. A report then has a fault that
   * says only that, or repeats the last one of the replaced program. A state has no fault.
   */
  readonly isStarting?: boolean | undefined;
}

export type Problems = Pick<BodyReport, 'fault' | 'alarm' | keyof ProblemCodes>;

/** Null if there is no `reason`. */
export function withCode(code: AlarmCode, reason: string | null | undefined): Alarm | null {
  return reason == null ? null : { code, reason };
}

/** The fields with which reports and states carry a fault and an alarm. */
export function problemFields(fault: Alarm | null, alarm: Alarm | null): Problems {
  return {
    fault: fault?.reason ?? null,
    ...(fault && { faultCode: fault.code }),
    alarm: alarm?.reason ?? null,
    ...(alarm && { alarmCode: alarm.code }),
  };
}

/** The complete state of a robot's body, sent on every change. */
export interface BodyReport extends ProblemCodes {
  readonly place: DockState;
  /** The pad under the robot, if known. Matters when the robot has docked without a turn. */
  readonly pad?: PadIndex | undefined;
  /** The body has not reported a position, or may have forgotten it and has not moved since. */
  readonly isPlaceGuessed?: boolean | undefined;
  /** No sensor is known to back `place`, so it may only follow from the body's last move. */
  readonly isPlaceRemembered?: boolean | undefined;
  /** Although `isPlaceRemembered` is set, this `docked` counts as closed contacts. */
  readonly hasContact?: boolean | undefined;
  /**
   * The body cannot travel to the pads for now, for example because its navigation is down. It does
   * not leave a pad either, to which it could not return. A `leave` takes effect when this ends.
   */
  readonly isStranded?: boolean | undefined;
  /** The pad on which a stranded or blocked body can still dock, because it stands in front of it. */
  readonly reachablePad?: PadIndex | undefined;
  /** 0..100, or null if unknown. */
  readonly batteryPercent: number | null;
  /** Whether current flows into the battery; null without a sensor. */
  readonly charging: boolean | null;
  /** Whether a cable is plugged in, if the body knows. It then outweighs `charging`. */
  readonly isPlugged?: boolean | undefined;
  /** The battery temporarily accepts no charge, for example while cooling down. */
  readonly paused?: boolean | undefined;
  /** A human-readable reason why the robot cannot drive, or null. */
  readonly fault: string | null;
  /** A human-readable problem that needs an operator but does not prevent driving, or null. */
  readonly alarm: string | null;
  /** Estimated travel time from the current position to each pad, where known. */
  readonly reachMs?: Readonly<Record<PadIndex, number>> | undefined;
  /** The maximum time to clear the pad, for bodies where this varies by pad or over time. */
  readonly leaveMs?: number | undefined;
  /**
   * What the robot's program is doing. An `idle` robot tops up and stays docked. A `busy` robot
   * finishes its job first, unless its battery would become critical.
   */
  readonly activity?: 'idle' | 'busy' | undefined;
  /** The battery level, 0..100, that the next job needs. */
  readonly needPercent?: number | undefined;
  /** A program's motors are simulated, and may be replaced with real ones at any time. */
  readonly isSimulated?: boolean | undefined;
  /** Where `batteryPercent` comes from, if the body knows. */
  readonly gauge?: GaugeKindName | undefined;
  /** Absent if the body cannot make way. */
  readonly way?: WayState | undefined;
}

/**
 * The desired state, valid until the next command. The role repeats an unfulfilled command: a body
 * that is still executing it continues, and one that has refused or given up retries.
 */
export type BodyCommand =
  /**
   * Work, away from the pads. `ready` repeats the reported `needPercent` once the robot has that
   * charge, or its battery takes no more. `held` means that it will not be called to a pad.
   */
  | ({ readonly do: 'work'; readonly ready?: number; readonly held?: true } & WayPermit)
  /**
   * Save battery until called to the pad, after `ahead` other robots. Waiting near the pad, without
   * blocking it, shortens the handover.
   */
  | ({ readonly do: 'wait'; readonly pad: PadIndex; readonly ahead: number } & WayPermit)
  | { readonly do: 'approach'; readonly pad: PadIndex }
  /**
   * Leave the pad, or abort the approach. May be the first command after a start, when the body can
   * be halfway to a pad without knowing it. With `mayBeDocked`, a pad contradicts its guess of `away`.
   * With `undock`, a current contradicts the `away` that it remembers.
   */
  | { readonly do: 'leave'; readonly mayBeDocked?: true; readonly undock?: true }
  /**
   * Motors off until the next command, except to make way. `resume` means that an operator has
   * checked the robot, which may clear a latched fault. `moved` means that a person has carried it
   * clear of the pads, which outranks what the body remembers (whereabouts.ts). Both are sent once.
   */
  | ({ readonly do: 'stop'; readonly resume?: true; readonly moved?: true } & WayPermit);

/** The state of a pad's sensors. */
export interface PadReport extends ProblemCodes {
  /** Whether the contacts are occupied; null if the pad has no sensor. */
  readonly contact: boolean | null;
  /** Contact is inferred from the power drawn, so it is unknown while power is off. */
  readonly byPower?: boolean | undefined;
  /** A human-readable reason why the pad is unsafe, or null. A fault blocks power and admission. */
  readonly fault: string | null;
  /** A human-readable problem that needs an operator but leaves the pad safe, or null. */
  readonly alarm: string | null;
  /** The alarm says only that no current flows, which is normal under a full battery. */
  readonly isNoLoad?: boolean | undefined;
}

export type PadCommand =
  /**
   * Power may flow until `untilMs` on the member's clock, and no longer. The hardware enforces the
   * deadline where it can. It is at most one ordinary lease ahead and is refreshed before it
   * expires.
   */
  | {
      readonly do: 'power';
      readonly on: true;
      readonly untilMs: number;
      /**
       * The end of the lease, if later than `untilMs`. Used by switches reached over the network.
       */
      readonly leaseEndMs?: number;
    }
  | { readonly do: 'power'; readonly on: false };
