/** What the scenarios of the supervision contract have in common. */

import { expect } from 'vitest';
import { MINUTE_MS, SECOND_MS } from '../../support/clock.ts';
import type { RobotUnderTest, Swarm, SwarmOptions } from './swarm.ts';

export interface Scenario extends SwarmOptions {
  readonly title: string;
  run(swarm: Swarm): Promise<void>;
}

/** Below the level at which a robot asks for a pad. */
export const LOW_PERCENT = 30;

/** Waits until the robot is on a pad and its true level has risen there. */
export async function charges(
  swarm: Swarm,
  robot: RobotUnderTest,
  withinMs = 2 * MINUTE_MS,
): Promise<void> {
  let lowest = robot.truth.percent;
  await swarm.until(`${robot.id} charges`, withinMs, () => {
    lowest = Math.min(lowest, robot.truth.percent);
    return robot.isOnPad && robot.truth.percent > lowest + 0.5;
  });
}

/** Waits for an alarm of r1 that names it. */
export function isNamed(swarm: Swarm, withinMs: number): Promise<void> {
  return swarm.until('an alarm names r1', withinMs, () =>
    swarm.alarms.some(({ from, reason }) => from === 'r1' && reason.includes('r1')),
  );
}

/** Waits until r1 is told to stop. */
export function stops(swarm: Swarm, withinMs = 30 * SECOND_MS): Promise<void> {
  return swarm.until('r1 is told to stop', withinMs, () => swarm.r1.lastCommand === 'stop');
}

/** Waits until r1 is back at work. */
export function works(swarm: Swarm, withinMs = MINUTE_MS): Promise<void> {
  const { r1 } = swarm;
  return swarm.until(
    'r1 works',
    withinMs,
    () => r1.lastCommand === 'work' && !r1.isOnPad && r1.truth.isWorking !== false,
  );
}

/** Lets time pass, and checks that r1 neither drives nor works, nor is told to. */
export async function standsStill(swarm: Swarm, forMs: number): Promise<void> {
  const { r1, nowMs } = swarm;
  await swarm.pass(forMs);
  expect(r1.commandsSince(nowMs + 1).filter((kind) => kind !== 'stop')).toEqual([]);
  expect(r1.activeAtMs, 'when r1 last drove or worked').toBeLessThan(nowMs + SECOND_MS);
}
