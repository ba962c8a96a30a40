/**
 * How a body connects to its board, and the dependencies it needs: clock, timers and listeners.
 * Tests can also inject the serial port and the GPIO.
 */

import type { ReportPorts, TimePorts } from '../../src/runtime/ports.ts';
import type { Io } from './io.ts';
import type { SerialStream } from './serial-stream.ts';

export type Connection =
  /** An Arduino running Firmata, on a serial port such as /dev/ttyACM0. */
  | { readonly kind: 'firmata'; readonly port: string }
  /** The GPIO pins of the Raspberry Pi that runs this process. */
  | { readonly kind: 'gpio' };

export interface LinkPorts extends TimePorts {
  /** Receives a message for the operator, once per change. */
  onNotice(text: string): void;
  /** Replaces the system's serial ports. Rejects with a user-facing message. */
  openPort?(path: string): Promise<SerialStream>;
  /** Replaces the system's GPIO. Rejects with a user-facing message. */
  openGpio?(): Promise<Io>;
}

export interface BodyPorts<Report> extends LinkPorts, ReportPorts<Report> {}
