/** Relates the reports of a robot and two pads, if the robot has docked at the wrong one. */
import { alarmFix } from '../../../src/protocol/index.ts';
import { type Condition, condition } from './condition.ts';
import { isUp, type PadFacts, type RobotFacts } from './facts.ts';
import { alarmOf } from './take-alarms.ts';
import { noteMixUp } from './visits.ts';
import type { ZoneAnalysis } from './zone-analysis.ts';

/** The reports of one docking arrive within this time, even during a Wi-Fi stall. */
const TOGETHER_MS = 12_000;

/** Remembers a mix-up once the intended pad has had time to detect the robot. */
export function updateMixUps(pad: PadFacts, zone: ZoneAnalysis): void {
  if (pad.contact !== false) return;
  const { registry, nowMs } = zone.context;
  for (const id of pad.lastOn) {
    const robot = registry.robots.get(id);
    const touched = robot && touchedInstead(robot, zone);
    if (touched && nowMs - robot.phaseSinceMs! >= TOGETHER_MS) noteMixUp(robot, pad, touched);
  }
}

/** A robot that cannot tell pads apart has docked, and only another pad has detected it. */
export function mixedUpPads(robot: RobotFacts, zone: ZoneAnalysis): Condition | null {
  const { id, lastPad } = robot;
  const touched = touchedInstead(robot, zone);
  if ((!robot.mixUp && !touched) || alarmOf(robot, 'wrong-pad')) return null;
  const [intended, reached] = robot.mixUp ?? [lastPad!, touched!.id];
  return condition('wrong-pad', robot, {
    pad: intended,
    text: `${id} was sent to ${intended}, but ${reached} detected it when it docked`,
    fix: alarmFix('wrong-pad', id, intended),
    // Until it is sure, the condition only holds back the alarms that it would explain.
    graceMs: robot.mixUp ? 0 : Number.POSITIVE_INFINITY,
  });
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
