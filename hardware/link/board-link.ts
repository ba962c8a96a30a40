/**
 * The interface of a link to a board, independent of the transport. A link is either up or down,
 * and keeps reconnecting until it is closed.
 *
 * Up: the board responds, has the right firmware, its dead-man is armed and all outputs are off. A
 * board loses its configuration on reset, so devices are set up again at every `onUp`.
 *
 * Down: writes are lost, and all outputs count as off because the dead-man turns them off.
 */

import type { Board } from 'johnny-five';
import type { BoardModel, DeadManBoard, Level, Pin } from '../board/board.ts';
import type { Guard } from './guard.ts';
import type { Io } from './io.ts';
import type { SafeFirmata } from './safe-firmata.ts';

/** An output that the firmware's dead-man guards, and its safe level. */
export interface GuardedPin {
  readonly pin: Pin;
  readonly safe: Level;
}

/** What a body requires of its board. */
export interface LinkPlan {
  readonly model: BoardModel;
  readonly deadMan: DeadManBoard;
  /** Other firmware than Roost's is accepted, and then has no dead-man. */
  readonly isDeadManOptional?: boolean;
  /** Armed before the link comes up, if `deadMan` is of kind `firmware`. */
  readonly guarded: readonly GuardedPin[];
}

export interface LinkListener<Live extends LiveBoard = LiveBoard> {
  /** Set up every device again, with outputs off. Never called synchronously from a link method. */
  onUp(live: Live): void;
  /**
   * The board is unavailable; `reason` includes a suggested fix. Called when the link goes down and
   * when a connection attempt fails, but not twice in a row with the same reason.
   */
  onDown(reason: string): void;
  /** The board has unsuitable firmware, so waiting for it will not help. `onDown` follows. */
  onRefused?(reason: string): void;
  /** The dead-man has turned the outputs off. They stay off until rewritten after a new grant. */
  onTrip(state: DeadManState): void;
  /** The dead-man has reported its state, without a new trip. */
  onAllClear?(): void;
}

/** A connected board. After `onDown`, all its operations have no effect. */
export interface LiveBoard {
  /** Pass this to every johnny-five component, with pins from `componentPin`. */
  readonly board: Board;
  readonly io: Io;
  /** Such as `RoostFirmata 1.0` or `GPIO of this machine`. */
  readonly firmware: string;
  readonly deadMan: DeadMan;
}

/** A board on a serial port, whose outputs can also be guarded after it has come up. */
export interface FirmataBoard extends LiveBoard {
  readonly io: SafeFirmata;
  /** Returns null, or what must be done before the firmware can guard this output. */
  guard(guard: Guard): string | null;
  /** Switches the guarded outputs off for good, with any firmware. */
  seal(): void;
}

/** Turns outputs off when their grant expires. */
export interface DeadMan {
  readonly kind: DeadManBoard['kind'];
  /** Allows outputs to be active for `forMs` from now. 0 turns them off immediately. */
  grant(forMs: number): void;
  /** Whether the last grant has run out by this computer's clock, which precedes any report. */
  hasLapsed(): boolean;
  /** Revokes the grant. The board's report of a trip before this call is not passed on. */
  acknowledgeTrip(): void;
  /** Calls `done` once the listener knows of any trip, reset or loss of the board so far. */
  confirm(done: () => void): void;
  /** The firmware's last reported state; null if there is none. */
  state(): DeadManState | null;
}

/** The dead-man's state as reported by the firmware (dead-man-frames.ts). */
export interface DeadManState {
  readonly armed: boolean;
  /** A grant has expired, and no new one has arrived since. */
  readonly tripped: boolean;
  readonly granted: boolean;
  readonly beat: number;
  readonly remainingMs: number;
  readonly trips: number;
  /** The reset cause as MCUSR flags: 1 power-on, 2 reset button, 4 brown-out, 8 watchdog. */
  readonly resetCause: number;
  readonly guardedPins: number;
  readonly timeoutMs: number;
}

export interface BoardLink {
  /** The board while the link is up. */
  readonly live: LiveBoard | null;
  /** Why the link is down; null while it is up, and until the first attempt has failed. */
  readonly downReason: string | null;
  /** Turns outputs off if the board still responds, releases the port and cancels all timers. */
  close(): Promise<void>;
}
