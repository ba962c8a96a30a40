/**
 * Derives from a johnny-five component which outputs stop it, or explains why none can.
 *
 * A component is read when its constructor first writes, so only what johnny-five has set by then is
 * available.
 */

import { type Guard, nameOf, type Output } from '../../hardware/link/guard.ts';
import type { Outputs } from '../../hardware/link/outputs.ts';

/** The classes of the johnny-five module that can move a robot. */
export const DRIVE_CLASSES = ['Motor', 'Servo', 'ESC', 'Stepper'] as const;

export type DriveClasses = Readonly<Record<(typeof DRIVE_CLASSES)[number], new () => unknown>>;

/** The properties of those classes that matter here. */
export interface Component {
  /** The board's IO plugin, or the Expander of a virtual board. */
  readonly io: { readonly name: string; readonly address?: number; readonly io?: unknown };
  readonly pin?: unknown;
  readonly pins?: Readonly<Record<string, unknown>>;
  readonly controller?: unknown;
  readonly address?: number;
  readonly settings?: { readonly controller?: unknown; readonly device?: unknown };
  readonly invertPWM?: boolean;
  readonly type?: string;
  /** A servo's last completed command. */
  readonly last?: { readonly target: number };
  readonly deadband?: readonly [number, number];
  stop(): unknown;
  brake(): unknown;
}

export interface Drive {
  /** The output that sets the speed. */
  readonly speed: Output;
  /** The outputs that select a direction, brake, or enable the driver. */
  readonly controls: readonly Output[];
  readonly guards: readonly Guard[];
  readonly signal: 'pwm' | 'servo';
  /** Whether it turns according to the writes so far. */
  isOn(): boolean;
  stop(): void;
}

export interface Refusal {
  /** Follows "Roost cannot stop". */
  readonly what: string;
  readonly fix: string;
}

type Levels = Pick<Outputs, 'safeLevelOf' | 'levelOf' | 'isActive'>;

const PCA9685_ADDRESS = 0x40;
const OTHER_DRIVER = 'use a driver on the pins of the Arduino, or on a PCA9685';

/** Null if the component is no drive. Safe levels that are already fixed stay. */
export function driveOf(
  component: Component,
  five: DriveClasses,
  levels: Levels,
): Drive | Refusal | null {
  const is = (name: keyof DriveClasses): boolean => component instanceof five[name];
  if (is('Stepper')) return { what: 'a Stepper', fix: 'use a Motor or a continuous Servo' };
  let drive: Drive | Refusal;
  if (is('Motor')) drive = motorDrive(component, levels);
  else if (is('ESC')) drive = escDrive(component);
  else if (is('Servo') && component.type === 'continuous') drive = servoDrive(component);
  else return null;
  return 'fix' in drive ? drive : (conflictOf(drive, levels) ?? drive);
}

function motorDrive(motor: Component, levels: Levels): Drive | Refusal {
  const { pins = {}, settings = {}, invertPWM } = motor;
  const { controller, device } = settings;
  const hasShiftRegister = controller === 'ShiftRegister';
  const isHybrid = controller === 'PCA9685_Hybrid';
  const chip = chipOf(motor, isHybrid ? 'PCA9685' : hasShiftRegister ? undefined : controller);
  if (typeof chip === 'string') return { what: `a Motor on ${chip}`, fix: OTHER_DRIVER };
  if (typeof device !== 'string')
    return { what: 'a Motor with a custom device', fix: OTHER_DRIVER };
  const speed = outputOf(chip, pins.pwm);
  const controls = ['dir', 'cdir', 'brake', 'enable']
    .filter((name) => pins[name] !== undefined)
    .map((name) => outputOf(isHybrid ? null : chip, pins[name]));
  const drive = {
    speed,
    controls,
    signal: 'pwm',
    isOn: () => levels.isActive(speed),
    stop: () => void motor.stop(),
  } as const;
  if (!invertPWM) return { ...drive, guards: [low(speed)] };
  if (device === 'DIRECTIONAL') {
    // The bridge turns while its two inputs differ.
    const inputs = [speed, controls[0]!];
    const isHigh = inputs.some((input) => levels.safeLevelOf(input) === 'high');
    const canBeHigh = inputs.every((input) => typeof input === 'number');
    const isOn = (): boolean => levels.levelOf(speed) !== levels.levelOf(controls[0]!);
    return { ...drive, isOn, guards: isHigh && canBeHigh ? inputs.map(high) : inputs.map(low) };
  }
  if (device === 'NONDIRECTIONAL' && !hasShiftRegister && typeof speed === 'number')
    return { ...drive, guards: [high(speed)] };
  return {
    what: `the Motor on ${nameOf(speed)}, because with invertPWM no level keeps it off`,
    fix: 'remove invertPWM, which is for bridges with only a pwm and a dir pin',
  };
}

function servoDrive(servo: Component): Drive | Refusal {
  const [from, to] = servo.deadband!;
  const neutral = Math.round((from + to) / 2);
  return pulsedDrive(servo, 'a Servo', {
    isOn: () => (servo.last?.target ?? neutral) !== neutral,
    stop: () => void servo.stop(),
  });
}

function escDrive(esc: Component): Drive | Refusal {
  // An ESC does not keep its throttle, so it always counts as running.
  return pulsedDrive(esc, 'an ESC', { isOn: () => true, stop: () => void esc.brake() });
}

/** Ending the pulses is safer than the neutral width, at which an untrimmed servo creeps. */
function pulsedDrive(
  component: Component,
  name: string,
  methods: Pick<Drive, 'isOn' | 'stop'>,
): Drive | Refusal {
  const { controller } = component;
  const chip = chipOf(component, controller === 'Standard' ? undefined : controller);
  if (typeof chip === 'string') return { what: `${name} on ${chip}`, fix: OTHER_DRIVER };
  const speed = outputOf(chip, component.pin);
  return { speed, controls: [], guards: [low(speed)], signal: 'servo', ...methods };
}

/** The address of the component's PCA9685, null for the board's own pins, or another chip's name. */
function chipOf({ io, address }: Component, controller: unknown): number | null | string {
  const isExpander = io.io !== undefined;
  if (controller === undefined || controller === 'DEFAULT') {
    if (!isExpander) return null;
    return io.name === 'PCA9685' ? Number(io.address) : `the expander ${io.name}`;
  }
  if (typeof controller !== 'string') return 'a custom controller';
  if (controller.toUpperCase() !== 'PCA9685') return `the controller ${controller}`;
  return Number(address ?? PCA9685_ADDRESS);
}

function conflictOf({ guards }: Drive, levels: Levels): Refusal | null {
  const guard = guards.find(({ output, safe }) => (levels.safeLevelOf(output) ?? safe) !== safe);
  if (guard === undefined) return null;
  return {
    what: `the motor on ${nameOf(guard.output)}, which must be ${guard.safe} to keep it off`,
    fix: 'remove that pin from motorPins, and set invertPWM only if the driver needs it',
  };
}

function outputOf(address: number | null, pin: unknown): Output {
  return address === null ? Number(pin) : { address, channel: Number(pin) };
}

function low(output: Output): Guard {
  return { output, safe: 'low' } as Guard;
}

function high(output: number): Guard {
  return { output, safe: 'high' };
}
