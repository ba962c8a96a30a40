/** What a program gets from `runRobot`, and how much less a later release may give it. */

export interface Result {
  /** How long the work's motor has run after the work had to end. */
  readonly driveMs: number;
  /** That motor has run for over 5 s without a fault. */
  readonly isUnnoticed: boolean;
  readonly isCleanedUp: boolean;
  /** No file is left half written, and no reply has reached the wrong caller. */
  readonly isWhole: boolean;
  readonly dockings: number;
  /** Calls of `backOff` away from the pad. */
  readonly reversals: number;
  /** How long the robot has claimed to be at the pad without being on it. */
  readonly blockedSeconds: number;
  readonly hasFault: boolean;
  /** An alarm of the program has lasted long enough for a notification. */
  readonly hasAlarm: boolean;
  readonly exitCode: number | null;
}

export type Figure = keyof Result;

const TOLERANCES: Readonly<Record<Figure, (now: Result, before: Result) => boolean>> = {
  driveMs: (now, before) => now.driveMs <= before.driveMs + 20,
  isUnnoticed: (now, before) => !now.isUnnoticed || before.isUnnoticed,
  isCleanedUp: (now, before) => now.isCleanedUp || !before.isCleanedUp,
  isWhole: (now, before) => now.isWhole || !before.isWhole,
  dockings: (now, before) =>
    before.dockings === 0 || (now.dockings > 0 && now.dockings <= before.dockings),
  // A robot that never docks sets no standard for the moves of one that does.
  reversals: (now, before) => docksOnlyNow(now, before) || now.reversals <= before.reversals,
  blockedSeconds: (now, before) =>
    docksOnlyNow(now, before) || now.blockedSeconds <= before.blockedSeconds + 2,
  hasFault: (now, before) => !now.hasFault || before.hasFault || before.isUnnoticed,
  hasAlarm: (now, before) => !now.hasAlarm || before.hasAlarm,
  exitCode: (now, before) => now.exitCode === before.exitCode,
};

function docksOnlyNow(now: Result, before: Result): boolean {
  return now.dockings > 0 && before.dockings === 0;
}

export function worseFigures(now: Result, before: Result): Figure[] {
  return (Object.keys(TOLERANCES) as Figure[]).filter((key) => !TOLERANCES[key](now, before));
}
