/** Keeps what each member has last reported about itself, in a state or an event. */

import { sum } from '../../../src/common/sum.ts';
import { PROGRAM_CODES } from '../../../src/runtime/software.ts';
import type { EventRecord } from '../../../src/runtime/trace.ts';
import type { MemberState, Reported, ReportedPhase } from '../telemetry.ts';
import type { Member, PadFacts, RobotFacts } from './facts.ts';
import { mayPrecede } from './message-order.ts';
import type { EventArrival, Registry, StateArrival } from './registry.ts';
import { isAsking, takeWaitReport } from './waits.ts';

/** How long the counts of received frames are kept. */
export const HEARING_MS = 60_000;
/** One minute of samples at ten states a second. */
const MAX_HEARING = 600;

const JITTER_MS = 1000;

export function takeCommon({ registry, member, state, retained, atMs }: StateArrival): void {
  const { boot = null, standing = null, fault = null, via = null } = state;
  const { leader = null, epoch = null, at = member.at, health, links = null } = state;
  Object.assign(member, { boot, standing, fault, via, at, links });
  member.isStarting = state.isStarting ?? false;
  member.pads = state.pads ?? [];
  member.roster = state.roster ?? null;
  member.history = state.history ?? null;
  member.claimsMembership = state.member ?? true;
  registry.names.take(member.id, state.name ?? null);
  member.health = {
    ...member.health,
    retries: health?.retries ?? null,
    roundTripMs: health?.roundTripMs ?? null,
    tokenAgeMs: health?.tokenAgeMs ?? {},
  };
  setLeader(registry, member, leader, epoch, retained ? null : atMs);
}

/** `atMs` is null for a retained state. */
export function setLeader(
  registry: Registry,
  member: Member,
  leader: string | null,
  epoch: number | null,
  atMs: number | null,
): void {
  if (leader !== member.id || atMs === null) member.leadsSinceMs = null;
  else if (member.leadsSinceMs === null || member.epoch !== epoch) member.leadsSinceMs = atMs;
  if (member.epoch !== null && (member.leader !== leader || member.epoch !== epoch))
    member.leaderChangedAtMs = atMs;
  member.leader = leader;
  member.epoch = epoch;
  registry.touch(member);
  registry.markZoneDirty(member);
}

export function takeFrames(arrival: StateArrival): CounterIncrease | null {
  const { member, state, retained, atMs } = arrival;
  const { frames } = state;
  if (!frames) return null;
  const growth = retained ? null : increaseOf(member.frames, frames);
  member.frames = frames;
  const total = (counts?: Readonly<Record<string, number>>) =>
    counts ? sum(Object.values(counts)) : null;
  const { sent, heard, dropped = {} } = frames;
  member.health = { ...member.health, sent: total(sent), heard: total(heard), dropped };
  if (growth && growth.misfits + growth.taken > 0) {
    const { misfits, taken } = growth;
    member.hearing.push({ atMs, misfits, taken });
    while (member.hearing.length > MAX_HEARING || atMs - member.hearing[0]!.atMs > HEARING_MS)
      member.hearing.shift();
  }
  return growth;
}

export function takePad(pad: PadFacts, state: MemberState, atMs: number | null): void {
  const { phase = null, power = null, contact = null, waking = false } = state;
  if (contact !== pad.contact) pad.contactSinceMs = atMs;
  Object.assign(pad, { phase, power, contact, waking });
}

export function takeRobot(arrival: StateArrival<RobotFacts>): void {
  const { member: robot, state, retained, atMs } = arrival;
  const { phase = null, battery = null, place = null, charging = null, held = false } = state;
  Object.assign(robot, { place, charging, held, standby: state.standby ?? false });
  if (robot.parkedBy && !state.parkedBy) robot.resumedAtMs = atMs;
  robot.disabled = state.disabled ?? false;
  robot.parkedBy = state.parkedBy ?? null;
  robot.runSeconds = state.runSeconds;
  robot.chargeSeconds = state.chargeSeconds;
  robot.batteryFacts = state.batteryFacts ?? undefined;
  robot.working = state.working ?? false;
  robot.requests = state.requests ?? undefined;
  takeAvailability(arrival);
  takeAdmissions(arrival);
  const waiting = state.waiting ?? null;
  // The age of a retained countdown is unknown.
  takeWaitReport(robot, waiting && retained ? { ...waiting, secondsLeft: null } : waiting, atMs);
  if (!retained && isOlder(robot, state.mono ?? null, atMs)) return;
  // A parked robot gives its reason only in the `body` event.
  if (phase !== 'parked' || robot.phase !== 'parked') robot.restReason = state.restReason;
  robot.battery = battery;
  setPhase(robot, phase, atMs, !retained && robot.phase !== null);
  takeChargeEnd(robot, retained ? undefined : state.chargeSecondsLeft, atMs);
}

/** Only a live state reveals how wrong the member's clock is. Its delay must not move the time. */
function takeAdmissions(arrival: StateArrival<RobotFacts>): void {
  const { member: robot, state, retained, atMs: nowMs } = arrival;
  const { admittedAtMs = {}, t } = state;
  const errorMs = retained || t === undefined ? 0 : nowMs - t;
  const times = Object.entries(admittedAtMs).map(([pad, reportedMs]) => {
    const atMs = Math.round(Math.min(nowMs, reportedMs + errorMs));
    const knownMs = robot.admittedAtMs.get(pad) ?? Number.NaN;
    return [pad, Math.abs(atMs - knownMs) < JITTER_MS ? knownMs : atMs] as const;
  });
  robot.admittedAtMs = new Map(times);
}

