/** The batteries, gauges and chargers that can be simulated (docs/inside/simulator.md). */
import {
  CHEMISTRIES,
  type ChemistryName,
  type TypicalCell,
} from '../../hardware/board/chemistry.ts';
import { type BatteryRecording, meanMs, recordedBattery } from './battery-recording.ts';

const MINUTE_MS = 60_000;

type CellModel = Pick<
  TypicalCell,
  'tapersFrom' | 'liftMillivolts' | 'surgeMillivolts' | 'millivolts'
>;

const IDEAL: CellModel = {
  tapersFrom: 100,
  liftMillivolts: 60,
  surgeMillivolts: 0,
  millivolts: [
    [0, 3300],
    [100, 4200],
  ],
};

/** Users read `lithium-ion`. Its key stays `li-ion`, which released files and JSON have. */
type ChemistryKey = 'ideal' | 'li-ion' | Exclude<ChemistryName, 'lithium-ion'>;

export function cellModelOf(key: ChemistryKey = 'ideal'): CellModel {
  const name = chemistryName(key);
  return name === 'ideal' ? IDEAL : CHEMISTRIES[name].typical;
}

export function chemistryName(key: ChemistryKey): ChemistryName | 'ideal' {
  return key === 'li-ion' ? 'lithium-ion' : key;
}

export function chemistryKey(name: ChemistryKey | ChemistryName): ChemistryKey {
  return name === 'lithium-ion' ? 'li-ion' : name;
}

export const GAUGES = ['smooth', 'stepped', 'voltage', 'noisy', 'intermittent'] as const;
export const CHARGERS = ['steady', 'slowing', 'pausing'] as const;

/** Absent values are those of the simple battery. Durations are in body time, and volts per cell. */
export interface Battery {
  readonly chemistry?: ChemistryKey | undefined;
  /** The working time on a full battery. */
  readonly workMs?: number | undefined;
  /** From empty to full at the full current, that is without the taper. */
  readonly chargeMs?: number | undefined;
  /** Consumption at rest, as a fraction of consumption at work. */
  readonly rest?: number | undefined;
  /** The level at which a worn battery takes no more charge. */
  readonly fullAt?: number | undefined;
  /** The level at which the robot switches itself off. Default: `charging.emptyAt`. */
  readonly emptyAt?: number | undefined;
  readonly gauge?: (typeof GAUGES)[number] | undefined;
  /** The robot is told its kind of gauge and its charging time. */
  readonly measured?: boolean | undefined;
  /** The step of a stepped gauge. */
  readonly step?: number | undefined;
  /** The robot reports whether current flows. */
  readonly sensor?: boolean | undefined;
  readonly charger?: (typeof CHARGERS)[number] | undefined;
  /** With either, a voltage gauge is linear between these, instead of knowing the resting curve. */
  readonly emptyVolts?: number | undefined;
  readonly fullVolts?: number | undefined;
  /** The rise at the full charging current, the drop at work, and the further drop in a load peak. */
  readonly liftVolts?: number | undefined;
  readonly sagVolts?: number | undefined;
  readonly peakVolts?: number | undefined;
  /** The standard deviation of each reading. */
  readonly noiseVolts?: number | undefined;
  /** The charger holds this voltage once it is reached, which replaces the chemistry's taper. */
  readonly chargerVolts?: number | undefined;
  /** The share of each voltage step that takes minutes. */
  readonly settling?: number | undefined;
  /**
   * Replaces the chemistry and, unless `gauge` is given, the gauge. It is stretched to the working
   * and charging times, which `recordedBattery` sets to the recorded ones.
   */
  readonly recording?: BatteryRecording | undefined;
}

export const DEFAULT_STEP = 10;

export const BATTERY_PRESETS: Readonly<Record<string, Battery>> = {
  // The rates are those of iRobot's Create 3 simulator (create3_sim, robot_state.hpp), and the
  // cut-off is that of turtlebot4_node. The taper is assumed.
  turtlebot4: {
    chemistry: 'li-ion',
    workMs: 188 * MINUTE_MS,
    chargeMs: 132 * MINUTE_MS,
    rest: 0.63,
    emptyAt: 12,
    sensor: true,
  },
  // An assumed hobby robot that measures only the voltage of its pack.
  rover: {
    chemistry: 'li-ion',
    workMs: 100 * MINUTE_MS,
    chargeMs: 45 * MINUTE_MS,
    rest: 0.35,
    gauge: 'voltage',
  },
};

