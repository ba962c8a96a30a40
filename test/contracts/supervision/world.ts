/** What each kind of body provides to the supervision contract: its real adapter, and the physical robot behind it. */

import type { PadMemory } from '../../../hardware/program/own-robot.ts';
import type { PadIndex } from '../../../src/protocol/index.ts';
import type { BodyReport, DockState } from '../../../src/roles/body.ts';
import type { Body } from '../../../src/runtime/ports.ts';
import type { FakeClock } from '../../support/clock.ts';
import type { Situation } from './situations.ts';

/** What is wrong with a robot. A world ignores the defects of situations that it cannot express. */
export interface Defects {
  /** The base does not carry out an order to undock. */
  readonly refusesLeave: boolean;
  /** An approach that starts now makes no progress, and the robot keeps trying. */
  readonly isBlocked: boolean;
  /** Each approach misses the contacts. */
  readonly misses: boolean;
  /** The robot cannot drive, or Roost cannot reach it. */
  readonly hasFault: boolean;
  /** Points that the gauge adds to the true level. */
  readonly gaugeOffset: number;
  /** Points that the gauge adds while the charger is on. */
  readonly chargerOffset: number;
  /** The gauge shows this value, or null for none, whatever the true level is. */
  readonly gaugeShows: number | null | 'level';
  /** No battery data arrives any more. */
  readonly isGaugeSilent: boolean;
  /** What the dock sensor shows, whatever the true position is. */
  readonly dockSignal: boolean | 'position';
  /** The charging signal is off although charge flows. */
  readonly isChargingSignalOff: boolean;
  /** A cable charges the robot, wherever it is. */
  readonly isOnCable: boolean;
  /** Every report has an invalid `charging` field. */
  readonly hasBadField: boolean;
  /** The robot sends only unreadable data. */
  readonly sendsGarbage: boolean;
  /** The battery takes no charge. The robot reports `paused`, or only an alarm. */
  readonly pause: 'announced' | 'alarm' | null;
}

export const NO_DEFECTS: Defects = {
  refusesLeave: false,
  isBlocked: false,
  misses: false,
  hasFault: false,
  gaugeOffset: 0,
  chargerOffset: 0,
  gaugeShows: 'level',
  isGaugeSilent: false,
  dockSignal: 'position',
  isChargingSignalOff: false,
  isOnCable: false,
  hasBadField: false,
  sendsGarbage: false,
  pause: null,
};

export const FAULT_TEXT = 'the left wheel is blocked';
export const PAUSE_TEXT = 'the battery is cooling down';

/** The physical state, whatever the robot reports. */
export interface Truth {
  /** The pad whose contacts the robot touches. */
  readonly pad: PadIndex | null;
  /** The robot drives to a pad or off one. */
  readonly isDriving: boolean;
  /** The robot does its job. Null where Roost has no say in that. */
  readonly isWorking: boolean | null;
  readonly percent: number;
}

export interface Job {
  readonly activity: 'idle' | 'busy' | null;
  readonly need: number | null;
}

export interface World {
  readonly body: Body;
  /** The work program, in a world that can express 'reports its job'. */
  readonly program?: {
    report(job: Job): void;
    /** The `ready` that the program has received, unless a `wait` or `stop` has followed. */
    ready(): number | undefined;
  };
  truth(): Truth;
  /** Whether the pad under the robot has power. */
  setPower(on: boolean): void;
  setDefects(defects: Defects): void;
  /** A person puts the robot on a pad, or with null back at its work. */
  carry(pad: PadIndex | null): void;
  /** The robot drives to a pad without a command. */
  driveTo(pad: PadIndex): void;
  close(): Promise<void>;
}

export interface WorldOptions {
  readonly time: FakeClock;
  readonly percent: number;
  /** The ids of the pads. */
  readonly pads: readonly string[];
  /** What the test will inject. It decides which optional sensors and report fields the robot has. */
  readonly situations: readonly Situation[];
  onReport(report: BodyReport): void;
}

export type OpenWorld = (options: WorldOptions) => Promise<World>;

/** What the gauge shows for a true level. */
export function gaugeReading(
  percent: number,
  isCharging: boolean,
  defects: Defects,
): number | null {
  if (defects.gaugeShows !== 'level') return defects.gaugeShows;
  const offset = defects.gaugeOffset + (isCharging ? defects.chargerOffset : 0);
  return Math.min(100, Math.max(0, percent + offset));
}

/** The place that a robot reports for a true one. */
export function sensedDockState(place: DockState, { dockSignal }: Defects): DockState {
  if (dockSignal === 'position' || place === 'approaching') return place;
  return dockSignal ? 'docked' : 'away';
}

/** A disk that remembers that the robot was not on a pad. */
export const OFF_PAD_MEMORY: PadMemory = {
  remembered: Uint8Array.of(0),
  store: { save: async () => {} },
};
