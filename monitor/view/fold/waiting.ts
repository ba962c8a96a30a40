/**
 * Why a robot waits. Only states count: each `waiting` event is followed by one, and behind a
 * gateway events arrive out of order.
 */
import type { WaitReport } from '../../../src/runtime/reason-text.ts';
import type { ReportedPhase } from '../telemetry.ts';
import type { WaitingView } from '../view.ts';
import type { PadFacts, RobotFacts } from './facts.ts';
import type { Registry } from './registry.ts';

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