/** The voltage drop at work, as a share of the rise on the charger. */
const SAG_SHARE = 0.4;
/** A battery's resistance doubles when it has lost this many points. */
const WORN_POINTS = 50;

/** The voltages of one cell, in millivolts. */
export interface Cell {
  readonly lift: number;
  readonly sag: number;
  /** The highest voltage that the charger allows. */
  readonly limit: number;
  /** Where a linear gauge shows 0 and 100. */
  readonly ends: readonly [empty: number, full: number];
  restingAt(percent: number): number;
  surgeAt(percent: number): number;
}

export function cellOf(battery: Battery): Cell {
  const { chemistry, fullAt = 100, chargerVolts } = battery;
  const { millivolts: curve, liftMillivolts, surgeMillivolts } = cellModelOf(chemistry);
  const given = (volts: number | undefined, usual: number): number =>
    volts === undefined ? usual : 1000 * volts;
  const lift = liftMillivolts * (1 + (100 - fullAt) / WORN_POINTS);
  const limit = given(chargerVolts, Number.POSITIVE_INFINITY);
  // A charger that ends early leaves the top of the curve unused.
  const used = Math.min(1, lookUp(curve, limit, 1) / 100);
  const restingAt = (percent: number): number => lookUp(curve, used * percent, 0);
  const surge = chargerVolts ? Math.min(surgeMillivolts, limit - restingAt(100)) : 0;
  return {
    lift: given(battery.liftVolts, lift),
    sag: given(battery.sagVolts, SAG_SHARE * lift),
    limit: limit - (restingAt(100) - restingAt(fullAt)),
    ends: [given(battery.emptyVolts, curve[0]![1]), given(battery.fullVolts, curve.at(-1)![1])],
    restingAt,
    surgeAt: (percent) => surge * (percent / fullAt) ** 3,
  };
}

/** Maps `value` from one column of a curve to the other. It extrapolates, as a lifted voltage needs. */
export function lookUp(curve: CellModel['millivolts'], value: number, column: 0 | 1): number {
  const other = column === 0 ? 1 : 0;
  const above = curve.findIndex((point, index) => index > 0 && point[column] >= value);
  const [low, high] = above < 0 ? curve.slice(-2) : curve.slice(above - 1);
  const part = (value - low![column]) / (high![column] - low![column]);
  return low![other] + part * (high![other] - low![other]);
}

/** A charger tapers no further than this share of its current. */
const MIN_TAPER = 0.15;

/** The share of the full charging current that flows at a level. A recording adds its taper. */
export function currentShareAt(battery: Battery, percent: number): number {
  const { chemistry, fullAt = 100, recording, chargerVolts } = battery;
  if (percent >= fullAt) return 0;
  if (recording) return 1;
  const span = 100 - cellModelOf(chemistry).tapersFrom;
  const cell = chargerVolts ? cellOf(battery) : null;
  const share = cell
    ? (cell.limit - cell.restingAt(percent) - cell.surgeAt(percent)) / cell.lift
    : (fullAt - percent) / span;
  return Math.min(1, Math.max(MIN_TAPER, share));
}

/** How many times longer the taper makes a charge between two levels. */
export function taperFactor(battery: Battery, from: number, to: number): number {
  const end = Math.min(to, battery.fullAt ?? 100);
  const { recording } = battery;
  if (recording && from < end) {
    const untaperedMs = (recordedBattery(recording).chargeMs * (end - from)) / 100;
    return meanMs(recording.charges, from, end) / untaperedMs;
  }
  let sum = 0;
  let count = 0;
  for (let percent = from; percent < end; percent += 1, count += 1)
    sum += 1 / currentShareAt(battery, percent);
  return count === 0 ? 1 : sum / count;
}
