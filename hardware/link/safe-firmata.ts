/**
 * firmata-io's Firmata, with its unsafe behavior overridden.
 *
 * Its digitalWrite sends the cached levels of eight pins at once. Blinking an LED would therefore
 * close a neighboring relay that the dead-man has opened. It also confuses an input's level with
 * its pull-up setting, so a closed contact loses its pull-up when a neighbor is written. This class
 * writes single pins (Firmata 2.5 and later), and preserves the pull-ups on older boards. It also
 * records each write, so that a lost one can be repaired (outputs.ts).
 */

import firmataIo, { type PingOptions, type Transport } from 'firmata-io';
import { FIRMATA } from './frames.ts';
import { Outputs } from './outputs.ts';

const { Firmata } = firmataIo;

/** 20 samples per second for each analog pin in use. */
const SAMPLING_MS = 50;
const PINS_PER_PORT = 8;
/** A sensor without an echo answers within a second, which is less than this many calls of `verify`. */
const PING_PATIENCE = 5;

export class SafeFirmata extends Firmata {
  /** Called before each write to an output, except a repair. An exception cancels the write. */
  beforeWrite: (change?: { readonly pin: number; readonly mode: number }) => void = () => {};
  readonly outputs = new Outputs({
    setMode: (pin, mode) => super.pinMode(pin, mode),
    setLevel: (pin, level) => this.sendLevel(pin, level),
    setAnalog: (pin, value) => super.pwmWrite(pin, value),
    setRegisters: (address, bytes) => this.sendRegisters(address, bytes),
    queryPin: (pin) => this.sysexCommand([FIRMATA.pinStateQuery, pin]),
    fullDuty: () => this.RESOLUTION.PWM ?? 255,
  });
  private readonly pullUps = new Set<number>();
  private readonly pings = new Map<number, { readonly options: PingOptions; waited: number }>();
  private readonly flashHint: string;

  /** `flashHint` ends the error for a feature that the firmware lacks. */
  constructor(
    transport: Transport,
    flashHint = 'install the firmware with: roost flash --arduino',
  ) {
    super(transport, { samplingInterval: SAMPLING_MS });
    this.flashHint = flashHint;
    this.once('ready', () => {
      for (const pin of this.pins.keys()) this.on(`pin-state-${pin}`, () => this.compare(pin));
    });
    // The session queries the version itself, and this timer must not outlive the session.
    clearTimeout(this.reportVersionTimeoutId);
  }

  /** A reset also clears the board's sampling interval. */
  override reset(): void {
    super.reset();
    this.setSamplingInterval(SAMPLING_MS);
  }

  /** Repairs what a lost byte has broken. To be called a few times per second. */
  verify(): void {
    this.outputs.verify();
    // johnny-five asks for the next distance only after an answer, and keeps the last one until then.
    for (const ping of this.pings.values()) {
      ping.waited += 1;
      if (ping.waited % PING_PATIENCE === 0) super.pingRead(ping.options, () => {});
    }
  }

  /** Arming has made the pin an output at its safe level, which `pinMode` could change. */
  noteArmed(pin: number): void {
    const { OUTPUT, PWM } = this.MODES;
    const mode = this.outputs.modeOf(pin) === PWM ? PWM : OUTPUT;
    this.pins[pin]!.mode = mode;
    this.outputs.noteMode(pin, mode);
  }

  override pinMode(pin: number, mode: number): void {
    if (mode === this.MODES.ANALOG) {
      // Here `pin` is a channel.
      if (this.analogPins[pin] === undefined)
        throw new Error(
          `its firmware supports analog pins A0 to A${this.analogPins.length - 1}, but not A${pin}; update it with ` +
            'roost flash --arduino',
        );
      this.outputs.noteMode(this.analogPins[pin], mode);
      super.pinMode(pin, mode);
      return;
    }
    if (this.prepareMode(Number(pin), mode)) super.pinMode(pin, mode);
  }

  override servoConfig(pin: number | { pin: number }, minUs?: number, maxUs?: number): void {
    const number = Number(typeof pin === 'object' ? pin.pin : pin);
    if (this.prepareMode(number, this.MODES.SERVO)) super.servoConfig(pin, minUs, maxUs);
  }

  override pwmWrite(pin: number, value: number): void {
    this.requirePin(pin);
    this.beforeWrite();
    if (!this.isAnalogOutput(pin) || this.outputs.noteValue(Number(pin), Math.trunc(value)))
      super.pwmWrite(pin, value);
  }

  override analogWrite(pin: number, value: number): void {
    this.pwmWrite(pin, value);
  }

  override i2cWrite(address: number, ...data: (number | readonly number[])[]): this {
    this.beforeWrite();
    if (!this.outputs.noteRegisters(Number(address), Buffer.from(data.flat()))) return this;
    return super.i2cWrite(address, ...data);
  }

