/**
 * An alarm event has a text and no code, so the tests of real processes recognize alarms by these
 * patterns. This table is the one place to update when an alarm is reworded.
 */
export const ALARM = {
  /** src/roles/robot-battery.ts */
  runsLow: /^battery at \d+ %: \S+ has parked and waits for \S+$/,
  /** src/protocol/majority-tracker.ts */
  noMajority: /^no majority of the robots (votes|is in reach)/,
  /** src/protocol/join.ts */
  fewAnswers: /^too few others answer/,
  lostState: /lost its state/,
  /** src/roles/pad-alarms.ts */
  occupiedWithoutLease: /^something stands on the pad/,
  /** hardware/program */
  programStarting: /\.py has not answered yet$/,
  programLost: /drive\.py (has ended|did not answer)|^the program does not answer/,
  /** hardware/link and hardware/serial */
  boardSilent:
    /^the board (at \S+ )?(does not answer|has not (answered yet|told the level)|does not tell its pins)/,
  portMissing: /^there is no port /,
} as const;
