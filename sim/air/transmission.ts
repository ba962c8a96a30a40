/** A frame on the air, and its possible outcomes: received, lost or never sent. */

export interface Transmission {
  /** Counts the frames that were handed to this air, from 0. */
  readonly number: number;
  /** The sending station. */
  readonly from: number;
  readonly bytes: Uint8Array;
  /** Time on the air; both are NaN while the frame waits in its sender's modem. */
  readonly startMs: number;
  readonly endMs: number;
}

/** The medium's mutable view of a transmission, whose times it sets when sending. */
export interface Sending extends Transmission {
  startMs: number;
  endMs: number;
}

/**
 * Why one receiver did not get a frame.
 *
 * - cut: the link is down.
 * - faded: the signal is too weak.
 * - deaf: the receiver was sending or was switched off.
 * - collision: other signals drowned it, or the receiver was locked on to another frame.
 * - broken: the sender lost power mid-frame.
 * - overrun: the receiver's modem buffer was full.
 * - struck: random loss (`Impairments`).
 * - merged: the modem held it back and prepended it to the next frame.
 */
export type LossReason =
  'cut' | 'faded' | 'deaf' | 'collision' | 'broken' | 'overrun' | 'struck' | 'merged';

/** Why a frame never went on the air. */
export type UnsentReason = 'too-long' | 'queue-full' | 'duty-cycle' | 'channel-busy' | 'power-off';

/** Receives all events of the air. Its callbacks may send frames. */
export interface AirListener {
  /**
   * For an intact copy, `bytes` is the same object as `transmission.bytes`, so the listener needs
   * to decode it only once. Any other object was corrupted on the way.
   */
  onHear(to: number, bytes: Uint8Array, transmission: Transmission): void;
  onLost(to: number, transmission: Transmission, reason: LossReason): void;
  /** The sender's own modem refused the frame or gave it up. */
  onUnsent(from: number, bytes: Uint8Array, reason: UnsentReason): void;
}
