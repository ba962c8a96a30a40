/**
 * The interface between the serial link and the driver for one family of modules.
 *
 * The link starts a new session each time it opens the port. Sessions share no state, so a partial
 * reply or frame cannot leak from one connection into the next.
 */

import type { SharedProfile, Uart } from '../../../src/radio/profile.ts';
import type { Completion } from '../../../src/radio/transmit.ts';
import type { Port } from './port.ts';

export interface ModuleDriver {
  /** The maximum size of a frame before packing. */
  readonly mtuBytes: number;
  /** The radio profile as this driver uses it. Sizes refer to packed frames. */
  readonly profile: SharedProfile;
  readonly completion: Completion;
  /** The bytes that go over the air for a frame of at most `mtuBytes`. */
  pack(frame: Uint8Array): Uint8Array;
  begin(port: Port, events: SessionEvents): Session;
}

/** The profile's UART, with the port's baud rate and this driver's framing overhead. */
export function uartOf(
  { uart }: SharedProfile,
  { baud, framingBytes, onAir }: { baud: number; framingBytes: number; onAir: boolean },
): Uart {
  return { ...uart, bitsPerSecond: baud, framingBytes, framingOnAir: onAir };
}

export interface SessionEvents {
  /** A frame was received. `packedBytes` is its size on the air. */
  onFrame(frame: Uint8Array, packedBytes: number): void;
  onDrop(reason: string, bytes: number): void;
  /** The module has sent or abandoned the last frame. */
  onFinished(): void;
  /** A warning for the operator. The session continues. */
  onNotice(text: string): void;
  /** The session has failed. The link ends it and starts a new one. */
  onFailure(reason: string): void;
}

export interface Session {
  /** Configures the module. Resolves to an error message, or to null when it is ready to send. */
  ready(): Promise<string | null>;
  onData(bytes: Uint8Array): void;
  /** Hands one packed frame to the module. */
  put(packed: Uint8Array): void;
  /** Cancels all pending waits. */
  end(): void;
}
