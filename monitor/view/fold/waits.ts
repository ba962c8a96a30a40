/** Tracks each robot's request for a pad, how long it waits, and why. */

import type { WaitReport } from '../../../src/runtime/reason-text.ts';
import { isAtPadPhase, isOffPadPhase } from '../members.ts';
import type { ReportedPhase } from '../telemetry.ts';
import type { WaitingView } from '../view.ts';
import type { Member, PadFacts, RobotFacts } from './facts.ts';
import { mayPrecede } from './message-order.ts';
import type { EventArrival, Registry, StateArrival } from './registry.ts';

/** A robot that changes queues may report `working` for an instant in between. */
const REQUEUE_MS = 500;

const ASKING: ReadonlySet<ReportedPhase | null> = new Set(['requesting', 'waiting']);

/** A robot that was removed from the swarm is never served. */
export function isAsking({ phase, member }: RobotFacts): boolean {
  return member && phase !== null && ASKING.has(phase);
}

export function beginRequest(arrival: EventArrival<RobotFacts>, pad: PadFacts): void {
  const { registry, member: robot, event, atMs } = arrival;
  const { mono, boot, seq, urgency } = event;
  const running = !pad.corridor && isSameWait(robot, boot, mono) && robot.waitTimer;
  const { sinceMs, hasGap } = running || { sinceMs: atMs, hasGap: false };
  leaveQueue(registry, robot);
  robot.waitTimer = {
    isForCorridor: pad.corridor,
    sinceMs,
    boot,
    hasGap,
    withdrawnMono: null,
    heard: { seq, atMs },
  };
  robot.ask = { pad: pad.id, sinceMs, mono, urgency: urgency ?? null };
  pad.askers.add(robot.id);
  registry.dirtyPads.add(pad);
}

/** A robot repeats its request when it becomes more urgent or changes queues. Its wait goes on. */
function isSameWait(robot: RobotFacts, boot: number, mono: number): boolean {
  const { waitTimer: timer } = robot;
  if (timer?.boot !== boot || timer.isForCorridor) return false;
  return timer.withdrawnMono === null ? isAsking(robot) : mono - timer.withdrawnMono < REQUEUE_MS;
}

/** States make up for lost events, except while the robot or the monitor is disconnected. */
export function checkWaitForGap(arrival: EventArrival<RobotFacts>, brokerSinceMs: number): void {
  const { member, event, atMs } = arrival;
  const { seq, boot } = event;
  const { waitTimer: timer, onlineSinceMs } = member;
  if (!timer) return;
  const hasReconnected = Math.max(onlineSinceMs ?? 0, brokerSinceMs) > timer.heard.atMs;
  timer.hasGap ||= boot !== timer.boot || (hasReconnected && seq > timer.heard.seq + 1);
  timer.heard = { seq, atMs };
}

/** Ends the request at an admission. Returns the length of the wait, or null if it does not count. */
export function finishWait(arrival: EventArrival<RobotFacts>, pad: PadFacts): number | null {
  const { registry, member: robot, atMs } = arrival;
  const { waitTimer: timer } = robot;
  endRequest(registry, robot);
  if (timer?.isForCorridor !== pad.corridor || timer.hasGap || timer.withdrawnMono !== null)
    return null;
  const sinceMs = countedFromMs(robot, timer.sinceMs);
  return sinceMs === null ? null : atMs - sinceMs;
}

/** The start of each wait in progress. */
export function waitStartsMs({ robots }: Registry, nowMs: number): number[] {
  const startsMs: number[] = [];
  for (const robot of robots.values()) {
    if (robot.wait === null || !robot.isUp) continue;
    const sinceMs = countedFromMs(robot, robot.wait.sinceMs ?? robot.phaseSeenAtMs ?? nowMs);
    if (sinceMs !== null) startsMs.push(sinceMs);
  }
  return startsMs;
}

/** A parked robot loses no work in a queue. */
function countedFromMs({ parkedBy, resumedAtMs }: RobotFacts, sinceMs: number): number | null {
  return parkedBy ? null : Math.max(sinceMs, resumedAtMs);
}

export function endRequest(registry: Registry, robot: RobotFacts): void {
  robot.waitTimer = null;
  leaveQueue(registry, robot);
}

