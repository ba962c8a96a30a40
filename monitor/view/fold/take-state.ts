/** Applies a member's availability and state messages to its record. */

import type { MemberState, ReportedPhase, Telemetry } from '../telemetry.ts';
import type { MemberFacts, PadFacts, RobotFacts } from './facts.ts';
import { type CounterIncrease, increaseOf } from './frames.ts';
import { isMaintenanceStep, noteMaintenance, STEP_MS } from './maintenance-steps.ts';
import type { Registry } from './registry.ts';
import { dropOutdatedLengths } from './stay-lengths.ts';
import { placeByRetainedState, stayByState } from './stays.ts';
import { takeAlarms } from './take-alarms.ts';
import { takeSoftware } from './take-software.ts';
import { mayPrecede } from './timestamp.ts';
import { applyPadReports, recomputeToken } from './token.ts';
import { noteVisit } from './visits.ts';
import { takeWaitReport } from './waiting.ts';
import { endRequestByPhase, isAsking } from './waits.ts';

/** How long the counts of received frames are kept. */
export const HEARING_MS = 60_000;
/** One minute of samples at ten states a second. */
const MAX_HEARING = 600;

export function takeAvailability(
  registry: Registry,
  member: RobotFacts | PadFacts,
  { online, retained }: { readonly online: boolean; readonly retained: boolean },
  atMs: number,
): void {
  // A retained `online` may be that of a member that died together with its broker.
  if (online && (!retained || member.online === false)) {
    member.stopped = null;
    member.lookedAtMs = null;
  }
  if (member.online === online) return;
  // The retained state is from before this change.
  if (!retained) member.recentAtMs = null;
  // A retained value has an unknown age.
  member.onlineSinceMs = retained && member.online === null ? null : atMs;
  member.online = online;
  registry.touch(member);
  registry.markZoneDirty(member);
  markPadsDirty(registry, member);
  if (online) return;
  member.isOverdue = false;
  if (member.kind === 'pads') member.waking = false;
  member.leadsSinceMs = null;
  for (const { pad: id } of member.pads) {
    const pad = registry.pads.get(id);
    if (pad?.token?.reporter === member.id) recomputeToken(registry, pad, atMs);
  }
}

/** Returns the increase in the member's frame counters since its previous state. */
export function takeState(
  registry: Registry,
  member: RobotFacts | PadFacts,
  { state, retained }: Telemetry & { what: 'state' },
  atMs: number,
): CounterIncrease | null {
  const mono = state.mono ?? null;
  if (retained) {
    member.stale = true;
    member.keptFromMs = state.t ?? null;
  } else {
    member.stale = false;
    member.keptFromMs = null;
    member.recentAtMs = null;
    member.lookedAtMs = null;
    member.heardAtMs = atMs;
    if (state.via === undefined) member.clock.take(atMs, state.t, state.mono);
  }
  registry.touch(member);
  if (state.zone !== undefined) registry.moveTo(member, state.zone);
  if (member.kind === 'robots' && state.boot !== undefined && state.boot !== member.boot)
    forgetClock(member);
  if (member.kind === 'robots') dropOutdatedLengths(registry, member, state);
  const isRecent = !retained || atMs - (state.t ?? 0) < STEP_MS;
  if (isRecent && isMaintenanceStep(member, state)) noteMaintenance(registry, member, atMs);
  takeCommon(registry, member, state, retained ? null : atMs);
  takeAlarms(member, state, atMs);
  takeSoftware(member, state, retained, atMs);
  const growth = takeFrames(member, state, retained, atMs);
  const before = member.pads;
  member.pads = state.pads ?? [];
  if (member.kind === 'pads') takePad(member, state, retained ? null : atMs);
  else takeRobot(member, state, mono, retained, atMs);
  applyPadReports(registry, member, before, atMs);
  if (member.kind === 'robots') {
    if (retained) placeByRetainedState(registry, member);
    else {
      stayByState(registry, member, mono, atMs);
      noteVisit(registry, member, atMs);
      if (!isAsking(member)) member.firstChoice = null;
      const { ask } = member;
      const asked = ask && { atMs: ask.sinceMs, mono: ask.mono };
      if (asked && !mayPrecede({ atMs, mono }, asked)) endRequestByPhase(registry, member);
    }
  }
  markPadsDirty(registry, member);
  return growth;
}

