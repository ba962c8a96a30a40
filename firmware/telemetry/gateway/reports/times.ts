/**
 * Derives report intervals from their air time.
 *
 * All reports together get a tenth of the channel (src/radio/report-pace.ts enforces that). A
 * member's share is one full piece per `pieceEveryMs`. Changed states use at most half of it, which
 * leaves room for events, and unchanged states at most a quarter.
 */
import { budgetWaitMs } from '../../../../src/radio/duty-budget.ts';
import { endToEndMs, frameAirMs, type SharedProfile } from '../../../../src/radio/profile.ts';
import {
  lawfulShareOf,
  REPORT_FRAME_BYTES,
  reportShareOf,
} from '../../../../src/radio/transmit.ts';
import { STATE_REFRESH_MS } from '../../state-publisher.ts';

export interface ReportTimes {
  /** The mean time between two full pieces of one member. */
  readonly pieceEveryMs: number;
  /** The minimum time between two states that differ only in details. */
  readonly reportEveryMs: number;
  /** The time after which an unchanged state is repeated. */
  readonly stateEveryMs: number;
  /** The time between two reports of frame counts. */
  readonly countsEveryMs: number;
  /** A member silent for this long has missed three states in a row, and counts as offline. */
  readonly silenceMs: number;
  /** The delay before the first retry of a command. */
  readonly commandEveryMs: number;
  /** A command fails after this time, in which every member could get one several times. */
  readonly commandWithinMs: number;
}

/** Pauses between pieces are stretched by a random factor from 1 to 1.5 (report-pace.ts). */
const MEAN_SPREAD = 1.25;
/** The usual size of a state with few pads. A larger one only takes longer. */
const STATE_PIECES = 2;
const COUNTS_PIECES = 5;
const SOONEST_STATE_MS = 100;
const COUNTS_EVERY_MS = 300_000;
/** A command and its reply, each queued behind another member's frame. */
const EXCHANGE_FRAMES = 4;
const COMMAND_BYTES = 40;
const SOONEST_REPEAT_MS = 300;
/** A command lasts for this many exchanges: a dozen ever slower tries, and more for a whole fleet. */
const EXCHANGES = { own: 24, perMember: 3 } as const;

/**
 * `members` counts all members of the zone, whether or not they report. A repeater doubles the air
 * time of each frame.
 */
export function reportTimes(
  profile: SharedProfile,
  members: number,
  hasRepeater = false,
): ReportTimes {
  const copies = hasRepeater ? 2 : 1;
  const pieceMs = copies * frameAirMs(profile, REPORT_FRAME_BYTES);
  const { dutyCycle } = profile;
  const share = lawfulShareOf(profile, reportShareOf(members));
  const pieceEveryMs = (MEAN_SPREAD * pieceMs) / share;
  const exchangeMs = EXCHANGE_FRAMES * copies * endToEndMs(profile, COMMAND_BYTES);
  const commandEveryMs = Math.max(SOONEST_REPEAT_MS, exchangeMs);
  const fleetAirMs = (EXCHANGES.perMember + 1) * members * frameAirMs(profile, COMMAND_BYTES);
  const stateEveryMs = Math.max(STATE_REFRESH_MS, 4 * STATE_PIECES * pieceEveryMs);
  return {
    pieceEveryMs,
    reportEveryMs: Math.max(SOONEST_STATE_MS, 2 * STATE_PIECES * pieceEveryMs),
    stateEveryMs,
    countsEveryMs: Math.max(COUNTS_EVERY_MS, 8 * COUNTS_PIECES * pieceEveryMs),
    silenceMs: 3.5 * stateEveryMs,
    commandEveryMs,
    commandWithinMs:
      (EXCHANGES.own + EXCHANGES.perMember * members) * commandEveryMs +
      (dutyCycle ? budgetWaitMs(dutyCycle, fleetAirMs) : 0),
  };
}
