/**
 * The resolved description of a board: pin assignments, calibration and timing. It comes from a
 * board file (docs/reference/boards.md), and drivers, virtual boards and wiring pages all use it.
 *
 * All defaults have been applied (complete.ts).
 */

import type { ChemistryName } from './chemistry.ts';

/**
 * A pin name as printed on the board: `D2` to `D13` and `A0` to `A5` on an Arduino, `GPIO2` to
 * `GPIO27` (BCM numbers) on a Raspberry Pi.
 */
export type Pin = string;

export type BoardModel = 'uno' | 'nano' | 'pi';

/** The logic level of a pin. In a setting, the level that means closed, lit or on. */
export type Level = 'low' | 'high';

/** A switch contact on a digital input. */
export interface ContactBoard {
  readonly pin: Pin;
  /** The pin's level while the contact is closed. */
  readonly closed: Level;
  readonly pullUp: boolean;
  /** How long a change must persist to be accepted. */
  readonly debounceMs: number;
}

/** A resistive voltage divider on an analog pin. */
export interface DividerBoard {
  readonly kind: 'divider';
  readonly pin: Pin;
  /** Battery volts per volt at the pin: (R1 + R2) / R2, corrected by calibration. */
  readonly ratio: number;
  /** The pin voltage that reads as full scale: the Arduino's supply. */
  readonly referenceVolts: number;
}

/** An INA219 on the I2C bus, which measures bus voltage and shunt current (TI SBOS448). */
export interface Ina219Board {
  readonly kind: 'ina219';
  /** 0x40 to 0x4f. */
  readonly address: number;
  readonly shuntOhms: number;
}

/** An INA219 behind the kernel's ina2xx driver, read through hwmon sysfs on a Raspberry Pi. */
export interface HwmonBoard {
  readonly kind: 'hwmon';
  /** The chip's name in `/sys/class/hwmon/hwmonN/name`. */
  readonly chip: string;
}

/** A sensor whose output voltage is proportional to the current, such as an ACS712. */
export interface AnalogCurrentBoard {
  readonly kind: 'analog';
  readonly pin: Pin;
  /** The pin voltage at zero current. */
  readonly zeroVolts: number;
  readonly voltsPerAmp: number;
  readonly referenceVolts: number;
}

/** Positive amps charge the battery, or flow from the pad into the robot. */
export type CurrentBoard = Ina219Board | HwmonBoard | AnalogCurrentBoard;

export interface BatteryBoard {
  readonly volts: DividerBoard | Ina219Board | HwmonBoard;
  /** The battery current, for coulomb counting; null without a sensor. */
  readonly current: CurrentBoard | null;
  /** Absent if the board file names none. */
  readonly chemistry?: ChemistryName;
  /** Resting voltages of the empty and the full battery, and its capacity. */
  readonly emptyVolts: number;
  readonly fullVolts: number;
  readonly capacityAh: number;
  /** The voltage at work, five minutes after a full charge. Absent if the board file states none. */
  readonly workingVolts?: number;
  /** A reading outside this range is a sensor fault. */
  readonly lowestVolts: number;
  readonly highestVolts: number;
}

export interface MotorBoard {
  /** The PWM speed pin; null for a motor that is only switched on and off (Raspberry Pi). */
  readonly pwm: Pin | null;
  /** High for forward. */
  readonly direction: Pin;
  /** The complement of `direction`, for H-bridges with two inputs; otherwise null. */
  readonly brake: Pin | null;
  /** The motor is mounted in the opposite direction. */
  readonly reversed: boolean;
}

/** Two motors that drive onto the pad and off it, in a straight line. */
export interface DriveBoard {
  readonly left: MotorBoard;
  readonly right: MotorBoard;
  /** 1 to 100 percent of full power. */
  readonly speedPercent: number;
  /** An approach that makes no contact within this time has missed. */
  readonly approachMs: number;
  /** The maximum time from full contact until clear of the pad. The protocol relies on it. */
  readonly leaveMs: number;
  /** How long the robot keeps reversing after the contact opens. Part of `leaveMs`. */
  readonly clearMs: number;
  /** The combined current of both motors; null without a sensor. */
  readonly current: AnalogCurrentBoard | null;
  /** A higher current for 200 ms stops the motors. */
  readonly limitAmps: number;
}

export interface LedBoard {
  readonly pin: Pin;
  readonly lit: Level;
}

/**
 * The dead-man switch, which turns outputs off when this process dies, freezes or loses the board.
 *
 * - `firmware`: Roost's firmware on the Arduino turns them off.
 * - `pulse`: a toggling pin feeds a retriggerable hardware timer.
 * - `none`: no protection. Not allowed for a pad.
 */
export type DeadManBoard =
  | { readonly kind: 'firmware'; readonly timeoutMs: number }
  | { readonly kind: 'pulse'; readonly pin: Pin; readonly everyMs: number }
  | { readonly kind: 'none' };

export interface RobotBoard {
  readonly model: BoardModel;
  readonly battery: BatteryBoard;
  readonly dock: ContactBoard;
  readonly drive: DriveBoard;
  readonly led: LedBoard | null;
  readonly deadMan: DeadManBoard;
}

export interface RelayBoard {
  readonly pin: Pin;
  /** The level that closes the relay. Wire the relay so that it is open without a signal. */
  readonly closed: Level;
  /** An auxiliary relay contact, or the switched voltage; null without feedback. */
  readonly feedback: ContactBoard | null;
  /** The feedback follows the relay within this time. */
  readonly settleMs: number;
}

export interface PadBoard {
  readonly model: BoardModel;
  readonly relay: RelayBoard;
  /** Detects an object on the pad; null without a sensor. */
  readonly contact: ContactBoard | null;
  /** The current into the robot; null without a sensor. */
  readonly current: CurrentBoard | null;
  /** While power is on, a lower current is an alarm. A current above `maxAmps` is a fault. */
  readonly minAmps: number;
  readonly maxAmps: number;
  readonly led: LedBoard | null;
  readonly deadMan: DeadManBoard;
}