/** The robot restarted without a `boot` event. If its host rebooted, its monotonic clock reset. */
function forgetClock(robot: RobotFacts): void {
  robot.isRestarting = false;
  robot.phaseMono = null;
  if (robot.stay) robot.stay.mono = null;
  if (robot.ask) robot.ask.mono = null;
}

function takeCommon(
  registry: Registry,
  member: MemberFacts,
  state: MemberState,
  atMs: number | null,
) {
  const { boot = null, standing = null, fault = null, via = null } = state;
  const { leader = null, epoch = null, at = member.at, health, links = null } = state;
  Object.assign(member, { boot, standing, fault, via, at, links });
  // The two leaders were those of a fork, which this join has ended.
  if (state.roster?.join?.epoch !== member.roster?.join?.epoch)
    member.alarms = member.alarms.filter(({ code }) => code !== 'two-leaders');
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
  setLeader(registry, member, leader, epoch, atMs);
}

/** `atMs` is null for a retained state. */
export function setLeader(
  registry: Registry,
  member: MemberFacts,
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

function takeFrames(
  member: MemberFacts,
  { frames }: MemberState,
  retained: boolean,
  atMs: number,
): CounterIncrease | null {
  if (!frames) return null;
  const growth = retained ? null : increaseOf(member.frames, frames);
  member.frames = frames;
  const sum = (counts: Readonly<Record<string, number>> | undefined) =>
    counts ? Object.values(counts).reduce((total, count) => total + count, 0) : null;
  const { sent, heard, dropped = {} } = frames;
  member.health = { ...member.health, sent: sum(sent), heard: sum(heard), dropped };
  if (growth && growth.misfits + growth.taken > 0) {
    const { misfits, taken } = growth;
    member.hearing.push({ atMs, misfits, taken });
    while (member.hearing.length > MAX_HEARING || atMs - member.hearing[0]!.atMs > HEARING_MS)
      member.hearing.shift();
  }
  return growth;
}

function takePad(pad: PadFacts, state: MemberState, atMs: number | null): void {
  const { phase = null, power = null, contact = null, waking = false } = state;
  if (contact !== pad.contact) pad.contactSinceMs = atMs;
  Object.assign(pad, { phase, power, contact, waking });
  pad.guard ??= 'controller';
}

function takeRobot(
  robot: RobotFacts,
  state: MemberState,
  mono: number | null,
  retained: boolean,
  atMs: number,
): void {
  const { phase = null, battery = null, place = null, charging = null, held = false } = state;
  Object.assign(robot, { place, charging, held, standby: state.standby ?? false });
  if (robot.parkedBy && !state.parkedBy) robot.resumedAtMs = atMs;
  robot.parkedBy = state.parkedBy ?? null;
  robot.runSeconds = state.runSeconds;
  robot.chargeSeconds = state.chargeSeconds;
  robot.batteryFacts = state.batteryFacts ?? undefined;
  robot.working = state.working ?? false;
  const waiting = state.waiting ?? null;
  // The age of a retained countdown is unknown.
  takeWaitReport(robot, waiting && retained ? { ...waiting, secondsLeft: null } : waiting, atMs);
  if (!retained && isOlder(robot, mono, atMs)) return;
  // A parked robot gives its reason only in the `body` event.
  if (phase !== 'parked' || robot.phase !== 'parked') robot.restReason = state.restReason;
  robot.battery = battery;
  setPhase(robot, phase, atMs, !retained && robot.phase !== null);
  takeChargeEnd(robot, retained ? undefined : state.chargeSecondsLeft, atMs);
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

export function setPhase(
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

/** Marks a member's pads dirty, since their queues and occupants derive from its reports. */
export function markPadsDirty(registry: Registry, member: RobotFacts | PadFacts): void {
  if (member.kind === 'pads') {
    registry.dirtyPads.add(member);
    return;
  }
  const { pads, stay, ask, wait, lastPad } = member;
  for (const id of [...[...pads, stay, ask, wait].map((one) => one?.pad), lastPad]) {
    const pad = id == null ? undefined : registry.pads.get(id);
    if (pad) registry.dirtyPads.add(pad);
  }
}