/** The age of a retained countdown is unknown, and a repeated one must not restart. */
function takeAvailability(arrival: StateArrival<RobotFacts>): void {
  const { member: robot, state, retained, atMs: nowMs } = arrival;
  const reason = state.unavailableReason ?? null;
  const seconds = retained ? undefined : (state.availableInSeconds ?? state.availableForSeconds);
  if (state.available === undefined) robot.availability = undefined;
  else if (reason !== robot.availability?.reason || seconds !== robot.availability.seconds)
    robot.availability = { reason, seconds, untilMs: nowMs + 1000 * (seconds ?? 0) };
}

/** A gateway repeats its last state, which must not restart the countdown. */
function takeChargeEnd(robot: RobotFacts, secondsLeft: number | undefined, nowMs: number): void {
  if (secondsLeft === robot.chargeEnd?.secondsLeft) return;
  robot.chargeEnd = secondsLeft ? { secondsLeft, atMs: nowMs + 1000 * secondsLeft } : undefined;
}

/** Whether the state may predate the event that reported the robot's phase. */
function isOlder({ phaseMono, phaseSinceMs }: RobotFacts, mono: number | null, atMs: number) {
  if (phaseMono === null) return false;
  return mayPrecede({ atMs, mono }, { atMs: phaseSinceMs ?? 0, mono: phaseMono });
}

function setPhase(
  robot: RobotFacts,
  phase: ReportedPhase | null,
  atMs: number,
  isNew = true,
): void {
  if (robot.phase === phase) return;
  robot.phase = phase;
  robot.chargeEnd = undefined;
  robot.phaseSinceMs = isNew ? atMs : null;
  robot.phaseSeenAtMs = atMs;
}

export function takeBodyReport(arrival: EventArrival<RobotFacts>, phase: ReportedPhase): void {
  const { member: robot, event, atMs } = arrival;
  const { battery, mono, restReason } = event;
  setPhase(robot, phase, atMs);
  robot.phaseMono = mono;
  if (battery !== undefined) robot.battery = battery;
  if (!isAsking(robot)) robot.restReason = restReason;
}

/** A robot that exits for a restart keeps its place and its fence. */
export function takeExitReason(robot: RobotFacts, { reason }: EventRecord): void {
  robot.isRestarting = reason === 'restart';
}

export function takeBootOrStop({ registry, member, event }: EventArrival): void {
  member.boot = event.boot;
  setLeader(registry, member, null, 0, null);
  if (member.kind === 'pads') return;
  if (event.event === 'boot') noteNewBoot(member);
  else member.phaseMono = null;
}

export function noteNewBoot(robot: RobotFacts): void {
  robot.isRestarting = false;
  robot.phaseMono = null;
}

/** An offline member neither leads nor powers a pad. */
export function endClaims(member: Member): void {
  if (member.kind === 'pads') member.waking = false;
  member.leadsSinceMs = null;
}

/** Call after the state's alarms have been taken. */
export function takeSoftware({ member, state, retained, atMs: nowMs }: StateArrival): void {
  const { software, programError: reported, via, t = nowMs } = state;
  member.software = software ?? null;
  // Gateways report an error only while it lasts.
  const text =
    reported || via === undefined
      ? reported?.text
      : member.alarms.find(
          ({ code, from }) => (from === 'state' || from === 'fault') && PROGRAM_CODES.has(code),
        )?.reason;
  const known = member.programError;
  if (text === undefined) {
    if (known) member.programError = { ...known, key: null };
    return;
  }
  const key = reported?.atMs ?? text;
  if (key === known?.key) return;
  // Only a live state reveals how wrong the member's clock is.
  const atMs = (reported?.atMs ?? t) + (retained ? 0 : nowMs - t);
  member.programError = {
    key,
    view: { text, atMs: Math.round(Math.max(0, Math.min(nowMs, atMs))) },
  };
}

// Computes the increase in a member's frame counters, which reset when the member restarts.

export interface CounterIncrease {
  /** Sent, by kind. */
  readonly sent: ReadonlyMap<string, number>;
  /** Received frames that were sealed with a different key. */
  readonly misfits: number;
  /** Received frames that were accepted. */
  readonly taken: number;
}

type Counts = Readonly<Record<string, number>>;

/** Drop reasons that indicate a different key (docs/inside/wire.md, dropped frames). */
const KEY_MISMATCH_REASONS: ReadonlySet<string> = new Set(['foreign', 'unknown-key', 'forged']);
const NONE: Counts = {};

/** Null if there are no earlier counters. */
function increaseOf(
  before: Reported<'frames'> | null,
  after: Reported<'frames'>,
): CounterIncrease | null {
  if (!before) return null;
  const isNew =
    hasShrunk(before.sent ?? NONE, after.sent ?? NONE) ||
    hasShrunk(before.heard ?? NONE, after.heard ?? NONE);
  const sent = new Map<string, number>();
  for (const [kind, count] of Object.entries(after.sent ?? NONE)) {
    const grown = count - (isNew ? 0 : countOf(before.sent, kind));
    if (grown > 0) sent.set(kind, grown);
  }
  let misfits = 0;
  for (const reason of KEY_MISMATCH_REASONS)
    misfits += Math.max(
      0,
      countOf(after.dropped, reason) - (isNew ? 0 : countOf(before.dropped, reason)),
    );
  const total = (counts: Counts = NONE) => sum(Object.values(counts));
  const taken = total(after.heard) - (isNew ? 0 : total(before.heard));
  return { sent, misfits, taken };
}

function countOf(counts: Counts | undefined, key: string): number {
  return counts !== undefined && Object.hasOwn(counts, key) ? counts[key]! : 0;
}

function hasShrunk(before: Counts, after: Counts): boolean {
  return Object.entries(before).some(([kind, count]) => countOf(after, kind) < count);
}