  override i2cWriteReg(address: number, register: number, value: number): this {
    this.beforeWrite();
    // A PCA9685 is configured only once, and without its frequency a servo would turn at its neutral value.
    if (this.outputs.hasChannelsAt(Number(address))) super.i2cWriteReg(address, register, value);
    return super.i2cWriteReg(address, register, value);
  }

  override pingRead(options: PingOptions, callback: (microseconds: number) => void): void {
    this.requireMode(options.pin, this.MODES.PING_READ, 'an ultrasonic sensor');
    this.pings.set(options.pin, { options, waited: 0 });
    super.pingRead(options, (microseconds) => {
      this.pings.delete(options.pin);
      callback(microseconds);
    });
  }

  /**
   * Firmata before 2.5 reports only changes and assumes that inputs start low, so it never reports
   * an input that is low from the start. After two round trips without a report, the pin must be
   * low.
   */
  override digitalRead(pin: number, callback: (value: number) => void): void {
    super.digitalRead(pin, callback);
    const name = `digital-read-${pin}`;
    let isReported = false;
    const onReported = (): void => {
      isReported = true;
    };
    this.once(name, onReported);
    this.queryPinState(pin, () =>
      this.queryPinState(pin, () => {
        this.removeListener(name, onReported);
        if (!isReported) this.emit(name, this.LOW);
      }),
    );
  }

  override digitalWrite(pin: number, value: number): void {
    this.requirePin(pin);
    this.beforeWrite();
    if (this.isAnalogOutput(pin) || this.outputs.noteValue(Number(pin), value ? 1 : 0))
      this.sendLevel(pin, value);
  }

  override writeDigitalPort(port: number): void {
    for (let bit = 0; bit < PINS_PER_PORT; bit++) {
      const pin = port * PINS_PER_PORT + bit;
      if (this.pins[pin]?.mode !== this.MODES.INPUT) continue;
      if (this.pullUps.has(pin)) this.ports[port]! |= 1 << bit;
      else this.ports[port]! &= ~(1 << bit);
    }
    super.writeDigitalPort(port);
  }

  /** Returns whether the mode may be set. */
  private prepareMode(pin: number, mode: number): boolean {
    this.requirePin(pin);
    if (mode === this.MODES.SERVO) this.requireMode(pin, mode, 'a servo');
    this.beforeWrite({ pin, mode });
    this.pullUps.delete(pin);
    return this.outputs.noteMode(pin, mode);
  }

  private requirePin(pin: number): void {
    if (this.pins[pin] === undefined)
      throw new Error(`the board has no pin ${pin}; use a number up to ${this.pins.length - 1}`);
  }

  /** A board ignores a mode that it lacks, without an error. */
  private requireMode(pin: number, mode: number, device: string): void {
    if (this.pins[pin]?.supportedModes.includes(mode)) return;
    const isKnown = this.pins.some(({ supportedModes }) => supportedModes.includes(mode));
    throw new Error(
      isKnown
        ? `pin ${pin} does not support ${device}; use another pin`
        : `the board's firmware does not support ${device}; ${this.flashHint}`,
    );
  }

  private isAnalogOutput(pin: number): boolean {
    const mode = this.outputs.modeOf(Number(pin));
    return mode === this.MODES.PWM || mode === this.MODES.SERVO;
  }

  private sendLevel(pin: number, value: number): void {
    const { mode } = this.pins[pin]!;
    if (mode === this.MODES.OUTPUT && this.writesSinglePins) {
      this.updateDigitalPort(pin, value);
      this.transport.write(Uint8Array.of(FIRMATA.setPinValue, pin, value ? 1 : 0));
      return;
    }
    if (mode === this.MODES.INPUT) {
      if (value) this.pullUps.add(pin);
      else this.pullUps.delete(pin);
    }
    super.digitalWrite(pin, value);
  }

  private sendRegisters(address: number, bytes: readonly number[]): void {
    const pairs = bytes.flatMap((byte) => [byte & 0x7f, byte >> 7]);
    this.sysexCommand([FIRMATA.i2cRequest, address, 0, ...pairs]);
  }

  private compare(pin: number): void {
    const record = this.pins[pin]!;
    const reported = { mode: record.mode!, value: record.state! };
    // firmata-io adopts the reported mode, even from an outdated or damaged answer.
    record.mode = this.outputs.modeOf(pin) ?? record.mode;
    this.outputs.compare(pin, reported);
  }

  private get writesSinglePins(): boolean {
    const { major = 0, minor = 0 } = this.version;
    return major > 2 || (major === 2 && minor >= 5);
  }
}
