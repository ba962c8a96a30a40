/**
 * An emulated Arduino Uno that runs real firmware: an ATmega328P at 16 MHz with its pins, serial
 * port, analog inputs and I2C bus. Time passes only in `advance`, and the emulation is
 * deterministic to the cycle.
 */

import type { Level, Pin } from '../../../../hardware/board/board.ts';
import { CLOCK_HZ } from './chip.ts';
import { Flash } from './flash.ts';
import type { I2cDevice } from './i2c.ts';
import { IdleDetector } from './idle.ts';
import { MCUSR, Mcu, NOTHING, type Output } from './mcu.ts';
import { channelOf, PORT_BITS, type PortBit, portBitOf } from './pins.ts';

export type { I2cDevice } from './i2c.ts';

const CYCLES_PER_MS = CLOCK_HZ / 1000;
const ANALOG_CHANNELS = 6;
const RAM_START = 0x100;
/** Bits of MCUSR. */
const POWER_ON = 1;
const EXTERNAL_RESET = 2;
const WATCHDOG_RESET = 8;

/** The text of an Intel HEX file, or the existing flash of a board that is powered on again. */
type Firmware = { readonly hex: string } | { readonly flash: Flash };

type ArduinoOptions = Firmware & {
  /**
   * False executes idle loops instead of skipping them. This affects only the emulation's speed.
   */
  readonly skipIdle?: boolean;
  /** The devices on the I2C bus, by address. The caller may change them at any time. */
  readonly devices?: Map<number, I2cDevice>;
};

export class Arduino {
  /** Receives the output of the serial port. */
  onBytes: (bytes: Uint8Array) => void = () => {};
  /** Called when an output changes, except on PWM edges. Null: the pin became an input. */
  onPin: (pin: Pin, level: Level | null, atMs: number) => void = () => {};
  /** Called when an output's duty cycle changes. A steady level counts as 0 or 1. */
  onDuty: (pin: Pin, duty: number, atMs: number) => void = () => {};
  private readonly flash: Flash;
  private readonly skipIdle: boolean;
  private readonly reported = new Map<Pin, Output>();
  private readonly driven = new Map<string, Level | null>();
  private readonly volts: number[] = new Array<number>(ANALOG_CHANNELS).fill(0);
  private readonly devices: Map<number, I2cDevice>;
  private mcu: Mcu;
  /** The cycles executed before the last reset. */
  private pastCycles = 0;
  private wantsReset = 0;

  constructor(options: ArduinoOptions) {
    this.flash = 'flash' in options ? options.flash : new Flash(options);
    this.skipIdle = options.skipIdle ?? true;
    this.devices = options.devices ?? new Map();
    this.mcu = this.begin(POWER_ON);
  }

  /** Emulated time since power-on. */
  get nowMs(): number {
    return (this.pastCycles + this.mcu.chip.cycles) / CYCLES_PER_MS;
  }

  /** Bytes lost since the last reset because the firmware did not read them in time. */
  get overruns(): number {
    return this.mcu.usart.overruns;
  }

  /** The time skipped as idle since the last reset (idle.ts). */
  get skippedMs(): number {
    return this.mcu.chip.skippedCycles / CYCLES_PER_MS;
  }

  /** Runs until an emulated time. The last instruction may end slightly later. */
  advance(toMs: number): void {
    const toCycle = Math.ceil(toMs * CYCLES_PER_MS);
    while (this.pastCycles + this.mcu.chip.cycles < toCycle) {
      this.mcu.chip.run(toCycle - this.pastCycles);
      if (this.wantsReset !== 0) this.restart(this.wantsReset);
    }
  }

  /** Presses the reset button. */
  reset(): void {
    this.restart(EXTERNAL_RESET);
  }

  /**
   * Hangs the program with interrupts disabled, as after a stray jump. Only a reset recovers it.
   */
  hang(): void {
    this.mcu.chip.stuck = true;
  }

  /** Sends bytes to the serial port. They arrive at the baud rate that the firmware has set. */
  feed(bytes: Uint8Array): void {
    this.mcu.usart.feed(bytes);
  }

  /**
   * Drives a digital pin externally. Null floats it: it reads high with a pull-up, otherwise low.
   */
  drive(pin: Pin, level: Level | null): void {
    const portBit = portBitOf(pin);
    // A repeated level would wake the firmware needlessly.
    if (this.driven.get(keyOf(portBit)) === level) return;
    this.driven.set(keyOf(portBit), level);
    this.mcu.settleInputs(portBit.port);
  }

  /** Sets the voltage at an analog pin. Full scale is 5 V. */
  setVolts(pin: Pin, volts: number): void {
    this.volts[channelOf(pin)] = volts;
    this.mcu.setVolts();
  }

  /** The pin's current output level. Null if the pin is an input. */
  level(pin: Pin): Level | null {
    return this.mcu.output(portBitOf(pin)).level;
  }

  /** Share of the time that an output is high, 0 to 1. */
  duty(pin: Pin): number {
    return this.mcu.output(portBitOf(pin)).duty;
  }

  /** Puts a device on the I2C bus (A4, A5). */
  attach(address: number, device: I2cDevice): void {
    this.devices.set(address, device);
  }

  /** Removes a device from the I2C bus. */
  detach(address: number): void {
    this.devices.delete(address);
  }

  private begin(resetFlags: number): Mcu {
    const { flash, devices, volts } = this;
    return new Mcu({
      flash,
      devices,
      volts,
      idle: this.skipIdle ? new IdleDetector() : null,
      resetFlags,
      driven: (portBit) => this.driven.get(keyOf(portBit)) ?? null,
      onByte: (byte) => this.onBytes(Uint8Array.of(byte)),
      onOutput: ({ port, bit }) => {
        for (const [pin, portBit] of PORT_BITS)
          if (portBit.port === port && (bit === undefined || portBit.bit === bit))
            this.report(pin, this.mcu.output(portBit));
      },
      onWatchdog: () => {
        this.wantsReset = WATCHDOG_RESET;
      },
    });
  }

  private restart(cause: number): void {
    const { chip } = this.mcu;
    this.wantsReset = 0;
    this.pastCycles += chip.cycles;
    const flags = chip.data[MCUSR]! | cause;
    // The new chip counts from cycle 0, so `nowMs` is unchanged for listeners.
    this.mcu = this.begin(flags);
    // A reset clears the registers, but not the RAM.
    this.mcu.chip.data.set(chip.data.subarray(RAM_START), RAM_START);
    for (const pin of PORT_BITS.keys()) this.report(pin, NOTHING);
  }

  private report(pin: Pin, { level, duty }: Output): void {
    const reported = this.reported.get(pin) ?? NOTHING;
    // During PWM the level is only momentary, so keep the last steady one.
    const flickers = duty > 0 && duty < 1;
    const now = { level: flickers ? reported.level : level, duty };
    this.reported.set(pin, now);
    if (now.level !== reported.level) this.onPin(pin, now.level, this.nowMs);
    if (now.duty !== reported.duty) this.onDuty(pin, now.duty, this.nowMs);
  }
}

function keyOf({ port, bit }: PortBit): string {
  return `${port}${bit}`;
}
