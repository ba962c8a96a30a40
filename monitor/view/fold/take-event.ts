/**
 * Applies a member's events to the records. Events can be lost or duplicated; states correct that
 * (take-state.ts).
 */

import type { EventRecord } from '../../../src/runtime/trace.ts';
import { withReleasedCode } from '../released-alarms.ts';
import type { Measurement } from '../telemetry.ts';
import {
  compareFences,
  type FencePair,
  isSameFence,
  type PadFacts,
  type RobotFacts,
} from './facts.ts';
import { isNewCard, noteMaintenance, UPDATE_REASON } from './maintenance-steps.ts';
import { noteAdmission, noteRequest } from './radio-conditions.ts';
import type { Registry } from './registry.ts';
import { dropLengths, startStayTimer, stopStayTimer } from './stay-lengths.ts';
import {
  admitted,
  beginStay,
  detectOverlap,
  endStay,
  isElsewhere,
  noteElsewhere,
  notePassage,
  setLastPad,
} from './stays.ts';
import { takeAlarmEvent } from './take-alarms.ts';
import { markPadsDirty, setLeader, setPhase } from './take-state.ts';
import { applyTokenReport, isGuard, setGrant } from './token.ts';
import { beginRequest, endRequest, endRequestByPhase, finishWait, isAsking } from './waits.ts';

const STILL_THERE: ReadonlySet<unknown> = new Set(['lease-over', 'stopped']);

/** Returns the wait or the stay that the event has ended. */
export function takeEvent(
  registry: Registry,
  member: RobotFacts | PadFacts,
  event: EventRecord,
  atMs: number,
): Measurement | null {
  member.lookedAtMs = null;
  // An event forwarded by a gateway has the gateway's timestamps.
  if (member.via === null && event.via === undefined)
    if (member.clock.take(atMs, event.t, event.mono)) registry.touch(member);
  const pad = typeof event.pad === 'string' ? registry.pad(event.pad) : null;
  if (pad && pad.zone === null && member.zone !== null) registry.moveTo(pad, member.zone);
  switch (event.event) {
    case 'boot':
    case 'stop':
      restart(registry, member, event);
      if (member.stopped === UPDATE_REASON) noteMaintenance(registry, member, atMs);
      break;
    case 'alarm': {
      const reason = String(event.reason ?? 'unspecified alarm');
      const code = typeof event.code === 'string' ? event.code : undefined;
      const alarm = withReleasedCode({ code, reason, pad: pad?.id }, 'other-alarm');
      if (isNewCard(member, alarm.code)) noteMaintenance(registry, member, atMs);
      takeAlarmEvent(member, alarm, atMs);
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
      if (event.phase === robot.phase && !isAsking(robot)) robot.restReason = event.restReason;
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
      // The robot keeps its place and its fence.
      robot.isRestarting = event.reason === 'restart';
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
  detectOverlap(registry, pad, atMs);
  pad.released = fenceOf(event) ?? pad.released;
  if (robot.stay?.pad === pad.id) endStay(registry, robot, atMs);
  // The turn of a robot that could not leave in time ends where it stands.
  if (!STILL_THERE.has(event.reason) || robot.place === 'away') {
    if (robot.corridors.delete(pad.id) && event.reason === 'done') notePassage(registry, pad);
    if (robot.lastPad === pad.id) setLastPad(registry, robot, null);
  }
  const lengthMs = stopStayTimer(robot, pad, fenceOf(event), atMs);
  return { of: 'stay', robot: robot.id, pad: pad.id, isCorridor: pad.corridor, lengthMs };
}

function restart(registry: Registry, member: RobotFacts | PadFacts, event: EventRecord): void {
  member.stopped = event.event === 'stop' ? String(event.reason ?? 'no reason given') : null;
  member.boot = event.boot;
  member.alarms = member.alarms.filter(({ from }) => from !== 'event');
  setLeader(registry, member, null, 0, null);
  registry.touch(member);
  if (member.kind === 'pads') return;
  if (event.event === 'boot') member.isRestarting = false;
  member.phaseMono = null;
  member.waitReport = null;
  endRequest(registry, member);
  endStay(registry, member, null);
  dropLengths(registry, member);
  markPadsDirty(registry, member);
}

function takeBody(registry: Registry, robot: RobotFacts, event: EventRecord, atMs: number): void {
  if (typeof event.phase !== 'string') return;
  setPhase(robot, event.phase, atMs);
  robot.phaseMono = event.mono;
  if (typeof event.battery === 'number' || event.battery === null) robot.battery = event.battery;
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
  const leaseMs = typeof event.until === 'number' ? Math.max(0, event.until - event.mono) : 0;
  const untilMs = typeof event.until === 'number' ? atMs + leaseMs : null;
  const fence = fenceOf(event);
  const { stay } = robot;
  const goesOn = stay?.pad === pad.id && isSameFence(stay.fence, fence);
  const lease = { untilMs, leaseMs, confirmedAtMs: event.event === 'renew' ? atMs : null };
  if (stay && goesOn) Object.assign(stay, lease);
  const isEntry = event.event === 'enter' && !event.resumed && !(goesOn && stay?.isWhole);
  const isOver = fence !== null && pad.released !== null && isSameFence(pad.released, fence);
  if (!isOver && (!goesOn || isEntry)) {
    const since = { sinceMs: atMs, mono: event.mono, isWhole: isEntry };
    beginStay(registry, robot, pad, { pad: pad.id, fence, ...since, ...lease });
  }
  detectOverlap(registry, pad, atMs);
  if (!isEntry) return null;
  const lengthMs = finishWait(registry, robot, pad, atMs);
  startStayTimer(robot, pad, fence, atMs);
  if (!pad.corridor) robot.entries += 1;
  pad.entries += 1;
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

function takeRelease(
  registry: Registry,
  pad: PadFacts,
  acceptor: RobotFacts | PadFacts,
  event: EventRecord,
  atMs: number,
): void {
  if (pad.grants.get(acceptor.id) === event.robot) setGrant(registry, pad, acceptor.id, null);
  const fence = fenceOf(event);
  if (acceptor.id === pad.id) pad.released = fence;
  const robot = typeof event.robot === 'string' ? registry.robots.get(event.robot) : undefined;
  // On a robot-guarded pad, the lease may expire at one guard only, and the majority outvotes one.
  const isSure =
    acceptor === pad ||
    acceptor === robot ||
    (isGuard(acceptor, pad) &&
      event.reason !== 'lease-over' &&
      admitted(registry, pad) !== event.robot);
  if (!robot?.stay || !isSure || robot.stay.pad !== pad.id) return;
  if (fence && robot.stay.fence && compareFences(robot.stay.fence, fence) > 0) return;
  endStay(registry, robot, event.reason === 'released' ? atMs : null);
}

function takeToken(
  registry: Registry,
  pad: PadFacts,
  member: RobotFacts | PadFacts,
  event: EventRecord,
  atMs: number,
): void {
  const fence = fenceOf(event);
  if (!fence) return;
  // A controller never holds the token that it issues.
  const minter = member.kind === 'robots' ? member.id : null;
  const holder = event.event === 'mint' ? minter : typeof event.to === 'string' ? event.to : null;
  const queue = Array.isArray(event.queue) ? (event.queue as string[]) : (pad.token?.queue ?? []);
  applyTokenReport(registry, pad, member, { fence, holder, queue }, atMs);
}

function fenceOf({ fence }: EventRecord): FencePair | null {
  if (!Array.isArray(fence)) return null;
  const [epoch, counter] = fence as unknown[];
  return typeof epoch === 'number' && typeof counter === 'number' ? [epoch, counter] : null;
}
