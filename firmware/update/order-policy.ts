/**
 * Decides whether a board accepts a validly signed order: it must be addressed to this member,
 * fresh, and for a release that can run here.
 */

import compareVersions from 'semver/functions/compare.js';
import type { Order } from './order.ts';

/** The board's side of the comparison. */
export interface BoardFacts {
  readonly swarm: string;
  readonly member: string;
  readonly arch: string;
  /** Version of the running release. */
  readonly version: string;
  /** The highest serial ever accepted; 0 before the first. */
  readonly lastSerial: number;
  /** Wall clock, ms since 1970. */
  readonly nowMs: number;
  /** True if a time server has set the clock. */
  readonly isClockSet: boolean;
}

/** A clock set to the wrong time zone is off by about half a day. */
const MAX_CLOCK_AHEAD_MS = 24 * 3_600_000;

export const NOT_NEWER: string =
  'the update request is not newer than the last one that this board accepted; send the update again';

/**
 * Returns the reason for refusing the order, with a suggested fix, or null to accept it. A board
 * whose clock is behind can still be updated, so expiry works only with a correct clock.
 * `lastSerial` blocks replayed orders in any case.
 */
export function refusalReason(order: Order, board: BoardFacts): string | null {
  if (order.swarm !== board.swarm || order.member !== board.member) {
    return `the update is for ${order.member} in swarm ${order.swarm}, but this is ${board.member} in swarm ${board.swarm}`;
  }
  if (order.serial <= board.lastSerial) return NOT_NEWER;
  // Accepting a serial from the future would block all later orders until that time.
  if (board.isClockSet && order.serial > board.nowMs + MAX_CLOCK_AHEAD_MS) {
    return (
      `the update request is dated ${new Date(order.serial).toISOString()}, but the board's time is ${new Date(board.nowMs).toISOString()}; ` +
      'correct the clock of the computer that sent it'
    );
  }
  if (board.nowMs > order.expires) {
    return (
      `the update request expired at ${new Date(order.expires).toISOString()}, and the board's time ` +
      `is ${new Date(board.nowMs).toISOString()}; send the update again, or correct the board's clock`
    );
  }
  if (order.arch !== board.arch) {
    return `the release is built for ${order.arch}, but this board is ${board.arch}; build it for ${board.arch}`;
  }
  if (!order.downgrade && compareVersions(order.version, board.version) < 0) {
    return `version ${order.version} is older than the running version ${board.version}; use --downgrade to install it anyway`;
  }
  return null;
}
