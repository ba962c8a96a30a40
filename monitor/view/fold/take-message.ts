/**
 * Passes a member's events to the modules that own the facts. Events can be lost or duplicated;
 * states correct that (take-state.ts).
 */

import type { Measurement } from '../telemetry.ts';
import { isSameFence, type PadFacts, type RobotFacts } from './facts.ts';
import { isNewCard, noteMaintenance, UPDATE_REASON } from './maintenance-steps.ts';
import { isLate } from './message-order.ts';
import { noteEventArrival } from './presence.ts';
import { type EventArrival, isOfRobot, markPadsDirty } from './registry.ts';
import { setLeader, takeBodyReport, takeBootOrStop, takeExitReason } from './reports.ts';
import { dropLengths } from './stay-lengths.ts';
import {
  countEntry,
  endStay,
  isElsewhere,
  noteElsewhere,
  stayByExit,
  stayByLease,
  takeRelease,
} from './stays.ts';
import { dropAlarms, takeAlarmEvent } from './take-alarms.ts';
import { applyTokenReport, setGrant } from './token.ts';
import { noteAdmission, noteRequest } from './visits.ts';
import { takeWaitReport } from './waiting.ts';
import { beginRequest, endRequest, endRequestByPhase, finishWait, isAsking } from './waits.ts';

/** Returns the wait or the stay that the event has ended. */
export function takeEvent(arrival: EventArrival): Measurement | null {
  const { registry, member, event, atMs } = arrival;
  noteEventArrival(arrival);
  const pad = typeof event.pad === 'string' ? registry.pad(event.pad) : null;
  if (pad && pad.zone === null && member.zone !== null) registry.moveTo(pad, member.zone);
  if (member.kind === 'robots') registry.stayRecords.takeEvent(member, pad, event, atMs);
  if (isLate(member, event) && !stillApplies(arrival, pad)) {
    if (member.kind === 'robots' && pad && event.event === 'enter' && !event.resumed)
      countEntry(member, pad);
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
        setLeader(registry, member, event.leader, event.epoch, atMs);
      break;
    case 'admit':
    case 'readmit':
      if (pad && typeof event.robot === 'string') setGrant(registry, pad, member.id, event.robot);
      break;
    case 'release':
      if (pad) takeRelease(arrival, pad);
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
  if (event.event === 'request') return isAsking(member) && member.ask === null;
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
      beginRequest(arrival, pad);
      break;
    case 'enter':
    case 'renew':
      if (pad) return takeStay(arrival, pad);
      break;
    case 'exit':
      takeExitReason(robot, event);
      if (pad && !robot.isRestarting) return takeExit(arrival, pad);
      break;
  }
  return null;
}

function takeExit(arrival: EventArrival<RobotFacts>, pad: PadFacts): Measurement {
  const { registry, member: robot, event, atMs } = arrival;
  stayByExit(arrival, pad);
  const lengthMs = registry.stayRecords.lengthAt(robot, pad, event, atMs);
  return { of: 'stay', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function restart(arrival: EventArrival): void {
  const { registry, member, atMs } = arrival;
  takeBootOrStop(arrival);
  dropAlarms(member, ({ from }) => from === 'event');
  if (member.kind === 'pads') return;
  takeWaitReport(member, null, atMs);
  endRequest(registry, member);
  endStay(registry, member, null);
  dropLengths(registry, member);
  markPadsDirty(registry, member);
}

function takeBody(arrival: EventArrival<RobotFacts>): void {
  const { registry, member: robot, event, atMs } = arrival;
  if (typeof event.phase !== 'string') return;
  takeBodyReport(arrival, event.phase);
  if (event.mono >= (robot.ask?.mono ?? 0)) endRequestByPhase(registry, robot, event.mono);
  // The `exit` was lost.
  if (isElsewhere(robot) && event.mono > (robot.stay?.mono ?? event.mono))
    endStay(registry, robot, atMs);
  if (!robot.stay && isElsewhere(robot)) noteElsewhere(registry, robot);
  registry.touch(robot);
  markPadsDirty(registry, robot);
}

function takeStay(arrival: EventArrival<RobotFacts>, pad: PadFacts): Measurement | null {
  const { registry, member: robot, event, atMs } = arrival;
  if (!stayByLease(arrival, pad)) return null;
  const { fence } = event;
  const lengthMs = finishWait(arrival, pad);
  registry.stayRecords.noteWait(robot, pad, lengthMs);
  noteAdmission(robot, atMs);
  const report = fence && { fence, holder: robot.id, queue: pad.token?.queue ?? [] };
  if (report) applyTokenReport(registry, pad, robot, report, atMs);
  return { of: 'wait', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function takeToken({ registry, member, event, atMs }: EventArrival, pad: PadFacts): void {
  const fence = event.fence ?? null;
  if (!fence) return;
  // A controller never holds the token that it issues.
  const minter = member.kind === 'robots' ? member.id : null;
  const holder = event.event === 'mint' ? minter : (event.to ?? null);
  const queue = event.queue ?? pad.token?.queue ?? [];
  applyTokenReport(registry, pad, member, { fence, holder, queue }, atMs);
}
