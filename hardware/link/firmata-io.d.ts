/** Types for the parts of firmata-io 2.3.0 that Roost uses. The package has none. */

declare module 'firmata-io' {
  import { EventEmitter } from 'node:events';

  /** The serial port interface that Firmata expects. */
  export interface Transport extends EventEmitter {
    write(bytes: Uint8Array, done?: () => void): unknown;
  }

  interface FirmataPin {
    supportedModes: number[];
    mode: number | undefined;
    value: number;
    /** The value that the board reported last. */
    state?: number;
    report: number;
    analogChannel: number;
  }

  export interface PingOptions {
    readonly pin: number;
  }

  interface FirmataOptions {
    samplingInterval?: number;
  }

  export class Firmata extends EventEmitter {
    constructor(transport: Transport, options?: FirmataOptions);
    readonly name: string;
    readonly isReady: boolean;
    readonly MODES: {
      readonly INPUT: number;
      readonly OUTPUT: number;
      readonly ANALOG: number;
      readonly PWM: number;
      readonly SERVO: number;
      readonly PULLUP: number;
      readonly PING_READ: number;
    };
    readonly RESOLUTION: { readonly PWM: number | null };
    readonly HIGH: 1;
    readonly LOW: 0;
    readonly transport: Transport;
    readonly reportVersionTimeoutId: ReturnType<typeof setTimeout>;
    readonly version: { major?: number; minor?: number };
    readonly firmware: { name?: string; version?: { major: number; minor: number } };
    pins: FirmataPin[];
    /** The cached output levels of each 8-pin port. */
    readonly ports: number[];
    analogPins: number[];
    buffer: number[];
    pinMode(pin: number, mode: number): void;
    digitalWrite(pin: number, value: number, enqueue?: boolean): void;
    /** Updates the level in `ports`, and returns the port number. */
    updateDigitalPort(pin: number, value: number): number;
    writeDigitalPort(port: number): void;
    digitalRead(pin: number, callback: (value: number) => void): void;
    analogRead(channel: number, callback: (value: number) => void): void;
    pwmWrite(pin: number, value: number): void;
    /** The same function as `pwmWrite`, which also positions a servo. */
    analogWrite(pin: number, value: number): void;
    servoConfig(pin: number | { readonly pin: number }, minUs?: number, maxUs?: number): void;
    pingRead(options: PingOptions, callback: (microseconds: number) => void): void;
    i2cWrite(address: number, ...data: (number | readonly number[])[]): this;
    i2cWriteReg(address: number, register: number, value: number): this;
    queryPinState(pin: number, callback: (value: number) => void): void;
    reportDigitalPin(pin: number, value: 0 | 1): void;
    setSamplingInterval(intervalMs: number): void;
    sysexCommand(message: readonly number[]): this;
    reset(): void;
    /** Shared by all boards in the process. */
    static SYSEX_RESPONSE: Record<number, ((board: Firmata) => void) | undefined>;
  }

  const bindTransport: { readonly Firmata: typeof Firmata };
  export default bindTransport;
}
