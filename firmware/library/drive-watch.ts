/**
 * Finds the drives among a program's johnny-five components, and guards each before its first write.
 * A drive that cannot be stopped is refused from its constructor, so it never starts.
 */

import type { FirmataBoard } from '../../hardware/link/board-link.ts';
import { nameOf, type Output, PCA9685 } from '../../hardware/link/guard.ts';
import { MODE } from '../../hardware/link/outputs.ts';
import { type Component, type Drive, type DriveClasses, driveOf, type Refusal } from './drives.ts';

export interface JohnnyFive extends DriveClasses {
  readonly Board: { readonly cache: readonly { readonly register: readonly Component[] }[] };
  readonly Pin: new () => unknown;
}

interface WatchOptions {
  /** The program accepts a drive that Roost cannot stop. */
  readonly isDeadManOptional: boolean;
  /** The program has stated which of the pins that it writes directly are motors. */
  readonly hasMotorPins: boolean;
}

/** On an ATmega328P, their PWM needs the timer that makes the servos' pulses. */
const TIMER_1_PINS: readonly Output[] = [9, 10];

export class DriveWatch {
  readonly drives: Drive[] = [];
  private readonly five: JohnnyFive;
  private readonly live: FirmataBoard;
  private readonly options: WatchOptions;
  /** The number of components seen, for each board. A virtual board has its own. */
  private readonly seen = new WeakMap<object, number>();
  private readonly components: Component[] = [];
  private hasServos = false;

  constructor(five: JohnnyFive, live: FirmataBoard, options: WatchOptions) {
    this.five = five;
    this.live = live;
    this.options = options;
  }

  /** Guards the drives created since the last call, and returns whether there were any. May throw. */
  discover(): boolean {
    const before = this.drives.length;
    for (const board of this.five.Board.cache) {
      for (let at = this.seen.get(board) ?? 0; at < board.register.length; at++) {
        this.seen.set(board, at + 1);
        this.add(board.register[at]!);
      }
    }
    return this.drives.length > before;
  }

  /** Throws if the pin must not become an output of this mode. */
  checkMode(pin: number, mode: number): void {
    this.hasServos ||= mode === MODE.servo;
    if (mode === MODE.servo) this.checkTimer(this.drives);
    if (this.options.hasMotorPins || this.hasOwner(pin)) return;
    this.refuse({
      what: `whatever is wired to pin ${pin}, which this program writes directly`,
      fix: 'list the pins that drive motors in motorPins, or pass motorPins: [] if none does',
    });
  }

  private add(component: Component): void {
    const { io } = this.live;
    if (component.io !== io && component.io.io !== io) return;
    this.components.push(component);
    const drive = driveOf(component, this.five, io.outputs);
    if (drive === null) return;
    if ('fix' in drive) {
      this.refuse(drive);
      return;
    }
    this.checkOutputs(drive);
    this.checkTimer([drive]);
    for (const guard of drive.guards) {
      const problem = this.live.guard(guard);
      if (problem !== null)
        this.refuse({ what: `the motor on ${nameOf(guard.output)}`, fix: problem });
    }
    for (const control of drive.controls) io.outputs.track(control);
    this.drives.push(drive);
  }

  /** The board ignores a write that a pin does not support, which may be the one that stops the motor. */
  private checkOutputs({ speed, controls, signal }: Drive): void {
    const check = (output: Output, mode: number, name: string): void => {
      const isFit =
        typeof output === 'number'
          ? this.live.io.pins[output]?.supportedModes.includes(mode)
          : output.channel in Array.from({ length: PCA9685.channels });
      if (!isFit)
        throw new Error(`openBoard: ${nameOf(output)} is no ${name} output; use another pin`);
    };
    if (signal === 'pwm') check(speed, MODE.pwm, 'PWM');
    else check(speed, MODE.output, 'digital');
    for (const control of controls) check(control, MODE.output, 'digital');
  }

  private checkTimer(drives: readonly Drive[]): void {
    if (!this.hasServos || this.live.deadMan.kind !== 'firmware') return;
    const motor = drives.find(
      ({ signal, speed }) => signal === 'pwm' && TIMER_1_PINS.includes(speed),
    );
    if (motor === undefined) return;
    throw new Error(
      `openBoard: the Motor on ${nameOf(motor.speed)} has no PWM while a servo is in use; move it to pin 3, 5, 6 or 11`,
    );
  }

  /** A `Pin` does not tell what is wired to it. */
  private hasOwner(pin: number): boolean {
    return this.components.some(
      (component) =>
        !((component as unknown) instanceof this.five.Pin) &&
        [component.pin, ...Object.values(component.pins ?? {})]
          .flat()
          .map(String)
          .includes(`${pin}`),
    );
  }

  private refuse({ what, fix }: Refusal): void {
    if (this.options.isDeadManOptional) return;
    throw new Error(`openBoard: Roost cannot stop ${what}; ${fix}. ${OPT_OUT}`);
  }
}

export const OPT_OUT =
  "To accept motors that keep running if this program dies, pass deadMan: 'optional'";
