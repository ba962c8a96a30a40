/**
 * Passes a member's availability, states and events to the modules that own the facts. Events can
 * be lost or duplicated; states correct that.
 */

import type { Measurement } from '../telemetry.ts';
import { isSameFence, type PadFacts, type RobotFacts } from './facts.ts';
import {
  isMaintenanceStep,
  isNewCard,
  noteMaintenance,
  STEP_MS,
  UPDATE_REASON,
} from './maintenance-steps.ts';
import { isLate, noteStateOrder } from './message-order.ts';
import { type Availability, noteEventArrival, noteStateArrival, setOnline } from './presence.ts';
import {
  type Arrival,
  type EventArrival,
  isOfRobot,
  markPadsDirty,
  type StateArrival,
} from './registry.ts';
import * as reports from './reports.ts';
import { dropLengths, dropOutdatedLengths } from './stay-lengths.ts';
import * as stays from './stays.ts';
import { dropAlarms, takeAlarmEvent, takeAlarms } from './take-alarms.ts';
import { applyPadReports, applyTokenReport, recomputeToken, setGrant } from './token.ts';
import { noteAdmission, noteRequest, noteVisit } from './visits.ts';
import * as waits from './waits.ts';

export function takeAvailability(arrival: Arrival, availability: Availability): void {
  const { registry, member, atMs } = arrival;
  if (!setOnline(arrival, availability) || availability.online) return;
  reports.endClaims(member);
  if (member.kind === 'robots') stays.placeByLastAlarm(registry, member);
  // Members behind a gateway also go offline when only the gateway fails.
  if (member.kind === 'robots' && !availability.retained && member.via === null)
    registry.stayRecords.noteOffline(member, atMs);
  for (const { pad: id } of member.pads) {
    const pad = registry.pads.get(id);
    if (pad?.token?.reporter === member.id) recomputeToken(registry, pad, atMs);
  }
}

/** Returns the increase in the member's frame counters since its previous state. */
export function takeState(arrival: StateArrival): reports.CounterIncrease | null {
  const { registry, member, state, retained, atMs } = arrival;
  noteStateArrival(arrival);
  registry.touch(member);
  const order = noteStateOrder(arrival);
  if (order === 'repeated') return reports.takeFrames(arrival);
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
  reports.takeCommon(arrival);
  takeAlarms(member, state, atMs);
  reports.takeSoftware(arrival);
  const growth = reports.takeFrames(arrival);
  if (member.kind === 'pads') reports.takePad(member, state, retained ? null : atMs);
  if (isOfRobot(arrival)) reports.takeRobot(arrival);
  applyPadReports(arrival, before);
  if (isOfRobot(arrival)) takePlace(arrival);
  markPadsDirty(registry, member);
  return growth;
}

function takePlace(arrival: StateArrival<RobotFacts>): void {
  const { registry, member: robot, retained, atMs } = arrival;
  if (retained) stays.placeByRetainedState(registry, robot);
  else {
    registry.stayRecords.noteAlive(robot, robot.boot, atMs);
    stays.stayByState(arrival);
    noteVisit(registry, robot, atMs);
    waits.endRequestByState(arrival);
  }
  stays.recordByState(registry, robot, atMs);
}

/** The robot or its gateway restarted without a `boot` event. A reboot resets the monotonic clock. */
function forgetClock(robot: RobotFacts): void {
  reports.noteNewBoot(robot);
  stays.forgetStayClock(robot);
  waits.forgetRequestClock(robot);
}

/** Returns the wait or the stay that the event has ended. */
export function takeEvent(arrival: EventArrival): Measurement | null {
  const { registry, member, event, atMs } = arrival;
  noteEventArrival(arrival);
  const pad = typeof event.pad === 'string' ? registry.pad(event.pad) : null;
  if (pad && pad.zone === null && member.zone !== null) registry.moveTo(pad, member.zone);
  if (member.kind === 'robots') registry.stayRecords.takeEvent(member, pad, event, atMs);
  if (isLate(member, event) && !stillApplies(arrival, pad)) {
    if (member.kind === 'robots' && pad && event.event === 'enter' && !event.resumed)
      stays.countEntry(member, pad);
    return null;
  }
  switch (event.event) {
    case 'boot':
    case 'stop':
      restart(arrival);
      if (member.stopped === UPDATE_REASON) noteMaintenance(registry, member, atMs);
      break;
    case 'alarm': {
      const reason = String(event.reason ?? 'unspecified alarm');
      const code = typeof event.code === 'string' ? event.code : 'other-alarm';
      if (isNewCard(member, code)) noteMaintenance(registry, member, atMs);
      takeAlarmEvent(member, { code, reason, pad: pad?.id }, atMs);
      break;
    }
    case 'leader':
      if (typeof event.leader === 'string' && typeof event.epoch === 'number')
        reports.setLeader(registry, member, event.leader, event.epoch, atMs);
      break;
    case 'admit':
    case 'readmit':
      if (pad && typeof event.robot === 'string') setGrant(arrival, pad, event.robot);
      break;
    case 'release':
      if (pad) stays.takeRelease(arrival, pad);
      break;
    case 'token':
    case 'mint':
      if (pad) takeToken(arrival, pad);
      break;
    default:
      if (isOfRobot(arrival)) return takeRobotEvent(arrival, pad);
  }
  return null;
}

