/**
 * What robots' visits show about pads. A robot drops its alarm about a pad when another pad works,
 * so the monitor keeps that alarm until a visit shows that the first one works too.
 */

import { UNREACHED_CODES } from '../alarm-traits.ts';
import { hasController } from '../guards.ts';
import type { ListedAlarm, PadFacts, RobotFacts } from './facts.ts';
import type { Registry } from './registry.ts';
import { dropAlarms } from './take-alarms.ts';
import { isAsking } from './waits.ts';

/** A gain of this many points is more than a gauge's noise. */
const PROOF_PERCENT = 5;
/** A gauge that follows the charger's voltage has jumped within this time. */
const SETTLE_MS = 30_000;

/** Call after each state of the robot. */
export function noteVisit(registry: Registry, robot: RobotFacts, atMs: number): void {
  const { phase, battery, lastPad, phaseSeenAtMs } = robot;
  if (!isAsking(robot)) robot.firstChoice = null;
  const pad = phase === 'charging' ? registry.pads.get(lastPad ?? '') : undefined;
  if (!pad) return;
  if (robot.visit?.pad !== pad.id || atMs - (phaseSeenAtMs ?? atMs) < SETTLE_MS)
    robot.visit = { pad: pad.id, fromPercent: battery };
  if (pad.contact === false) return;
  const hasGained = (battery ?? 0) - (robot.visit.fromPercent ?? 100) >= PROOF_PERCENT;
  const isRight = battery === null ? pad.contact === true : hasGained;
  if (isRight && robot.mixUp?.includes(pad.id)) robot.mixUp = null;
  const isDisproved = ({ from, code, pad: id }: ListedAlarm): boolean =>
    from === 'kept' && id === pad.id && (hasGained || UNREACHED_CODES.includes(code as never));
  for (const member of registry.membersIn(pad.zone)) dropAlarms(member, isDisproved);
}

export function noteMixUp(robot: RobotFacts, intended: PadFacts, reached: PadFacts): void {
  robot.mixUp = [intended.id, reached.id];
}

export function noteRequest(robot: RobotFacts, pad: PadFacts): void {
  const isFree = hasController(pad) && !pad.corridor && pad.guests.size === 0;
  if (isFree) robot.firstChoice ??= { pad, entries: pad.entries };
}

/** A robot that another pad has admitted has a working radio, so its first choice has none. */
export function noteAdmission(robot: RobotFacts, atMs: number): void {
  const { pad, entries } = robot.firstChoice ?? {};
  if (pad && pad.entries === entries)
    pad.passedOver = { firstMs: pad.passedOver?.firstMs ?? atMs, lastMs: atMs };
  robot.firstChoice = null;
}

export function forgetPassedOver(pad: PadFacts): void {
  pad.passedOver = null;
}
