/**
 * Your robot's motors and sensors. This sample simulates them, faster than real time. Replace each
 * function with your own, which may be async. In `roost test`, hardware.floor.ts replaces this file.
 */

/** Set this to false when the functions are real, so that Roost saves what it learns about the battery. */
export const SIMULATED = true;

/** Starts driving onto the pad. */
export function driveTo(_pad: string): void {
  change(1, true);
}

/** Starts driving to this robot's resting place. */
export function driveHome(): void {
  change(-1, true);
}

export function startJob(): void {
  change(0, true);
}

/** Switches the motors off. */
export function stop(): void {
  change(0, false);
}

/** From a switch, or from the dock's voltage. */
export function isOnContacts(): boolean {
  return advance().at === 1;
}

/** Whether the next robot has room to dock. */
export function isClearOfDocks(): boolean {
  return isHome();
}

export function isHome(): boolean {
  return advance().at === 0;
}

/** Returns the level in percent. `percentOfVolts` from 'roost' converts a voltage. */
export function battery(): number {
  return advance().charge;
}

// The rest simulates a robot. Delete it once nothing above uses it.

const TRIP_SECONDS = 0.5;
const PERCENT_PER_SECOND = { charging: 20, active: -2, resting: -0.2 };
/** `at` is 0 at the resting place, and 1 on the pad. */
const robot = { at: 0, charge: 50, direction: 0, isActive: false, sinceMs: performance.now() };

function change(direction: number, isActive: boolean): void {
  Object.assign(advance(), { direction, isActive });
}

function advance(): typeof robot {
  const seconds = (performance.now() - robot.sinceMs) / 1000;
  const state = robot.at === 1 ? 'charging' : robot.isActive ? 'active' : 'resting';
  robot.charge = Math.min(100, Math.max(0, robot.charge + PERCENT_PER_SECOND[state] * seconds));
  robot.at = Math.min(1, Math.max(0, robot.at + (robot.direction * seconds) / TRIP_SECONDS));
  robot.sinceMs += 1000 * seconds;
  return robot;
}