/** Whether a late event adds to what the newer state has shown. No state may show an alarm or a stop. */
function stillApplies({ member, event }: EventArrival, pad: PadFacts | null): boolean {
  if (event.event === 'alarm' || event.event === 'stop') return true;
  if (member.kind === 'pads' || pad === null) return false;
  if (event.event === 'request') return waits.isAsking(member) && member.ask === null;
  const { stay } = member;
  const isThisStay = stay?.pad === pad.id && isSameFence(stay.fence, event.fence ?? null);
  if (event.event === 'exit') return isThisStay || stay === null;
  return isThisStay && (event.event === 'enter' || event.event === 'renew');
}

function takeRobotEvent(
  arrival: EventArrival<RobotFacts>,
  pad: PadFacts | null,
): Measurement | null {
  const { member: robot, event } = arrival;
  switch (event.event) {
    case 'body':
      takeBody(arrival);
      break;
    case 'request':
      if (!pad) break;
      noteRequest(robot, pad);
      waits.beginRequest(arrival, pad);
      break;
    case 'enter':
    case 'renew':
      if (pad) return takeStay(arrival, pad);
      break;
    case 'exit':
      reports.takeExitReason(robot, event);
      if (pad && !robot.isRestarting) return takeExit(arrival, pad);
      break;
  }
  return null;
}

function takeExit(arrival: EventArrival<RobotFacts>, pad: PadFacts): Measurement {
  const { registry, member: robot, event, atMs } = arrival;
  stays.stayByExit(arrival, pad);
  const lengthMs = registry.stayRecords.lengthAt(robot, pad, event, atMs);
  return { of: 'stay', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function restart(arrival: EventArrival): void {
  const { registry, member, atMs } = arrival;
  reports.takeBootOrStop(arrival);
  dropAlarms(member, ({ from }) => from === 'event');
  if (member.kind === 'pads') return;
  waits.takeWaitReport(member, null, atMs);
  waits.endRequest(registry, member);
  stays.endStay(registry, member, null);
  dropLengths(registry, member);
  markPadsDirty(registry, member);
}

function takeBody(arrival: EventArrival<RobotFacts>): void {
  const { registry, member: robot, event, atMs } = arrival;
  if (typeof event.phase !== 'string') return;
  reports.takeBodyReport(arrival, event.phase);
  if (event.mono >= (robot.ask?.mono ?? 0)) waits.endRequestByPhase(registry, robot, event.mono);
  // The `exit` was lost.
  if (stays.isElsewhere(robot) && event.mono > (robot.stay?.mono ?? event.mono))
    stays.endStay(registry, robot, atMs);
  if (!robot.stay && stays.isElsewhere(robot)) stays.noteElsewhere(registry, robot);
  registry.touch(robot);
  markPadsDirty(registry, robot);
}

function takeStay(arrival: EventArrival<RobotFacts>, pad: PadFacts): Measurement | null {
  const { registry, member: robot, event, atMs } = arrival;
  if (!stays.stayByLease(arrival, pad)) return null;
  const { fence } = event;
  const lengthMs = waits.finishWait(arrival, pad);
  registry.stayRecords.noteWait(robot, pad, lengthMs);
  noteAdmission(robot, atMs);
  const report = fence && { fence, holder: robot.id, queue: pad.token?.queue ?? [] };
  if (report) applyTokenReport(arrival, pad, report);
  return { of: 'wait', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function takeToken(arrival: EventArrival, pad: PadFacts): void {
  const { member, event } = arrival;
  const fence = event.fence ?? null;
  if (!fence) return;
  // A controller never holds the token that it issues.
  const minter = member.kind === 'robots' ? member.id : null;
  const holder = event.event === 'mint' ? minter : (event.to ?? null);
  const queue = event.queue ?? pad.token?.queue ?? [];
  applyTokenReport(arrival, pad, { fence, holder, queue });
}
