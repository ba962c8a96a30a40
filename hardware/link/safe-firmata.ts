/**
 * firmata-io's Firmata, with its unsafe behavior overridden.
 *
 * Its digitalWrite sends the cached levels of eight pins at once. Blinking an LED would therefore
 * close a neighboring relay that the dead-man has opened. It also confuses an input's level with
 * its pull-up setting, so a closed contact loses its pull-up when a neighbor is written. This class
 * writes single pins (Firmata 2.5 and later), and preserves the pull-ups on older boards.
 */

import firmataIo, { type Transport } from 'firmata-io';
import { FIRMATA } from './frames.ts';

const { Firmata } = firmataIo;

/** 20 samples per second for each analog pin in use. */
const SAMPLING_MS = 50;
const PINS_PER_PORT = 8;

export class SafeFirmata extends Firmata {
  private readonly pullUps = new Set<number>();

  constructor(transport: Transport) {
    super(transport, { samplingInterval: SAMPLING_MS });
    // The session queries the version itself, and this timer must not outlive the session.
    clearTimeout(this.reportVersionTimeoutId);
  }

  /** A reset also clears the board's sampling interval. */
  override reset(): void {
    super.reset();
    this.setSamplingInterval(SAMPLING_MS);
  }

  override pinMode(pin: number, mode: number): void {
    if (mode === this.MODES.ANALOG) {
      // Here `pin` is a channel.
      if (this.analogPins[pin] === undefined)
        throw new Error(
          `its firmware supports analog pins A0 to A${this.analogPins.length - 1}, but not A${pin}; update it with ` +
            'roost flash --arduino',
        );
      super.pinMode(pin, mode);
      return;
    }
    this.pullUps.delete(pin);
    super.pinMode(pin, mode);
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

  override writeDigitalPort(port: number): void {
    for (let bit = 0; bit < PINS_PER_PORT; bit++) {
      const pin = port * PINS_PER_PORT + bit;
      if (this.pins[pin]?.mode !== this.MODES.INPUT) continue;
      if (this.pullUps.has(pin)) this.ports[port]! |= 1 << bit;
      else this.ports[port]! &= ~(1 << bit);
    }
    super.writeDigitalPort(port);
  }

  private get writesSinglePins(): boolean {
    const { major = 0, minor = 0 } = this.version;
    return major > 2 || (major === 2 && minor >= 5);
  }
}
