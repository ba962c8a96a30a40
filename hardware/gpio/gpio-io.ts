/**
 * A johnny-five IO plugin for the Raspberry Pi's pins GPIO2 to GPIO27 (BCM numbers).
 *
 * It mimics what johnny-five's components expect of Firmata. Writing a pin without a mode makes it
 * an output (Relay never sets one). Writing high or low to an input switches its pull-up (Switch
 * and Button do this). A pin that is read reports its level soon, and then every change. Inputs are
 * read on each edge, and also polled because edges can be lost.
 *
 * On exit, outputs return to their resting level, but not after kill -9, a freeze or a kernel
 * crash. Raspberry Pi OS then leaves an output as it was (dtparam=strict_gpiod makes it an input),
 * so only the pulse dead-man's timer switches off in every case.
 */

import { EventEmitter } from 'node:events';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import type { GpioBinding } from './binding.ts';
import { describeGpioError } from './errors.ts';
import { GpioLine, type Pull, type Value } from './line.ts';

export interface GpioOptions extends TimePorts {
  readonly binding: GpioBinding;
  /** Registers an exit handler, and returns a function that removes it. Tests replace it. */
  atExit?(act: () => void): () => void;
}

export const FIRST_PIN = 2;
export const LAST_PIN = 27;
/** Polling 20 times a second is cheap, and finds a lost edge before it matters. */
const POLL_INTERVAL_MS = 50;

/** The same numbers as in firmata-io, which components rely on. PULLDOWN is an extension. */
const MODES = {
  INPUT: 0x00,
  OUTPUT: 0x01,
  ANALOG: 0x02,
  PWM: 0x03,
  PULLUP: 0x0b,
  PULLDOWN: 0x20,
} as const;

const PULLS: Readonly<Record<number, Pull>> = {
  [MODES.INPUT]: 'none',
  [MODES.PULLUP]: 'up',
  [MODES.PULLDOWN]: 'down',
};

interface Pin {
  readonly supportedModes: readonly number[];
  readonly analogChannel: 127;
  /** 1 while the pin's level is being reported. */
  report: 0 | 1;
  mode?: number;
  value: Value | null;
}

/**
 * Emits `digital-read-PIN` with the level. If a pin fails, emits `trouble` once with a message, and
 * then ignores everything but close().
 */
export class GpioIo extends EventEmitter {
  readonly name = 'GPIO';
  readonly isReady = true;
  readonly MODES = MODES;
  readonly HIGH = 1;
  readonly LOW = 0;
  readonly RESOLUTION = { ADC: null, DAC: null, PWM: null };
  readonly pins: Pin[] = [];
  readonly analogPins: readonly number[] = [];
  private readonly options: GpioOptions;
  private readonly lines = new Map<number, GpioLine>();
  private readonly timer: Timer;
  private readonly forgetExit: () => void;
  /** The error message that has yet to be emitted. */
  private pendingError: string | null = null;
  private isOver = false;

  constructor(options: GpioOptions) {
    super();
    this.options = options;
    for (let pin = 0; pin <= LAST_PIN; pin++) {
      const digital = [MODES.INPUT, MODES.OUTPUT, MODES.PULLUP, MODES.PULLDOWN];
      this.pins.push({
        supportedModes: pin < FIRST_PIN ? [] : digital,
        analogChannel: 127,
        report: 0,
        value: null,
      });
    }
    this.timer = options.makeTimer(() => this.poll());
    this.forgetExit = (options.atExit ?? atProcessExit)(() => this.restOutputs());
  }

  /** `GPIO17` and 17 are the same pin. */
  normalize(pin: string | number): number {
    const number = Number(String(pin).replace(/^GPIO/, ''));
    if (!Number.isInteger(number) || number < FIRST_PIN || number > LAST_PIN) {
      throw new Error(`${pin} is not a valid GPIO pin; use GPIO${FIRST_PIN} to GPIO${LAST_PIN}`);
    }
    return number;
  }

