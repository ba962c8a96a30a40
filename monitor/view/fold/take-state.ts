/** Passes a member's availability and state messages to the modules that own the facts. */

import type { Telemetry } from '../telemetry.ts';
import type { PadFacts, RobotFacts } from './facts.ts';
import type { CounterIncrease } from './frames.ts';
import { isMaintenanceStep, noteMaintenance, STEP_MS } from './maintenance-steps.ts';
import { noteStateOrder } from './message-order.ts';
import { type Availability, noteStateArrival, setOnline } from './presence.ts';
import { markPadsDirty, type Registry } from './registry.ts';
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
  member: RobotFacts | PadFacts,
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
export function takeState(
  registry: Registry,
  member: RobotFacts | PadFacts,
  message: Telemetry & { what: 'state' },
  atMs: number,
): CounterIncrease | null {
  const { state, retained } = message;
  const mono = state.mono ?? null;
  noteStateArrival(member, message, atMs);
  registry.touch(member);
  const order = noteStateOrder(member, message, atMs);
  if (order === 'repeated') return takeFrames(member, state, retained, atMs);
  if (state.zone !== undefined) registry.moveTo(member, state.zone);
  const hasRestarted = state.boot !== undefined && state.boot !== member.boot;
  if (member.kind === 'robots' && (hasRestarted || order === 'restarted')) forgetClock(member);
  if (member.kind === 'robots') dropOutdatedLengths(registry, member, state);
  const isRecent = !retained || atMs - (state.t ?? 0) < STEP_MS;
  if (isRecent && isMaintenanceStep(member, state)) noteMaintenance(registry, member, atMs);
  // The two leaders were those of a fork, which this join has ended.
  if (state.roster?.join?.epoch !== member.roster?.join?.epoch)
    dropAlarms(member, ({ code }) => code === 'two-leaders');
  const before = member.pads;
  takeCommon(registry, member, state, retained ? null : atMs);
  takeAlarms(member, state, atMs);
  takeSoftware(member, state, retained, atMs);
  const growth = takeFrames(member, state, retained, atMs);
  if (member.kind === 'pads') takePad(member, state, retained ? null : atMs);
  else takeRobot(member, state, mono, retained, atMs);
  applyPadReports(registry, member, before, atMs);
  if (member.kind === 'robots') {
    if (retained) placeByRetainedState(registry, member);
    else {
      registry.stayRecords.noteAlive(member, member.boot, atMs);
      stayByState(registry, member, mono, atMs);
      noteVisit(registry, member, atMs);
      endRequestByState(registry, member, mono, atMs);
    }
    recordByState(registry, member, atMs);
  }
  markPadsDirty(registry, member);
  return growth;
}

/** The robot or its gateway restarted without a `boot` event. A reboot resets the monotonic clock. */
function forgetClock(robot: RobotFacts): void {
  noteNewBoot(robot);
  forgetStayClock(robot);
  forgetRequestClock(robot);
}
