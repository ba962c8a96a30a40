/** Passes a member's availability and state messages to the modules that own the facts. */

import type { Member, RobotFacts } from './facts.ts';
import type { CounterIncrease } from './frames.ts';
import { isMaintenanceStep, noteMaintenance, STEP_MS } from './maintenance-steps.ts';
import { noteStateOrder } from './message-order.ts';
import { type Availability, noteStateArrival, setOnline } from './presence.ts';
import { isOfRobot, markPadsDirty, type Registry, type StateArrival } from './registry.ts';
import {
  endClaims,
  noteNewBoot,
  takeCommon,
  takeFrames,
  takePad,
  takeRobot,
  takeSoftware,
} from './reports.ts';
import { dropOutdatedLengths } from './stay-lengths.ts';
import {
  forgetStayClock,
  placeByLastAlarm,
  placeByRetainedState,
  recordByState,
  stayByState,
} from './stays.ts';
import { dropAlarms, takeAlarms } from './take-alarms.ts';
import { applyPadReports, recomputeToken } from './token.ts';
import { noteVisit } from './visits.ts';
import { endRequestByState, forgetRequestClock } from './waits.ts';

export function takeAvailability(
  registry: Registry,
  member: Member,
  availability: Availability,
  atMs: number,
): void {
  if (!setOnline(registry, member, availability, atMs) || availability.online) return;
  endClaims(member);
  if (member.kind === 'robots') placeByLastAlarm(registry, member);
  // Members behind a gateway also go offline when only the gateway fails.
  if (member.kind === 'robots' && !availability.retained && member.via === null)
    registry.stayRecords.noteOffline(member, atMs);
  for (const { pad: id } of member.pads) {
    const pad = registry.pads.get(id);
    if (pad?.token?.reporter === member.id) recomputeToken(registry, pad, atMs);
  }
}

/** Returns the increase in the member's frame counters since its previous state. */
export function takeState(arrival: StateArrival): CounterIncrease | null {
  const { registry, member, state, retained, atMs } = arrival;
  noteStateArrival(arrival);
  registry.touch(member);
  const order = noteStateOrder(arrival);
  if (order === 'repeated') return takeFrames(arrival);
  if (state.zone !== undefined) registry.moveTo(member, state.zone);
  const hasRestarted = state.boot !== undefined && state.boot !== member.boot;
  if (member.kind === 'robots' && (hasRestarted || order === 'restarted')) forgetClock(member);
  if (isOfRobot(arrival)) dropOutdatedLengths(arrival);
  const isRecent = !retained || atMs - (state.t ?? 0) < STEP_MS;
  if (isRecent && isMaintenanceStep(member, state)) noteMaintenance(registry, member, atMs);
  // The two leaders were those of a fork, which this join has ended.
  if (state.roster?.join?.epoch !== member.roster?.join?.epoch)
    dropAlarms(member, ({ code }) => code === 'two-leaders');
  const before = member.pads;
  takeCommon(arrival);
  takeAlarms(member, state, atMs);
  takeSoftware(arrival);
  const growth = takeFrames(arrival);
  if (member.kind === 'pads') takePad(member, state, retained ? null : atMs);
  if (isOfRobot(arrival)) takeRobot(arrival);
  applyPadReports(arrival, before);
  if (isOfRobot(arrival)) takePlace(arrival);
  markPadsDirty(registry, member);
  return growth;
}

function takePlace(arrival: StateArrival<RobotFacts>): void {
  const { registry, member: robot, retained, atMs } = arrival;
  if (retained) placeByRetainedState(registry, robot);
  else {
    registry.stayRecords.noteAlive(robot, robot.boot, atMs);
    stayByState(arrival);
    noteVisit(registry, robot, atMs);
    endRequestByState(arrival);
  }
  recordByState(registry, robot, atMs);
}

/** The robot or its gateway restarted without a `boot` event. A reboot resets the monotonic clock. */
function forgetClock(robot: RobotFacts): void {
  noteNewBoot(robot);
  forgetStayClock(robot);
  forgetRequestClock(robot);
}