  pinMode(pin: number, mode: number): void {
    const line = this.line(pin);
    const pull = PULLS[mode];
    if (pull === undefined && mode !== MODES.OUTPUT) throw cannot(`GPIO${pin}`);
    if (this.isOver) return;
    this.pins[pin]!.mode = mode;
    if (pull === undefined) line.output();
    else this.checkResult(line, line.input(pull));
  }

  digitalWrite(pin: number, value: number): void {
    const line = this.line(pin);
    if (this.isOver) return;
    const level: Value = value ? 1 : 0;
    if (line.state.is === 'input' || line.state.is === 'future input') {
      this.checkResult(line, line.input(level === 1 ? 'up' : 'none'));
      return;
    }
    this.pins[pin]!.mode = MODES.OUTPUT;
    if (this.checkResult(line, line.write(level))) this.pins[pin]!.value = level;
  }

  digitalRead(pin: number, callback: (value: number) => void): void {
    const line = this.line(pin);
    this.on(`digital-read-${pin}`, callback);
    if (this.isOver) return;
    if (line.state.is === 'free') this.pins[pin]!.mode = MODES.INPUT;
    if (!this.checkResult(line, line.listen())) return;
    // The new listener needs the level even if it has not changed.
    Object.assign(this.pins[pin]!, { report: 1, value: null });
    // Deferred: the caller may not be ready before this returns.
    this.pollSoon();
  }

  analogRead(channel: number): void {
    throw cannot(`A${channel}`);
  }

  pwmWrite(pin: number): void {
    throw cannot(`GPIO${pin}`);
  }

  analogWrite(pin: number): void {
    throw cannot(`GPIO${pin}`);
  }

  /** Returns outputs to their resting level and releases all pins. */
  close(): Promise<void> {
    this.isOver = true;
    this.pendingError = null;
    this.timer.set(null);
    this.forgetExit();
    this.restOutputs();
    for (const line of this.lines.values()) line.free();
    return Promise.resolve();
  }

  private line(pin: number): GpioLine {
    const create = () =>
      new GpioLine(this.normalize(pin), this.options.binding, () => this.pollSoon());
    return this.lines.getOrInsertComputed(pin, create);
  }

  private pollSoon(): void {
    if (!this.isOver) this.timer.set(this.options.clock.nowMs());
  }

  private poll(): void {
    if (this.pendingError !== null) {
      this.emit('trouble', this.pendingError);
      this.pendingError = null;
    }
    for (const [number, pin] of this.pins.entries()) {
      if (pin.report === 0 || this.isOver) continue;
      const line = this.line(number);
      const value = line.read();
      if (!this.checkResult(line, value !== null) || value === pin.value) continue;
      pin.value = value;
      this.emit(`digital-read-${number}`, value);
    }
    if (!this.isOver) this.timer.set(this.options.clock.nowMs() + POLL_INTERVAL_MS);
  }

  /**
   * Returns `ok`. A failure disables the plugin and is emitted asynchronously, because the caller
   * does not expect an event from within a write.
   */
  private checkResult(line: GpioLine, ok: boolean): boolean {
    if (ok || this.isOver) return ok;
    this.isOver = true;
    this.pendingError = describeGpioError(`GPIO${line.pin}`, this.options.binding.error_text());
    this.restOutputs();
    this.timer.set(this.options.clock.nowMs());
    return false;
  }

  private restOutputs(): void {
    for (const line of this.lines.values()) line.rest();
  }
}

function cannot(name: string): Error {
  return new Error(
    `cannot use ${name} for analog input or PWM on a Raspberry Pi; ` +
      'measure voltage and current with an INA219 (hwmon), and configure the motors without pwm',
  );
}

function atProcessExit(act: () => void): () => void {
  process.once('exit', act);
  return () => process.off('exit', act);
}
