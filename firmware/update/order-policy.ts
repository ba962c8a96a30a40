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

/**
 * Returns the reason for refusing the order, with a suggested fix, or null to accept it. A board
 * whose clock is behind can still be updated, so expiry works only with a correct clock.
 * `lastSerial` blocks replayed orders in any case.
 */
export function refusalReason(order: Order, board: BoardFacts): string | null {
  if (order.swarm !== board.swarm || order.member !== board.member) {
    return `it is for ${order.member} of ${order.swarm}, and this is ${board.member} of ${board.swarm}`;
  }
  if (order.serial <= board.lastSerial) {
    return 'it is no newer than an order that this board took before; order the update again';
  }
  // Accepting a serial from the future would block all later orders until that time.
  if (board.isClockSet && order.serial > board.nowMs + MAX_CLOCK_AHEAD_MS) {
    return (
      `it was signed at ${new Date(order.serial).toISOString()}, and it is ${new Date(board.nowMs).toISOString()}; ` +
      'set the clock of the machine that orders it'
    );
  }
  if (board.nowMs > order.expires) {
    return (
      `it was good until ${new Date(order.expires).toISOString()}, and by the clock of this board ` +
      `it is ${new Date(board.nowMs).toISOString()}; order the update again, or set the clock`
    );
  }
  if (order.arch !== board.arch) {
    return `it is built for ${order.arch}, and this board is ${board.arch}; build it for that`;
  }
  if (!order.downgrade && compareVersions(order.version, board.version) < 0) {
    return `version ${order.version} is older than ${board.version}, which runs; say --downgrade if you mean it`;
  }
  return null;
}
