/**
 * What robots' visits show about pads. A robot drops its alarm about a pad when another pad works,
 * so the monitor keeps that alarm until a visit shows that the first one works too.
 */
import type { RobotFacts } from './facts.ts';
import type { Registry } from './registry.ts';
import { UNREACHED_CODES } from './take-alarms.ts';

/** A gain of this many points is more than a gauge's noise. */
const PROOF_PERCENT = 5;
/** A gauge that follows the charger's voltage has jumped within this time. */
const SETTLE_MS = 30_000;

/** Call after each state of the robot. */
export function noteVisit(registry: Registry, robot: RobotFacts, atMs: number): void {
  const { phase, battery, lastPad, phaseSeenAtMs } = robot;
  const pad = phase === 'charging' ? registry.pads.get(lastPad ?? '') : undefined;
  if (!pad) return;
  if (robot.visit?.pad !== pad.id || atMs - (phaseSeenAtMs ?? atMs) < SETTLE_MS)
    robot.visit = { pad: pad.id, fromPercent: battery };
  if (pad.contact === false) return;
  const hasGained = (battery ?? 0) - (robot.visit.fromPercent ?? 100) >= PROOF_PERCENT;
  const isRight = battery === null ? pad.contact === true : hasGained;
  if (isRight && robot.mixUp?.includes(pad.id)) robot.mixUp = null;
  for (const member of registry.zones.get(pad.zone ?? '')?.members ?? []) {
    if (member.alarms.length === 0) continue;
    member.alarms = member.alarms.filter(
      ({ from, code, pad: id }) =>
        from !== 'kept' || id !== pad.id || !(hasGained || UNREACHED_CODES.includes(code as never)),
    );
  }
}
