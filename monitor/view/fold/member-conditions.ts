/** Alarm conditions of a single member: silence, its own alarms, clock drift and a low battery. */
import { waitText } from '../../../src/runtime/reason-text.ts';
import type { Condition } from './alarm-board.ts';
import { type AlarmContext, NO_SUBJECT } from './alarm-context.ts';
import {
  isAcknowledged,
  type MemberFacts,
  nameOf,
  type PadFacts,
  type RobotFacts,
  type ZoneFacts,
} from './facts.ts';
import { isAsking } from './waits.ts';

/** A connection that drops and returns immediately raises no alarm. */
const OFFLINE_GRACE_MS = 1000;
/**
 * A stopping broker sends all members' last wills just before its clients notice the disconnect.
 */
const BROKER_ENDS_MS = 500;
/** After a broker restart, clients retry at least every 5 s, and connecting may take as long. */
const BROKER_RETURNS_MS = 15_000;
/** How long an alarm that was only sent as an event is shown. */
const EVENT_ALARM_SHOWN_MS = 60_000;
/** How long a clock step is shown. */
const JUMP_SHOWN_MS = 600_000;

export function memberConditions(
  member: RobotFacts | PadFacts,
  context: AlarmContext,
): Condition[] {
  const found: (Condition | null)[] = [
    silence(member, context),
    ownAlarm(member, context),
    clockDrift(member, context),
    member.kind === 'robots' ? criticalWait(member, context) : null,
  ];
  return found.filter((condition) => condition !== null);
}

function aboutOf(member: MemberFacts) {
  const pad = member.kind === 'pads' ? member.id : null;
  return { ...NO_SUBJECT, zone: member.zone, member: member.id, pad };
}

function silence(member: RobotFacts | PadFacts, context: AlarmContext): Condition | null {
  const { nowMs, broker, startedAtMs, silentAfterMs } = context;
  const { id, online, signAtMs } = member;
  const isPad = member.kind === 'pads';
  if (isAcknowledged(member) || (!isPad && !member.member)) return null;
  const common = {
    ...aboutOf(member),
    id: `member-silent:${id}`,
    kind: 'member-silent',
    // A missing pad stops robots from charging, but a missing robot does not.
    severity: isPad ? 'critical' : 'warning',
    holdMs: 0,
  } as const;
  if (online === false) {
    if (mayComeBack(member, context)) return null;
    const away = { ...common, sinceMs: member.onlineSinceMs, graceMs: OFFLINE_GRACE_MS };
    const lastPad =
      isPad || member.lastPad === null ? null : context.registry.pads.get(member.lastPad);
    if (lastPad) {
      const where = nameOf(lastPad);
      return {
        ...away,
        pad: lastPad.id,
        severity: 'critical',
        graceMs: BROKER_ENDS_MS,
        text: `${id} went silent on ${where} and may still stand there`,
        mend: `Go and look at ${where}. If ${id} has only lost its network, it continues by itself. Otherwise start it again, and it drives off; or move it away, and press "I have looked" at ${id}.`,
      };
    }
    if (isAllSilent(member, context)) return null;
    const stopped = member.stopped === null ? null : `${id} was switched off (${member.stopped})`;
    const mend = `Look at its power and its network, and start it again.`;
    const mayStillServe = context.outlastTelemetry?.has(member.zone ?? '');
    const effect = mayStillServe
      ? 'it is off, or serves robots over another link'
      : 'nobody can charge there';
    return isPad
      ? {
          ...away,
          text: stopped ?? `Pad ${id} is silent: ${effect}`,
          mend: `${mend} Robots go to other pads meanwhile. If it stays off for good: press "Write off" at ${id}.`,
        }
      : {
          ...away,
          text: stopped ?? `${id} went silent`,
          mend: `${mend} If it stays off for good: press "I have looked" at ${id}.`,
        };
  }
  // A robot-guarded pad has no process. Members that others only mention may use another broker.
  const wasHeard = online !== null || signAtMs !== null;
  if (!wasHeard && (!member.expected || (isPad && member.guard === 'robots'))) return null;
  const quietSinceMs = Math.max(signAtMs ?? startedAtMs, broker.sinceMs);
  if (nowMs - quietSinceMs <= silentAfterMs) return null;
  return {
    ...common,
    text: wasHeard
      ? `${id} is connected and says nothing: it may have hung`
      : `${id} is in the swarm file and has never been heard`,
    mend: wasHeard
      ? `Look at the log of ${id}, and start it again.`
      : `Start ${id}, and see that its telemetry goes to this broker; or take it out of the swarm file.`,
    graceMs: 0,
    sinceMs: quietSinceMs,
  };
}

