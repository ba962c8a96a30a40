/**
 * The texts of the alarms that tests of whole swarms expect. They are patterns and not codes,
 * because these tests also run members of releases, and some tell causes with one code apart.
 */
export const ALARM = {
  /** src/roles/robot-battery.ts */
  runsLow: /^battery at \d+ %: \S+ has parked and (waits|is waiting) for \S+$/,
  /** src/roles/sensors.ts */
  gaugeSilent: /^the battery gauge has stopped reporting$/,
  /** src/protocol/majority-tracker.ts */
  noMajority: /^(no majority of the robots votes|cannot reach a majority of the robots)/,
  /** src/protocol/join.ts */
  fewAnswers: /^too few others answer/,
  lostState: /lost its state/,
  /** src/roles/pad-alarms.ts */
  occupiedWithoutLease: /^(something stands on the pad|the pad is blocked)/,
  /** hardware/program */
  programStarting: /\.py has not responded yet$/,
  programLost: /drive\.py (exited|stopped responding)|^the program is not responding/,
  /** hardware/link and hardware/serial */
  boardSilent:
    /^the board (at \S+ )?(is not responding|has stopped responding|has not (responded yet|reported the level)|did not report its pins)/,
  portMissing: /^serial port \S+ not found/,
} as const;
