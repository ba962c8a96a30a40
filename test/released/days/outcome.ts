/** What a program gets from a release in a day, and how much less a later release may give it. */

export interface Outcome {
  readonly workMinutes: number;
  /** In the first half hour, before the robot has learned anything. */
  readonly firstWorkMinutes: number;
  readonly dockings: number;
  readonly lowestPercent: number;
  /** How long the robot has driven with a cable plugged in. */
  readonly cableSeconds: number;
  readonly alarms: readonly string[];
}

type Tolerance = (now: Outcome, before: Outcome) => boolean;

/**
 * A day may end just before or after a charge, which is worth one docking and 3 % of the work.
 * A robot may also dock once more to tell a pause from a slip.
 */
const TOLERANCES: Readonly<Record<keyof Outcome, Tolerance>> = {
  workMinutes: (now, before) => now.workMinutes >= 0.97 * before.workMinutes,
  firstWorkMinutes: (now, before) => now.firstWorkMinutes >= before.firstWorkMinutes - 2,
  dockings: (now, before) => now.dockings <= before.dockings + 2,
  lowestPercent: (now, before) => now.lowestPercent >= before.lowestPercent - 5,
  cableSeconds: (now, before) => now.cableSeconds <= before.cableSeconds + 1,
  alarms: (now, before) => now.alarms.every((code) => before.alarms.includes(code)),
};

/** Describes each figure that is worse than its tolerance allows. */
export function regressions(now: Outcome, before: Outcome): string[] {
  return (Object.keys(TOLERANCES) as (keyof Outcome)[])
    .filter((key) => !TOLERANCES[key](now, before))
    .map((key) => `${key}: ${JSON.stringify(now[key])}, was ${JSON.stringify(before[key])}`);
}
