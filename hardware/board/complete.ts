/** Resolves a parsed board file into a complete board. All defaults are defined here. */

import type {
  AnalogCurrentBoard,
  BatteryBoard,
  ContactBoard,
  CurrentBoard,
  DeadManBoard,
  DriveBoard,
  HwmonBoard,
  Ina219Board,
  LedBoard,
  Level,
  MotorBoard,
  PadBoard,
  RobotBoard,
} from './board.ts';
import { CHEMISTRIES, chemistryLabeled, likelyChemistries } from './chemistry.ts';
import type { PadFile, RobotFile } from './schema.ts';

export const DEFAULTS = {
  debounceMs: 20,
  referenceVolts: 5,
  zeroVolts: 2.5,
  ina219Address: 0x40,
  shuntOhms: 0.1,
  hwmonChip: 'ina219',
  speedPercent: 60,
  approachMs: 15_000,
  leaveMs: 800,
  clearMs: 200,
  limitAmps: 2,
  settleMs: 50,
  minAmps: 0.05,
  maxAmps: 3,
  everyMs: 100,
  robotTimeoutMs: 1000,
  padTimeoutMs: 2000,
} as const;

/** A fraction of `emptyVolts`. Cells are ruined well above it, and a broken wire reads below it. */
const LOWEST_OF_EMPTY = 0.7;

export function robotBoardOf(file: RobotFile): RobotBoard {
  const { model, battery, dock, drive, led, deadMan } = file;
  return {
    model,
    battery: batteryOf(battery),
    dock: contactOf(dock),
    drive: driveOf(drive),
    led: ledOf(led),
    deadMan: deadManOf(deadMan, DEFAULTS.robotTimeoutMs),
  };
}

export function padBoardOf(file: PadFile): PadBoard {
  const { model, relay, contact, current, led, deadMan } = file;
  return {
    model,
    relay: {
      pin: relay.pin,
      closed: relay.closed ?? 'high',
      feedback: relay.feedback ? contactOf(relay.feedback) : null,
      settleMs: relay.settleMs ?? DEFAULTS.settleMs,
    },
    contact: contact ? contactOf(contact) : null,
    current: current ? currentOf(current) : null,
    minAmps: file.minAmps ?? DEFAULTS.minAmps,
    maxAmps: file.maxAmps ?? DEFAULTS.maxAmps,
    led: ledOf(led),
    deadMan: deadManOf(deadMan, DEFAULTS.padTimeoutMs),
  };
}

function contactOf(file: RobotFile['dock']): ContactBoard {
  const closed: Level = file.closed ?? 'low';
  return {
    pin: file.pin,
    closed,
    pullUp: file.pullUp ?? closed === 'low',
    debounceMs: file.debounceMs ?? DEFAULTS.debounceMs,
  };
}

function batteryOf(file: RobotFile['battery']): BatteryBoard {
  const { volts, current, emptyVolts, fullVolts, capacityAh, workingVolts } = file;
  const chemistry = chemistryLabeled(file.chemistry);
  const likely = likelyChemistries({ emptyVolts, fullVolts, chemistry });
  const highest = Math.max(...likely.map((name) => CHEMISTRIES[name].highest));
  return {
    volts: voltsOf(volts),
    current: current ? currentOf(current) : null,
    ...(chemistry && { chemistry }),
    emptyVolts,
    fullVolts,
    capacityAh,
    ...(workingVolts !== undefined && { workingVolts }),
    lowestVolts: file.lowestVolts ?? tenths(emptyVolts * LOWEST_OF_EMPTY),
    highestVolts: file.highestVolts ?? tenths(fullVolts * highest),
  };
}

function tenths(volts: number): number {
  return Math.round(volts * 10) / 10;
}

/** The schema guarantees that exactly one of the three sensors is present. */
function voltsOf({ divider, ...chips }: RobotFile['battery']['volts']): BatteryBoard['volts'] {
  if (divider === undefined) return chipOf(chips);
  const { pin, ratio, referenceVolts = DEFAULTS.referenceVolts } = divider;
  return { kind: 'divider', pin, ratio, referenceVolts };
}

type CurrentFile = NonNullable<PadFile['current']>;

function currentOf({ analog, ...chips }: CurrentFile): CurrentBoard {
  return analog === undefined ? chipOf(chips) : analogOf(analog);
}

function chipOf({ ina219, hwmon }: CurrentFile): Ina219Board | HwmonBoard {
  if (ina219 === undefined) return { kind: 'hwmon', chip: hwmon?.chip ?? DEFAULTS.hwmonChip };
  const { address = DEFAULTS.ina219Address, shuntOhms = DEFAULTS.shuntOhms } = ina219;
  return { kind: 'ina219', address, shuntOhms };
}

function analogOf(file: NonNullable<CurrentFile['analog']>): AnalogCurrentBoard {
  const { pin, voltsPerAmp } = file;
  const { zeroVolts = DEFAULTS.zeroVolts, referenceVolts = DEFAULTS.referenceVolts } = file;
  return { kind: 'analog', pin, zeroVolts, voltsPerAmp, referenceVolts };
}

function driveOf(file: RobotFile['drive']): DriveBoard {
  const isSwitched = !file.left.pwm || !file.right.pwm;
  return {
    left: motorOf(file.left),
    right: motorOf(file.right),
    speedPercent: file.speedPercent ?? (isSwitched ? 100 : DEFAULTS.speedPercent),
    approachMs: file.approachMs ?? DEFAULTS.approachMs,
    leaveMs: file.leaveMs ?? DEFAULTS.leaveMs,
    clearMs: file.clearMs ?? DEFAULTS.clearMs,
    current: file.current ? analogOf(file.current.analog) : null,
    limitAmps: file.limitAmps ?? DEFAULTS.limitAmps,
  };
}

function motorOf(file: RobotFile['drive']['left']): MotorBoard {
  const { pwm = null, direction, brake = null, reversed = false } = file;
  return { pwm, direction, brake, reversed };
}

function ledOf(file: RobotFile['led']): LedBoard | null {
  return file ? { pin: file.pin, lit: file.lit ?? 'high' } : null;
}

function deadManOf(file: RobotFile['deadMan'] | string, timeoutMs: number): DeadManBoard {
  if (file === 'none') return { kind: 'none' };
  if (file === undefined || typeof file === 'string') return { kind: 'firmware', timeoutMs };
  const { firmware, pulse } = file;
  if (pulse !== undefined) {
    return { kind: 'pulse', pin: pulse.pin, everyMs: pulse.everyMs ?? DEFAULTS.everyMs };
  }
  return { kind: 'firmware', timeoutMs: firmware?.timeoutMs ?? timeoutMs };
}