function leaveQueue(registry: Registry, robot: RobotFacts): void {
  const { ask } = robot;
  if (!ask) return;
  robot.ask = null;
  const pad = registry.pads.get(ask.pad);
  if (!pad) return;
  pad.askers.delete(robot.id);
  registry.dirtyPads.add(pad);
}

/**
 * Ends the request if the robot's phase is not a waiting one: it gave up, or events were lost.
 * `changedMono` is when the phase began, which only an event tells.
 */
export function endRequestByPhase(
  registry: Registry,
  robot: RobotFacts,
  changedMono: number | null = null,
): void {
  const { phase, waitTimer: timer } = robot;
  if (phase === null || isAsking(robot)) return;
  leaveQueue(registry, robot);
  if (!timer || (timer.isForCorridor && isAtPadPhase(phase))) return;
  if (changedMono === null || !isOffPadPhase(phase)) robot.waitTimer = null;
  else timer.withdrawnMono ??= changedMono;
}

/** Ends the request according to a live state, unless that state may be older than the request. */
export function endRequestByState(arrival: StateArrival<RobotFacts>): void {
  const { registry, member: robot, state, atMs } = arrival;
  const { ask } = robot;
  if (ask && !mayPrecede({ atMs, mono: state.mono ?? null }, { atMs: ask.sinceMs, mono: ask.mono }))
    endRequestByPhase(registry, robot);
}

export function forgetRequestClock({ ask }: RobotFacts): void {
  if (ask) ask.mono = null;
}

/** Call after the member has left the registry. */
export function forgetRequests(registry: Registry, { kind, id }: Member): void {
  if (kind === 'pads') {
    for (const robot of registry.robots.values())
      if (robot.ask?.pad === id) endRequest(registry, robot);
  } else {
    for (const pad of registry.pads.values())
      if (pad.askers.delete(id)) registry.dirtyPads.add(pad);
  }
}

// Why a robot waits. Only states count: each `waiting` event is followed by one, and behind a
// gateway events arrive out of order.

/** A robot that approaches or leaves may still wait, for a corridor. */
const NOT_WAITING: ReadonlySet<ReportedPhase | null> = new Set([
  'working',
  'parked',
  'charging',
  'fault',
]);

export function takeWaitReport(robot: RobotFacts, report: WaitReport | null, atMs: number): void {
  const before = robot.waitReport;
  // A state that is published again must not restart the countdown.
  const isRepeat = before?.pad === report?.pad && before?.secondsLeft === report?.secondsLeft;
  robot.waitReport = report && { ...report, atMs: before && isRepeat ? before.atMs : atMs };
}

/** Updates the displayed wait reason from the robot's other facts and the time. */
export function settleWaiting(registry: Registry, robot: RobotFacts, nowMs: number): void {
  const waiting = waitingOf(robot, nowMs);
  if (isSame(waiting, robot.waiting)) return;
  for (const each of [robot.waiting, waiting]) {
    const pad = each && registry.pads.get(each.pad);
    if (pad) registry.dirtyPads.add(pad);
  }
  robot.waiting = waiting;
  registry.touch(robot);
}

function waitingOf(robot: RobotFacts, nowMs: number): WaitingView | null {
  const { waitReport, online, phase, stay } = robot;
  if (waitReport === null || online === false) return null;
  // Events may be ahead of the state.
  if (NOT_WAITING.has(phase) || stay?.pad === waitReport.pad) return null;
  const { pad, reason, position, secondsLeft = null, atMs } = waitReport;
  const elapsed = Math.floor((nowMs - atMs) / 1000);
  return { pad, reason, position, secondsLeft: secondsLeft && Math.max(0, secondsLeft - elapsed) };
}

function isSame(one: WaitingView | null, other: WaitingView | null): boolean {
  return one === other || JSON.stringify(one) === JSON.stringify(other);
}

/** What this robot reports as keeping it off the pad, other than the queue. */
export function obstacleOf(robot: RobotFacts | undefined, pad: PadFacts): WaitingView | null {
  const waiting = robot?.waiting;
  return waiting?.pad === pad.id && waiting.reason !== 'queue' ? waiting : null;
}

/** `obstacleOf` for all robots in the pad's queue, in queue order. */
export function obstaclesAt(registry: Registry, pad: PadFacts): WaitingView[] {
  return pad.queue.flatMap(({ robot }) => obstacleOf(registry.robots.get(robot), pad) ?? []);
}