/** If the whole zone is silent, one alarm covers all its members (zone-conditions.ts). */
function isAllSilent({ zone: id }: MemberFacts, { registry }: AlarmContext): boolean {
  const zone = id === null ? undefined : registry.zones.get(id);
  return zone !== undefined && silentTogether(zone).length > 0;
}

/** A zone's offline members, if there are at least two and no member is online. */
export function silentTogether({ online, members }: ZoneFacts): MemberFacts[] {
  if (online > 0) return [];
  const silent = [...members].filter((member) => member.online === false);
  return silent.length > 1 ? silent : [];
}

/**
 * After a restart of the broker or the monitor, members appear offline until they reconnect. The
 * broker alarm covers that period.
 */
export function mayComeBack(
  { onlineSinceMs, signAtMs }: MemberFacts,
  context: AlarmContext,
): boolean {
  const { nowMs, broker, brokerLostAtMs } = context;
  const wasBack = signAtMs !== null && signAtMs >= broker.sinceMs;
  if (wasBack || nowMs - broker.sinceMs >= BROKER_RETURNS_MS) return false;
  return onlineSinceMs === null || onlineSinceMs >= brokerLostAtMs - BROKER_ENDS_MS;
}

export function isRedundancyAlarm(alarm: string | null): alarm is string {
  return alarm?.startsWith('redundancy ') ?? false;
}

function ownAlarm(member: MemberFacts, { nowMs }: AlarmContext): Condition | null {
  const { id, fault, alarm, cried, online } = member;
  if (online === false) return null;
  const recent = cried !== null && nowMs - cried.atMs < EVENT_ALARM_SHOWN_MS ? cried.reason : null;
  // One alarm covers all members that have lost the same link (zone-conditions.ts).
  const reason = fault ?? (isRedundancyAlarm(alarm) ? null : alarm) ?? recent;
  if (reason === null) return null;
  return {
    ...aboutOf(member),
    id: `member-alarm:${id}`,
    kind: 'member-alarm',
    severity: fault === null ? 'warning' : 'critical',
    text: reason.includes(id) ? reason : `${id}: ${reason}`,
    mend: fixFor(reason),
    graceMs: 0,
    holdMs: 2000,
  };
}

function clockDrift(member: MemberFacts, { nowMs, driftBoundPpm }: AlarmContext): Condition | null {
  const { id, clock } = member;
  const drift = clock.minDriftPpm;
  const { jump } = clock;
  const common = {
    ...aboutOf(member),
    id: `clock-drift:${id}`,
    kind: 'clock-drift',
    severity: 'warning',
    graceMs: 0,
    holdMs: 60_000,
  } as const;
  if (Math.abs(drift) > driftBoundPpm)
    return {
      ...common,
      text: `The clock of ${id} runs too ${drift > 0 ? 'fast' : 'slow'}: by more than ${secondsADay(driftBoundPpm)} s a day`,
      mend: `Two robots could meet on a pad. Stop ${id} and look at its board, or allow for such clocks (drift in the swarm file) and start the whole swarm anew.`,
    };
  if (!jump || nowMs - jump.atMs > JUMP_SHOWN_MS) return null;
  const seconds = Math.abs(jump.byMs / 1000).toFixed(1);
  const way = jump.byMs < 0 ? 'stood still for' : 'went forward by';
  return {
    ...common,
    sinceMs: jump.atMs,
    text: `The clock of ${id} ${way} ${seconds} s at once`,
    mend: `See that the computer of ${id} never sleeps: while its clock stands still it may stay on a pad that is another one's by then.`,
  };
}

