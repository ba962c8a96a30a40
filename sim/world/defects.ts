/** Defects of a simulated robot, and how they distort its sensor reports. */
import type { BodyReport, DockState } from '../../src/roles/index.ts';
import type { NavigationLoss } from './lost-navigation.ts';

/** How a paused charge is reported: with `paused`, with an alarm only, or not at all. */
export const PAUSE_SIGNALS = ['paused', 'alarm', 'silent'] as const;

interface SensorDefects {
  /** The gauge reads null, with an alarm. */
  readonly gaugeLost: boolean;
  /** The gauge reads null, without an alarm. */
  readonly gaugeBlank: boolean;
  /** The reading at which the gauge is frozen, or null. */
  readonly gaugeFrozenAt: number | null;
  /** Points that are added to every reading. */
  readonly gaugeOffset: number;
  /** Points that are added while charge flows, as with a voltage-based gauge. */
  readonly chargerOffset: number;
  readonly dockInverted: boolean;
  readonly chargingInverted: boolean;
}

interface DriveDefects {
  /** The robot gets no closer to a pad (`in`), or can neither approach nor leave one (`both`). */
  readonly stuck: 'in' | 'both' | null;
  /** The robot cannot move at all, wherever it is, and reports no fault. */
  readonly isJammed: boolean;
  readonly leavesToIgnore: number;
  readonly ignoresStop: boolean;
  readonly missesDocks: boolean;
  /** Sent to one of these pads, the robot drives to the other. If `named`, it reports where it is. */
  readonly swap: { readonly pads: readonly [number, number]; readonly named: boolean } | null;
  readonly driveFault: boolean;
  readonly navigationLoss: NavigationLoss | null;
  /** This long after docking, the robot loses the current: in one visit, or in every visit. */
  readonly slipsOnceAfterMs: number | null;
  readonly slipsAfterMs: number | null;
  /** The battery takes no charge. */
  readonly pause: (typeof PAUSE_SIGNALS)[number] | null;
}

export type Defects = SensorDefects & DriveDefects;

export const NO_DEFECTS: Defects = {
  gaugeLost: false,
  gaugeBlank: false,
  gaugeFrozenAt: null,
  gaugeOffset: 0,
  chargerOffset: 0,
  dockInverted: false,
  chargingInverted: false,
  stuck: null,
  isJammed: false,
  leavesToIgnore: 0,
  ignoresStop: false,
  missesDocks: false,
  swap: null,
  driveFault: false,
  navigationLoss: null,
  slipsOnceAfterMs: null,
  slipsAfterMs: null,
  pause: null,
};

const INVERTED: Readonly<Record<DockState, DockState>> = {
  away: 'docked',
  approaching: 'docked',
  docked: 'away',
  leaving: 'away',
};

/** The report of a body with these defects. `flows`: charge really flows. */
export function distort(truth: BodyReport, defects: Defects, flows: boolean): BodyReport {
  if (defects === NO_DEFECTS) return truth;
  const { pause, gaugeLost, dockInverted, chargingInverted, driveFault } = defects;
  const { place, charging } = truth;
  const batteryPercent = gaugeReading(truth.batteryPercent, defects, flows);
  const pauseAlarm = pause === 'alarm' ? 'the battery is too hot to charge' : null;
  const isLost = gaugeLost && batteryPercent === null;
  return {
    ...truth,
    place: dockInverted ? INVERTED[place] : place,
    batteryPercent,
    charging: chargingInverted && charging !== null ? !charging : charging,
    ...(pause === 'paused' && { paused: true }),
    fault: driveFault ? 'a wheel is blocked' : null,
    alarm: isLost ? 'the battery sensor is not responding' : pauseAlarm,
    ...(isLost && { alarmCode: 'battery-sensor-failed' }),
  };
}

/** Unless the gauge is frozen, only an empty battery reads 0 (see `RobotBody.isEmpty`). */
function gaugeReading(
  percent: number | null,
  defects: SensorDefects,
  flows: boolean,
): number | null {
  if (percent === 0 && defects.gaugeFrozenAt === null) return 0;
  if (percent === null || defects.gaugeLost || defects.gaugeBlank) return null;
  const offset = defects.gaugeOffset + (flows ? defects.chargerOffset : 0);
  return defects.gaugeFrozenAt ?? Math.min(100, Math.max(1, percent + offset));
}
