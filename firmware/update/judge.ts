/** Whether a board takes an order that is signed rightly: is it meant, is it new, does it fit? */

import compareVersions from 'semver/functions/compare.js';
import type { Order } from './order.ts';

/** What a board knows of itself. */
export interface BoardFacts {
  readonly swarm: string;
  readonly member: string;
  readonly arch: string;
  /** Of the release that runs. */
  readonly version: string;
  /** The highest that was ever accepted; 0 before the first. */
  readonly lastSerial: number;
  /** Wall clock, ms since 1970. */
  readonly nowMs: number;
  /** A time server has set it. */
  readonly isClockSet: boolean;
}

/** Clocks in wrong time zones are off by half a day. */
const MOST_AHEAD_MS = 24 * 3_600_000;

/**
 * Null, or why not, in words that end with what to do. A clock that is behind keeps nobody from updating, so what
 * has expired is found by a board whose clock is right; `lastSerial` stops what was recorded earlier in any case.
 */
export function refusalOf(order: Order, board: BoardFacts): string | null {
  if (order.swarm !== board.swarm || order.member !== board.member) {
    return `it is for ${order.member} of ${order.swarm}, and this is ${board.member} of ${board.swarm}`;
  }
  if (order.serial <= board.lastSerial) {
    return 'it is no newer than an order that this board took before; order the update again';
  }
  // Taken, it would keep out all later orders until then.
  if (board.isClockSet && order.serial > board.nowMs + MOST_AHEAD_MS) {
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