function secondsADay(ppm: number): number {
  return Math.round(ppm * 0.0864);
}

function criticalWait(robot: RobotFacts, { criticalBelow }: AlarmContext): Condition | null {
  const { id, battery, wait, waiting, online } = robot;
  if (battery === null || battery > criticalBelow || online === false) return null;
  if (wait === null && !isAsking(robot)) return null;
  const where = wait === null ? 'a pad' : `pad ${wait.pad}`;
  const hint = waiting && waitText(waiting).hint;
  return {
    ...aboutOf(robot),
    id: `robot-critical-waiting:${id}`,
    kind: 'robot-critical-waiting',
    severity: 'critical',
    pad: wait?.pad ?? null,
    text: `${id} waits for ${where} with only ${Math.floor(battery)} % left`,
    mend: hint
      ? `${hint} If that takes too long, charge ${id} by hand.`
      : `Send somebody else off a pad ("Release" at that robot), or charge ${id} by hand.`,
    graceMs: 0,
    holdMs: 3000,
  };
}

const FIXES: readonly (readonly [words: RegExp, mend: string])[] = [
  // The first match wins, so specific patterns precede general ones.
  [
    /old copy of its state/,
    'Do not restore state files from a backup. A pad recovers automatically; take a robot back in with roost member replace (docs/run/failures.md, A lost disk).',
  ],
  [
    /no majority.*each pad serves/,
    'Pads with a controller need no leader. One is elected when more than half of the robots are on and hear each other.',
  ],
  [/no majority/, 'Switch on more than half of the robots, and check that they hear each other.'],
  [
    /lost its state/,
    'It goes on by itself as far as it may; see docs/run/failures.md, A lost disk.',
  ],
  [
    /too few others answer/,
    'Bring it near the others once, and switch on those that are off: it has to get through to most of them.',
  ],
  [
    /stands on the pad without a lease/,
    'Remove what is on the pad. If it is a robot with a flat battery, press "Wake a flat robot" at the pad.',
  ],
  [
    /two leaders in epoch/,
    'Stop the swarm, look for clones and restored state files, then start a new swarm.',
  ],
  [/does not come onto its contacts/, 'Look where the robot is, and at the contacts.'],
  [/waits to try a pad again/, 'Its last turn failed: see its log. It retries automatically.'],
  [/has parked and waits/, 'Let others make room; if it stays, charge it by hand.'],
  [/brings itself no further/, 'Let it go on (resume), or fetch it.'],
  [/no charge flows/, 'Look at contacts, fuse and charger of the pad.'],
  [/gauge does not rise/, "Look at the robot's battery gauge."],
  [/^lifted off the pad/, 'Set it onto a pad, or tell it to go on (resume).'],
  [
    /did not reach .* was called off/,
    'Clear its way. If the trip takes that long, set charging.approachMs.',
  ],
  [
    /and still blocks/,
    'Free the robot or carry it off. No other robot gets the pad until it has left.',
  ],
  [/without a turn/, "If this repeats, switch off the robot's own return to the dock."],
  [/^the battery gauge/, "Check the robot's battery gauge (docs/run/supervision.md)."],
  [/^the dock signal/, "Check the robot's dock sensor."],
  [/cannot dock/, 'Look at the docking aid.'],
  [
    /wire version/,
    'Members of two releases do not hear each other: give all the same one (roost flash; docs/inside/wire.md, Versions).',
  ],
];

const DEFAULT_FIX =
  'Look at it, and at its log; docs/run/alarms.md has more of it, docs/run/not-charging.md what to look at in which order.';

/** The suggested fix for a member's own alarm, matched by its text (docs/run/alarms.md). */
function fixFor(reason: string): string {
  return FIXES.find(([pattern]) => pattern.test(reason))?.[1] ?? DEFAULT_FIX;
}
