/**
 * The interfaces through which a member reaches the outside world.
 *
 * The firmware implements these ports with sockets, files and boards, and the simulator with
 * virtual ones. Code in src/ performs no other I/O.
 */

import type { BodyCommand, BodyReport, PadCommand, PadReport } from '../roles/index.ts';

/** A broadcast medium. The protocol tolerates lost, late, duplicated and reordered frames. */
export interface Radio {
  /** The maximum frame size. */
  readonly mtuBytes: number;
  /**
   * Hands one frame to the medium. Never throws or blocks. While the link is down the frame must be
   * dropped, not queued for later.
   */
  send(frame: Uint8Array): void;
  /** Stops sending and receiving. Resolves when the medium has been released. */
  close(): Promise<void>;
}

/** Callbacks from a radio to its owner. `frame` stays valid after the call. */
export interface RadioListener {
  onFrame(frame: Uint8Array): void;
  /** Data arrived that cannot be a frame of this zone. It is counted but not parsed. */
  onDrop(reason: string, bytes: number): void;
  /**
   * The link came up or went down. `reason` is a message for the operator. `isSilence` means that
   * the link is down only because no peer is heard, which also happens when all peers are off.
   */
  onLink(up: boolean, reason: string, isSilence?: boolean): void;
}

/** Monotonic, fractional milliseconds. Must keep counting while the machine is suspended (S1). */
export interface Clock {
  nowMs(): number;
}

/** A one-shot timer that fires when the clock reaches the time that was set last. */
export interface Timer {
  /** Replaces the deadline, in milliseconds of the clock. Null cancels it. */
  set(atMs: number | null): void;
}

/** A clock, and timers that run on it. */
export interface TimePorts {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
}

/** Uniformly distributed integers in 0 .. 2^32-1. */
export interface Random {
  uint32(): number;
}

/**
 * Stores one small piece of durable state. Each save replaces all earlier ones. `save` resolves
 * once the bytes would survive a power cut, and rejects if that cannot be guaranteed.
 */
export interface Store {
  save(bytes: Uint8Array): PromiseLike<void>;
}

/** What every body needs in order to report to its member. */
export interface ReportPorts<Report> extends TimePorts {
  /** Called on each change of the report, never synchronously from a method of the body. */
  onReport(report: Report): void;
  /** Whether the board, plug or program responds, regardless of other faults. May repeat a value. */
  readonly onBoard?: ((answers: boolean) => void) | undefined;
}

/** A robot's hardware. Reports go to the listener that was passed when it was opened. */
export interface Body {
  /** The longest time that the body needs to clear the pad after the command to leave. */
  readonly undockMs: number;
  /** How long `report` may stay unchanged before a hang shows as a fault. */
  readonly staleMs?: number;
  /** After a restart, the body could not drive off a pad, so it must leave before it stops. */
  readonly mustUndock?: boolean;
  report(): BodyReport;
  command(command: BodyCommand): void;
  close(): Promise<void>;
}

/** A pad's relay and sensors. */
export interface PadBody {
  report(): PadReport;
  command(command: PadCommand): void;
  close(): Promise<void>;
}
