/**
 * The part of a johnny-five IO plugin that the drivers use. It is implemented by firmata-io's
 * Firmata, the GPIO plugin and test/hardware/fake-io.ts.
 *
 * Pins are numbers: 8 for D8, 14 to 19 for A0 to A5 used as digital pins, 17 for GPIO17. Analog
 * reads use channel numbers: 0 for A0.
 */

import type { EventEmitter } from 'node:events';

interface IoModes {
  readonly INPUT: number;
  readonly OUTPUT: number;
  readonly ANALOG: number;
  readonly PWM: number;
  /** An input with a pull-up. Not supported before Firmata 2.5. */
  readonly PULLUP: number;
}

export interface IoPin {
  /** Values of `IoModes`. */
  readonly supportedModes: readonly number[];
  mode?: number | undefined;
  value?: number | null;
}

export interface Io extends EventEmitter {
  readonly name: string;
  readonly isReady: boolean;
  readonly MODES: IoModes;
  readonly HIGH: 1;
  readonly LOW: 0;
  readonly pins: readonly IoPin[];
  pinMode(pin: number, mode: number): void;
  /** Writing to an input switches its pull-up. */
  digitalWrite(pin: number, value: number): void;
  /** Calls back with the level immediately or soon, and then at least on every change. */
  digitalRead(pin: number, callback: (value: number) => void): void;
  analogRead(channel: number, callback: (value: number) => void): void;
  pwmWrite(pin: number, value: number): void;
  /**
   * A round trip: when it calls back, the board has executed all earlier commands and reported all
   * earlier input. Absent if nothing can be in flight, as with local GPIO.
   */
  queryPinState?(pin: number, callback: () => void): void;
  /** Turns outputs off and releases all resources, if the plugin supports that. */
  close?(): Promise<void>;
}
