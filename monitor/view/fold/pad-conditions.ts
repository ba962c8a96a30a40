/** Alarm conditions of a pad that its controller does not report itself. */

import { advise, roost } from '../../../src/protocol/fix.ts';
import { alarmFix } from '../../../src/protocol/index.ts';
import { alarmId, reportedAlarmId } from '../alarm-records.ts';
import { formatList, formatWholeSeconds, waitText } from '../format.ts';
import { isPassive } from '../guards.ts';
import { isOnCable } from '../members.ts';
import { type Condition, condition } from './condition.ts';
import { nameOf, type PadFacts, type RobotFacts } from './facts.ts';
import { restartStall } from './queues.ts';
import { lengthsFor } from './stay-lengths.ts';
import { alarmOf, deadPadOf } from './take-alarms.ts';
import { noteMixUp } from './visits.ts';
import { causesOfSilence, isBeingServed, waitAdvice } from './wait-conditions.ts';
import { obstaclesAt } from './waits.ts';
import { sentence, type ZoneAnalysis } from './zone-analysis.ts';

/** Two robots on a pad is serious, so the alarm stays long enough to be noticed. */
const OVERLAP_SHOWN_MS = 60_000;
/** The broker needs this long to notice a controller that has lost power. */
const KEEPALIVE_MS = 15_000;
const HOUR_MS = 3_600_000;
/** A stay is too long after twice the longest recent one, but not before this. */
const MIN_LONG_STAY_MS = 2 * HOUR_MS;
/** The limit until `MIN_STAYS` stays have been seen. */
const DEFAULT_LONG_STAY_MS = 6 * HOUR_MS;
const MIN_STAYS = 3;

export function overlap(pad: PadFacts, { context }: ZoneAnalysis): Condition | null {
  const { crowded } = pad;
  if (!crowded || context.nowMs - crowded.atMs >= OVERLAP_SHOWN_MS) return null;
  return condition('two-on-a-pad', pad, {
    text: `${formatList(crowded.robots)} reported using ${nameOf(pad)} at the same time`,
    fix: `Check ${pad.id}. If only one robot is there, messages were late or lost: the timeline shows what each reported.`,
  });
}

/** An obstacle has its own alarm, which lists the waiting robots. The queue recovers after it. */
export function updateStall(pad: PadFacts, zone: ZoneAnalysis): void {
  if (pad.stalledSinceMs !== null && zone.obstacleAt(pad)) restartStall(pad, zone.context.nowMs);
}

export function stalledQueue(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  const { registry, nowMs, tokenBoundMs, broker } = zone.context;
  const { token, stalledSinceMs } = pad;
  if (stalledSinceMs === null || pad.isBehindGateway) return null;
  const [wait] = obstaclesAt(registry, pad);
  // Robots that cannot reach the pad keep passing the token, which is no progress.
  const movedAtMs = wait?.reason === 'pad-unreachable' ? 0 : (token?.sinceMs ?? 0);
  const sinceMs = Math.max(stalledSinceMs, movedAtMs, broker.sinceMs);
  if (nowMs - sinceMs <= tokenBoundMs) return null;
  const effects = zone.waitsAt(pad);
  if (effects.length === 0) return null;
  const reported = wait && waitText(wait);
  const queued = pad.queue.flatMap(({ robot }) => registry.robots.get(robot) ?? []);
  const holder = token?.holder ?? null;
  const turn = holder === null ? 'no robot has the turn' : `${holder} has the turn`;
  return condition('queue-stalled', pad, {
    member: reported ? null : holder,
    text: `The queue for ${nameOf(pad)} is not moving: ${reported?.label ?? turn}`,
    fix: (wait && waitAdvice(wait, zone)) ?? stallHint(pad),
    effects,
    causes: [
      ...causesOfSilence(wait?.reason, zone),
      ...[pad, ...queued].map((one) => alarmId('radio-silent', one)),
    ],
    graceMs: wait?.reason === 'pad-unreachable' ? KEEPALIVE_MS : 0,
    sinceMs,
  });
}

function stallHint(pad: PadFacts): string {
  return isPassive(pad)
    ? 'Check that more than half of the robots are running and can hear each other.'
    : `Check that ${pad.id} and the waiting robots can hear each other, and that all run the same release.`;
}

