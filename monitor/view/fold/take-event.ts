/**
 * Passes a member's events to the modules that own the facts. Events can be lost or duplicated;
 * states correct that (take-state.ts).
 */

import type { EventRecord } from '../../../src/runtime/trace.ts';
import type { Measurement } from '../telemetry.ts';
import { isSameFence, type PadFacts, type RobotFacts } from './facts.ts';
import { isNewCard, noteMaintenance, UPDATE_REASON } from './maintenance-steps.ts';
import { isLate } from './message-order.ts';
import { noteEventArrival } from './presence.ts';
import { markPadsDirty, type Registry } from './registry.ts';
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
export function takeEvent(
  registry: Registry,
  member: RobotFacts | PadFacts,
  event: EventRecord,
  atMs: number,
): Measurement | null {
  noteEventArrival(registry, member, event, atMs);
  const pad = typeof event.pad === 'string' ? registry.pad(event.pad) : null;
  if (pad && pad.zone === null && member.zone !== null) registry.moveTo(pad, member.zone);
  if (member.kind === 'robots') registry.stayRecords.takeEvent(member, pad, event, atMs);
  if (isLate(member, event) && !stillApplies(member, pad, event))
    return countLate(member, pad, event);
  switch (event.event) {
    case 'boot':
    case 'stop':
      restart(registry, member, event, atMs);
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
      if (pad) takeRelease(registry, pad, member, event, atMs);
      break;
    case 'token':
    case 'mint':
      if (pad) takeToken(registry, pad, member, event, atMs);
      break;
    default:
      if (member.kind === 'robots') return takeRobotEvent(registry, member, pad, event, atMs);
  }
  return null;
}

/** Whether a late event adds to what the newer state has shown. No state may show an alarm or a stop. */
function stillApplies(
  member: RobotFacts | PadFacts,
  pad: PadFacts | null,
  event: EventRecord,
): boolean {
  if (event.event === 'alarm' || event.event === 'stop') return true;
  if (member.kind === 'pads' || pad === null) return false;
  if (event.event === 'request') return isAsking(member) && member.ask === null;
  const { stay } = member;
  const isThisStay = stay?.pad === pad.id && isSameFence(stay.fence, event.fence ?? null);
  if (event.event === 'exit') return isThisStay || stay === null;
  return isThisStay && (event.event === 'enter' || event.event === 'renew');
}

function countLate(member: RobotFacts | PadFacts, pad: PadFacts | null, event: EventRecord): null {
  if (member.kind === 'robots' && pad && event.event === 'enter' && !event.resumed)
    countEntry(member, pad);
  return null;
}

function takeRobotEvent(
  registry: Registry,
  robot: RobotFacts,
  pad: PadFacts | null,
  event: EventRecord,
  atMs: number,
): Measurement | null {
  switch (event.event) {
    case 'body':
      takeBody(registry, robot, event, atMs);
      break;
    case 'request':
      if (!pad) break;
      noteRequest(robot, pad);
      beginRequest(registry, robot, pad, event, atMs);
      break;
    case 'enter':
    case 'renew':
      if (pad) return takeStay(registry, robot, pad, event, atMs);
      break;
    case 'exit':
      takeExitReason(robot, event);
      if (pad && !robot.isRestarting) return takeExit(registry, robot, pad, event, atMs);
      break;
  }
  return null;
}

function takeExit(
  registry: Registry,
  robot: RobotFacts,
  pad: PadFacts,
  event: EventRecord,
  atMs: number,
): Measurement {
  stayByExit(registry, robot, pad, event, atMs);
  const lengthMs = registry.stayRecords.lengthAt(robot, pad, event, atMs);
  return { of: 'stay', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function restart(
  registry: Registry,
  member: RobotFacts | PadFacts,
  event: EventRecord,
  atMs: number,
): void {
  takeBootOrStop(registry, member, event);
  dropAlarms(member, ({ from }) => from === 'event');
  if (member.kind === 'pads') return;
  takeWaitReport(member, null, atMs);
  endRequest(registry, member);
  endStay(registry, member, null);
  dropLengths(registry, member);
  markPadsDirty(registry, member);
}

function takeBody(registry: Registry, robot: RobotFacts, event: EventRecord, atMs: number): void {
  if (typeof event.phase !== 'string') return;
  takeBodyReport(robot, event.phase, event, atMs);
  if (event.mono >= (robot.ask?.mono ?? 0)) endRequestByPhase(registry, robot, event.mono);
  // The `exit` was lost.
  if (isElsewhere(robot) && event.mono > (robot.stay?.mono ?? event.mono))
    endStay(registry, robot, atMs);
  if (!robot.stay && isElsewhere(robot)) noteElsewhere(registry, robot);
  registry.touch(robot);
  markPadsDirty(registry, robot);
}

function takeStay(
  registry: Registry,
  robot: RobotFacts,
  pad: PadFacts,
  event: EventRecord,
  atMs: number,
): Measurement | null {
  if (!stayByLease(registry, robot, pad, event, atMs)) return null;
  const { fence = null } = event;
  const lengthMs = finishWait(registry, robot, pad, atMs);
  registry.stayRecords.noteWait(robot, pad, lengthMs);
  noteAdmission(robot, atMs);
  if (fence)
    applyTokenReport(
      registry,
      pad,
      robot,
      { fence, holder: robot.id, queue: pad.token?.queue ?? [] },
      atMs,
    );
  return { of: 'wait', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function takeToken(
  registry: Registry,
  pad: PadFacts,
  member: RobotFacts | PadFacts,
  event: EventRecord,
  atMs: number,
): void {
  const fence = event.fence ?? null;
  if (!fence) return;
  // A controller never holds the token that it issues.
  const minter = member.kind === 'robots' ? member.id : null;
  const holder = event.event === 'mint' ? minter : (event.to ?? null);
  const queue = event.queue ?? pad.token?.queue ?? [];
  applyTokenReport(registry, pad, member, { fence, holder, queue }, atMs);
}
