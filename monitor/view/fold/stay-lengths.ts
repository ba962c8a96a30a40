/**
 * The lengths of the recent stays on each pad, from which waits are estimated. Each belongs to its
 * robot, so that the stays of simulated motors neither outlast them nor apply to real robots.
 */

import { SETTLE_MS } from '../../../src/roles/charging/index.ts';
import { MIN_REAL_VISIT_SETTLES } from '../../../src/roles/index.ts';
import type { PadFacts, ReportedStay, RobotFacts } from './facts.ts';
import type { Registry, StateArrival } from './registry.ts';

const MAX_STAYS = 16;
const MIN_REAL_STAY_MS = MIN_REAL_VISIT_SETTLES * SETTLE_MS;
/** A battery that fills within this time is simulated. */
const FAST_CHARGE_SECONDS = 120;

export function recordLength(
  pad: PadFacts,
  robot: RobotFacts,
  stay: ReportedStay,
  endMs: number,
): void {
  if (!stay.isWhole) return;
  stay.isWhole = false;
  pad.pastStays.push({ robot: robot.id, ms: Math.max(0, endMs - stay.sinceMs) });
  if (pad.pastStays.length > MAX_STAYS) pad.pastStays.shift();
}

/** The lengths that a stay of this robot may have. */
export function lengthsFor(pad: PadFacts, robot: RobotFacts | undefined): number[] {
  const isFast = pad.corridor || (robot?.chargeSeconds ?? Infinity) < FAST_CHARGE_SECONDS;
  return pad.pastStays
    .filter((stay) => isFast || stay.robot === robot?.id || stay.ms >= MIN_REAL_STAY_MS)
    .map(({ ms }) => ms);
}

/** Call before the state is applied to the robot. */
export function dropOutdatedLengths(arrival: StateArrival<RobotFacts>): void {
  const { registry, member: robot, state } = arrival;
  const hasForgotten = (['runSeconds', 'chargeSeconds'] as const).some(
    (time) => robot[time] !== undefined && state[time] === undefined,
  );
  // Any restart may bring real motors.
  const hasRestarted =
    (state.boot ?? robot.boot) !== robot.boot ||
    state.isStarting ||
    state.faultCode === 'program-unavailable';
  if (hasForgotten) dropLengths(registry, robot, Infinity);
  else if (hasRestarted) dropLengths(registry, robot);
}

export function dropLengths(
  registry: Registry,
  robot: RobotFacts,
  belowMs = MIN_REAL_STAY_MS,
): void {
  if (robot.stay) robot.stay.isWhole = false;
  for (const pad of registry.pads.values())
    pad.pastStays = pad.pastStays.filter((stay) => stay.robot !== robot.id || stay.ms >= belowMs);
}
