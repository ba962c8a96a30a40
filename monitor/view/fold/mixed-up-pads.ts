/** Relates the reports of a robot and two pads, if the robot has docked at the wrong one. */
import { alarmFix } from '../../../src/protocol/index.ts';
import type { Condition } from './alarm-board.ts';
import { subjectOf } from './alarm-context.ts';
import { isUp, type PadFacts, type RobotFacts } from './facts.ts';
import { alarmOf } from './take-alarms.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** The reports of one docking arrive within this time, even during a Wi-Fi stall. */
const TOGETHER_MS = 12_000;

export function mixUpId({ id }: RobotFacts): string {
  return `member-alarm:${id}:mixed-up`;
}

/** A robot that cannot tell pads apart has docked, and only another pad has detected it. */
export function mixedUpPads(robot: RobotFacts, zone: ZoneAnalysis): Condition | null {
  const { id, phaseSinceMs, lastPad } = robot;
  const touched = touchedInstead(robot, zone);
  const isSure = touched && zone.context.nowMs - phaseSinceMs! >= TOGETHER_MS;
  if (isSure) robot.mixUp = [lastPad!, touched.id];
  if ((!robot.mixUp && !touched) || alarmOf(robot, 'wrong-pad')) return null;
  const [intended, reached] = robot.mixUp ?? [lastPad!, touched!.id];
  return {
    ...subjectOf(robot),
    id: mixUpId(robot),
    kind: 'member-alarm',
    code: 'wrong-pad',
    severity: 'warning',
    pad: intended,
    text: `${id} was sent to ${intended}, but ${reached} detected it when it docked`,
    mend: alarmFix('wrong-pad', id, intended),
    // Until it is sure, the condition only holds back the alarms that it would explain.
    graceMs: robot.mixUp ? 0 : Number.POSITIVE_INFINITY,
    holdMs: 0,
  };
}

function touchedInstead(robot: RobotFacts, zone: ZoneAnalysis): PadFacts | undefined {
  const { phase, phaseSinceMs, lastPad } = robot;
  if (phase !== 'charging' || phaseSinceMs === null || !isUp(robot)) return undefined;
  const intended = zone.context.registry.pads.get(lastPad ?? '');
  if (intended?.contact !== false || !isUp(intended)) return undefined;
  return zone.pads.find(
    (pad) =>
      alarmOf(pad, 'pad-blocked') &&
      pad.contactSinceMs !== null &&
      Math.abs(pad.contactSinceMs - phaseSinceMs) < TOGETHER_MS,
  );
}