/** A robot keeps the pad for much longer than usual while others wait. */
export function longStay(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  const { occupant, queue } = pad;
  const { nowMs } = zone.context;
  if (!occupant || queue.length === 0 || nowMs - occupant.sinceMs <= MIN_LONG_STAY_MS) return null;
  const staysMs = lengthsFor(pad, zone.context.registry.robots.get(occupant.robot));
  const limitMs =
    staysMs.length < MIN_STAYS
      ? DEFAULT_LONG_STAY_MS
      : Math.max(MIN_LONG_STAY_MS, 2 * Math.max(...staysMs));
  if (nowMs - occupant.sinceMs <= limitMs || zone.obstacleAt(pad)) return null;
  if (queue.every(({ robot }) => canAffordToWait(robot, zone))) return null;
  return condition('long-stay', pad, {
    member: occupant.robot,
    text: `${occupant.robot} has occupied ${nameOf(pad)} for over ${formatWholeSeconds(limitMs)}`,
    fix: advise`Check that its battery level is rising. Run ${roost('release', occupant.robot)} to free the pad.`,
    effects: zone.waitsAt(pad),
    causes: [reportedAlarmId(occupant.robot), reportedAlarmId(pad.id)],
  });
}

/** A parked robot loses no work in a queue, so its wait matters only once its battery is low. */
function canAffordToWait(id: string, zone: ZoneAnalysis): boolean {
  const robot = zone.context.registry.robots.get(id);
  return !!robot?.parkedBy && (robot.battery ?? 0) > zone.rulesOf(robot).requestBelow;
}

/** A pad is out of service on purpose. That is an alarm only if it leaves a robot without a pad. */
export function outOfService(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  if (pad.service === 'open') return null;
  const starving = zone.robots.filter((robot) => {
    const { battery, held } = robot;
    if (battery === null || battery > zone.rulesOf(robot).requestBelow) return false;
    // A robot that has run empty still needs the pad.
    const isFlat = battery <= zone.rulesOf(robot).criticalBelow && robot.stopped === null;
    if (held || isOnCable(robot) || isBeingServed(robot)) return false;
    if (robot.isDown && (!isFlat || robot.isAcknowledged)) return false;
    // A robot counts at one pad only, so that several closed pads raise one alarm.
    return zone.obstaclesFor(robot).find(({ closed }) => closed)?.closed === pad;
  });
  if (starving.length === 0) return null;
  const isUrgent = starving.some((robot) => robot.battery! <= zone.rulesOf(robot).criticalBelow);
  const name = pad.corridor ? 'Corridor' : 'Pad';
  const [needs] = sentence(starving, 'needs', 'need', 'a charge');
  return condition('pad-out-of-service', pad, {
    text: `${name} ${pad.id} is out of service, and ${needs}`,
    fix: advise`Run ${roost('resume', pad.id)} to put it back into service.`,
    effects: zone.effectsOf([pad], `while ${pad.id} is out of service`),
    mode: starving.every((one) => one.isUnconfirmed) ? 'unconfirmed' : undefined,
    graceMs: isUrgent || zone.context.isSnapshot ? 0 : undefined,
  });
}

/** One robot that gets no charge may be at fault itself. Several point to the pad. */
export function noCharge(pad: PadFacts, zone: ZoneAnalysis): Condition | null {
  const robots = zone.uncharged.filter((robot) => !robot.mixUp && deadPadOf(robot) === pad.id);
  if (robots.length < 2) return null;
  return condition('pad-not-charging', pad, {
    text: `Pad ${pad.id} has failed to charge ${formatList(robots.map(({ id }) => id))}`,
    fix: `Check the charger, the fuse and the contacts of ${pad.id}.`,
    effects: zone.effectsOf([pad], `while ${pad.id} delivers no power`),
    causes: [alarmId('member-offline', pad)],
  });
}

/** The reports of one docking arrive within this time, even during a Wi-Fi stall. */
const SAME_DOCKING_MS = 12_000;

/** Remembers a mix-up once the intended pad has had time to detect the robot. */
export function updateMixUps(pad: PadFacts, zone: ZoneAnalysis): void {
  if (pad.contact !== false) return;
  const { registry, nowMs } = zone.context;
  for (const id of pad.lastOn) {
    const robot = registry.robots.get(id);
    const touched = robot && touchedInstead(robot, zone);
    if (touched && nowMs - robot.phaseSinceMs! >= SAME_DOCKING_MS) noteMixUp(robot, pad, touched);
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
  if (phase !== 'charging' || phaseSinceMs === null || !robot.isUp) return undefined;
  const intended = zone.context.registry.pads.get(lastPad ?? '');
  if (intended?.contact !== false || !intended.isUp) return undefined;
  return zone.pads.find(
    (pad) =>
      alarmOf(pad, 'pad-blocked') &&
      pad.contactSinceMs !== null &&
      Math.abs(pad.contactSinceMs - phaseSinceMs) < SAME_DOCKING_MS,
  );
}
