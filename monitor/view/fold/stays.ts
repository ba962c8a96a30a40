/**
 * Tracks which robot is on each pad.
 *
 * A robot reports its entry, its lease and its exit. A robot that dies on a pad reports nothing but
 * still stands there, so it is shown until the pad's acceptors end its lease. Events can be lost,
 * so states are used too, although a state may be older than an event that arrived before it.
 */

import { isPassive } from '../guards.ts';
import { isAtPadPhase, isOffPadPhase, isStrandedAtPad } from '../members.ts';
import {
  compareFences,
  type FencePair,
  isSameFence,
  type Member,
  type PadFacts,
  type ReportedStay,
  type RobotFacts,
} from './facts.ts';
import { mayPrecede } from './message-order.ts';
import type { EventArrival, Registry, StateArrival } from './registry.ts';
import { recordLength } from './stay-lengths.ts';
import { alarmOf } from './take-alarms.ts';
import { isGuard, setGrant } from './token.ts';

/** A renewal may be late on its way to the monitor. */
const SLACK_MS = 1500;
/** An overlap that lasts this long is real, and not just two messages that crossed. */
const OVERLAP_MS = 1000;
/** A lease longer than this, such as a docked one, outlasts a lost `exit` by far. */
const LONG_LEASE_MS = 10_000;

const STILL_THERE: ReadonlySet<unknown> = new Set(['lease-over', 'stopped']);

/** Takes an `enter` or a `renew` event. Returns whether it is a new admission. */
export function stayByLease(arrival: EventArrival<RobotFacts>, pad: PadFacts): boolean {
  const { registry, member: robot, event, atMs } = arrival;
  const leaseMs = typeof event.until === 'number' ? Math.max(0, event.until - event.mono) : 0;
  const untilMs = typeof event.until === 'number' ? atMs + leaseMs : null;
  const fence = event.fence ?? null;
  const { stay } = robot;
  const goesOn = stay?.pad === pad.id && isSameFence(stay.fence, fence);
  const lease = { untilMs, leaseMs, confirmedAtMs: event.event === 'renew' ? atMs : null };
  if (stay && goesOn) robot.stay = { ...stay, ...lease };
  const isEntry = event.event === 'enter' && !event.resumed && !(goesOn && stay?.isWhole);
  const isOver = fence !== null && pad.released !== null && isSameFence(pad.released, fence);
  if (!isOver && (!goesOn || isEntry)) {
    const since = { sinceMs: atMs, mono: event.mono, isEntrySeen: isEntry, isWhole: isEntry };
    beginStay(registry, robot, pad, { pad: pad.id, fence, ...since, ...lease });
  }
  detectOverlap(registry, pad, atMs);
  if (isEntry) countEntry(robot, pad);
  return isEntry;
}

export function countEntry(robot: RobotFacts, pad: PadFacts): void {
  if (!pad.corridor) robot.entries += 1;
  pad.entries += 1;
}

export function stayByExit(arrival: EventArrival<RobotFacts>, pad: PadFacts): void {
  const { registry, member: robot, event, atMs } = arrival;
  detectOverlap(registry, pad, atMs);
  pad.released = event.fence ?? pad.released;
  if (robot.stay?.pad === pad.id) endStay(registry, robot, atMs);
  // The turn of a robot that could not leave in time ends where it stands.
  if (!STILL_THERE.has(event.reason) || robot.place === 'away') {
    if (robot.corridors.delete(pad.id) && event.reason === 'done') notePassage(registry, pad);
    if (robot.lastPad === pad.id) setLastPad(registry, robot, null);
  }
}

export function takeRelease(arrival: EventArrival, pad: PadFacts): void {
  const { registry, member: acceptor, event, atMs } = arrival;
  if (pad.grants.get(acceptor.id) === event.robot) setGrant(arrival, pad, null);
  const fence = event.fence ?? null;
  if (acceptor.id === pad.id) pad.released = fence;
  const robot = typeof event.robot === 'string' ? registry.robots.get(event.robot) : undefined;
  if (robot) registry.stayRecords.takeRelease(robot, pad, event, atMs);
  // On a robot-guarded pad, the lease may expire at one guard only, and the majority outvotes one.
  const isSure =
    acceptor === pad ||
    acceptor === robot ||
    (isGuard(acceptor, pad) &&
      event.reason !== 'lease-over' &&
      admitted(registry, pad) !== event.robot);
  if (!robot?.stay || !isSure || robot.stay.pad !== pad.id) return;
  if (fence && robot.stay.fence && compareFences(robot.stay.fence, fence) > 0) return;
  endStay(registry, robot, event.reason === 'released' ? atMs : null);
}

export function forgetStayClock(robot: RobotFacts): void {
  robot.stay &&= { ...robot.stay, mono: null };
}

function beginStay(registry: Registry, robot: RobotFacts, pad: PadFacts, stay: ReportedStay): void {
  if (robot.stay) endStay(registry, robot, null);
  robot.stay = stay;
  if (pad.corridor) robot.corridors.add(pad.id);
  setLastPad(registry, robot, pad.id);
  pad.guests.add(robot.id);
  registry.touch(robot);
  registry.dirtyPads.add(pad);
}

/** `id` is null if the robot reports being elsewhere. */
export function setLastPad(registry: Registry, robot: RobotFacts, id: string | null): void {
  robot.isDisplaced = false;
  if (robot.lastPad === id) return;
  for (const one of [robot.lastPad, id]) {
    const pad = one === null ? undefined : registry.pads.get(one);
    if (!pad) continue;
    if (one === id) pad.lastOn.add(robot.id);
    else pad.lastOn.delete(robot.id);
    registry.dirtyPads.add(pad);
  }
  robot.lastPad = id;
}

/** The robot reports being clear of all pads and corridors. */
export function noteElsewhere(registry: Registry, robot: RobotFacts): void {
  setLastPad(registry, robot, null);
  robot.corridors.clear();
  registry.stayRecords.noteElsewhere(robot);
}

/** A robot has driven through the corridor, so one that went down in it is no longer there. */
function notePassage(registry: Registry, corridor: PadFacts): void {
  for (const member of registry.membersIn(corridor.zone)) {
    if (member.kind !== 'robots' || !member.isDown || !member.corridors.delete(corridor.id))
      continue;
    if (member.lastPad === corridor.id) member.isDisplaced = true;
    registry.dirtyPads.add(corridor);
  }
}

/** The robot does not stand on a pad in its phase. */
export function isElsewhere(robot: RobotFacts): boolean {
  return isOffPadPhase(robot.phase) && !isStrandedAtPad(robot);
}

/** The robot that was last known to be on the pad. For one without any data, only a lease shows that. */
export function lastOccupantOf(
  registry: Registry,
  { occupant, lastOn }: PadFacts,
): RobotFacts | undefined {
  if (occupant) return registry.robots.get(occupant.robot);
  for (const id of lastOn) {
    const robot = registry.robots.get(id);
    if (robot?.member && !robot.isDisplaced) return robot;
  }
  return undefined;
}

/** Robots that went down on the pad and may still be there. */
export function lostOn(registry: Registry, { lastOn, occupant, corridor }: PadFacts): string[] {
  const down = [...lastOn]
    .flatMap((id) => registry.robots.get(id) ?? [])
    .filter((one) => one.isDown);
  const next = occupant && !corridor ? registry.robots.get(occupant.robot) : undefined;
  // Two robots cannot be on the same contacts.
  if (next?.phase === 'charging' && next.isLive) for (const robot of down) robot.isDisplaced = true;
  const lost = down.filter((robot) => !robot.isDisplaced && !robot.isGone && !robot.isAcknowledged);
  return lost.map(({ id }) => id).sort();
}

/** `endMs` is the observed end, used to estimate later stays. Null if the end was not observed. */
export function endStay(registry: Registry, robot: RobotFacts, endMs: number | null): void {
  const { stay } = robot;
  if (!stay) return;
  robot.stay = null;
  registry.touch(robot);
  const pad = registry.pads.get(stay.pad);
  if (!pad) return;
  pad.guests.delete(robot.id);
  registry.dirtyPads.add(pad);
  if (endMs !== null) recordLength(pad, robot, stay, endMs);
}

/** Updates a robot's stay from a live state, in case events were lost. */
export function stayByState(arrival: StateArrival<RobotFacts>): void {
  const { registry, member: robot, state, atMs } = arrival;
  const { phase, stay } = robot;
  const mono = state.mono ?? null;
  // The phase is ignored in a state that closely follows an event, and the next state may be far off.
  const hasLeft = phase === 'leaving' && robot.place === 'away';
  if (isElsewhere(robot) || hasLeft) {
    const entered = stay && { atMs: stay.sinceMs, mono: stay.mono };
    if (entered && mayPrecede({ atMs, mono }, entered)) return;
    endStay(registry, robot, atMs);
    noteElsewhere(registry, robot);
  }
  // A gateway repeats the last state that it has, however old.
  else if (stay?.confirmedAtMs != null && robot.via === null) stay.confirmedAtMs = atMs;
  // A robot releases its corridors when it docks. Their `exit` may have been lost.
  if (phase === 'charging') robot.corridors.clear();
  // Hours on standby say nothing about how long a robot makes others wait.
  const isIdle = robot.standby || (phase === 'parked' && isStrandedAtPad(robot));
  const standsBy = isIdle && robot.stay && registry.pads.get(robot.stay.pad);
  if (standsBy) recordLength(standsBy, robot, robot.stay!, atMs);
  const own = stay || hasLeft ? null : padsByState(robot)[0];
  const pad = own && registry.pads.get(own.pad);
  if (!own || !pad) return;
  beginStay(registry, robot, pad, {
    pad: pad.id,
    fence: own.fence ?? null,
    sinceMs: atMs,
    mono,
    isEntrySeen: false,
    isWhole: false,
    untilMs: null,
    leaseMs: 0,
    confirmedAtMs: null,
  });
}

/** Call after the state has been applied. A retained one shows a stay only while it is recent. */
export function recordByState(registry: Registry, robot: RobotFacts, atMs: number): void {
  const { stale, stay, recentAtMs } = robot;
  const held = padsByState(robot);
  for (const { pad: id, fence } of held) {
    const pad = registry.pads.get(id);
    if (pad && (stale ? recentAtMs !== null : stay?.pad === id))
      registry.stayRecords.noteHeld(robot, pad, fence, atMs);
  }
  if (!stale) registry.stayRecords.takeState(robot, held, atMs);
}

/** A retained state shows where the robot was last, but not whether its stay goes on. */
export function placeByRetainedState(registry: Registry, robot: RobotFacts): void {
  const held = padsByState(robot).map(({ pad }) => pad);
  robot.corridors.clear();
  for (const id of held) if (registry.pads.get(id)?.corridor) robot.corridors.add(id);
  const id = held[0] ?? padWithoutTurn(robot);
  if (id !== robot.lastPad) setLastPad(registry, robot, id);
}

/** A robot that goes offline stays where its alarm has placed it. */
export function placeByLastAlarm(registry: Registry, robot: RobotFacts): void {
  if (robot.lastPad === null) setLastPad(registry, robot, padWithoutTurn(robot));
}

function padWithoutTurn(robot: RobotFacts): string | null {
  return alarmOf(robot, 'blocking-pad', 'held-on-pad', 'docked-out-of-turn')?.pad ?? null;
}

/** The pad and the corridors that the robot holds according to its state. */
function padsByState(robot: RobotFacts) {
  const { id, phase, place, pads } = robot;
  const hasBrokenDown = phase === 'fault' && place !== null && place !== 'away';
  if (!hasBrokenDown && !isStrandedAtPad(robot) && !isAtPadPhase(phase)) return [];
  return pads.filter(({ holder, occupied }) => holder === id && occupied === true);
}

/** The robot that the acceptors have admitted, or null. Undefined if their grants are unknown. */
export function admitted(registry: Registry, pad: PadFacts): string | null | undefined {
  if (!isPassive(pad)) return pad.isLive ? pad.grants.get(pad.id) : undefined;
  const counts = new Map<string, number>();
  let voters = 0;
  for (const member of registry.membersIn(pad.zone)) {
    if (member.kind !== 'robots') continue;
    voters += 1;
    const robot = pad.grants.get(member.id) ?? null;
    // An offline acceptor's grant is unknown. A restart does not forget a lease.
    if (robot !== null && member.isLive) counts.set(robot, (counts.get(robot) ?? 0) + 1);
  }
  if (voters === 0) return undefined;
  for (const [robot, count] of counts) if (count * 2 > voters) return robot;
  return null;
}

/** Ends expired stays and returns the pad's current occupant. */
export function occupantOf(registry: Registry, pad: PadFacts, nowMs: number) {
  const lease = admitted(registry, pad);
  let newest: { readonly robot: RobotFacts; readonly stay: ReportedStay } | null = null;
  for (const id of pad.guests) {
    const robot = registry.robots.get(id);
    if (!robot?.stay) continue;
    if (isOver(robot, robot.stay, lease, nowMs)) endStay(registry, robot, null);
    else if (!newest || isHigher(robot.stay.fence, newest.stay.fence))
      newest = { robot, stay: robot.stay };
  }
  if (newest) {
    const { robot, stay } = newest;
    const { sinceMs, fence, isEntrySeen } = stay;
    const since = isEntrySeen ? { sinceMs } : reportedSince(robot, pad, sinceMs);
    return { robot: robot.id, ...since, fence };
  }
  // Just after the monitor starts, the pad's retained state is the only information.
  const leased = lease === undefined && pad.online === true ? pad.grants.get(pad.id) : lease;
  if (leased == null || isGone(registry, leased)) return null;
  const same = pad.occupant?.robot === leased ? pad.occupant : null;
  if (same && !same.isSinceUnknown) return same;
  const since = reportedSince(registry.robots.get(leased), pad, same?.sinceMs ?? nowMs);
  return { robot: leased, ...since, fence: same?.fence ?? null };
}

/** A robot behind a gateway may not have reported its admission. */
function reportedSince(robot: RobotFacts | undefined, { id }: PadFacts, firstSeenMs: number) {
  const sinceMs = robot?.admittedAtMs.get(id);
  return sinceMs === undefined
    ? ({ sinceMs: firstSeenMs, isSinceUnknown: true } as const)
    : { sinceMs };
}

function isOver(
  robot: RobotFacts,
  { untilMs, leaseMs }: ReportedStay,
  lease: string | null | undefined,
  nowMs: number,
): boolean {
  // An offline robot has no renewal in flight.
  const slackMs = robot.online === false ? 0 : SLACK_MS;
  if (untilMs !== null && nowMs <= untilMs + slackMs) return false;
  if (lease === robot.id) return false;
  // The robot's last report may be old, whereas the pad's is current.
  if (lease !== undefined || !robot.isLive) return true;
  if (robot.phase === null || isElsewhere(robot)) return true;
  // Renewal events can be lost, but hardly all of them for a whole lease.
  return untilMs !== null && nowMs > untilMs + Math.max(slackMs, leaseMs);
}

function isHigher(one: FencePair | null, other: FencePair | null): boolean {
  return one !== null && (other === null || compareFences(one, other) > 0);
}

/** An admitted robot has not arrived yet or has already left. The acceptor learns of it later. */
function isGone(registry: Registry, id: string): boolean {
  const robot = registry.robots.get(id);
  return !!robot?.isLive && isElsewhere(robot);
}

/** Tracks how long two robots have both claimed the pad. */
export function detectOverlap(registry: Registry, pad: PadFacts, nowMs: number): void {
  const guests = [...pad.guests].flatMap((id) => registry.robots.get(id) ?? []);
  const lastEntryMs = Math.max(...guests.map(({ stay }) => stay?.sinceMs ?? 0));
  const believers = guests.filter((robot) => believes(robot, lastEntryMs, nowMs));
  const robots = believers.map(({ id }) => id).sort();
  if (robots.length < 2) {
    pad.overlapSinceMs = null;
    return;
  }
  pad.overlapSinceMs ??= nowMs;
  if (nowMs - pad.overlapSinceMs >= OVERLAP_MS) pad.crowded = { atMs: nowMs, robots };
}

/** A docked robot counts only if it has confirmed its stay since the last robot entered. */
function believes({ stay, online }: RobotFacts, lastEntryMs: number, nowMs: number): boolean {
  if (stay?.untilMs == null || nowMs > stay.untilMs || online === false) return false;
  return stay.leaseMs <= LONG_LEASE_MS || (stay.confirmedAtMs ?? lastEntryMs) >= lastEntryMs;
}

/** Call after the member has left the registry. */
export function forgetStays(registry: Registry, { kind, id }: Member): void {
  if (kind === 'pads')
    for (const robot of registry.robots.values()) {
      if (robot.lastPad === id) robot.lastPad = null;
      if (robot.stay?.pad === id) endStay(registry, robot, null);
    }
  else
    for (const pad of registry.pads.values()) {
      const wasThere = pad.guests.delete(id);
      if (pad.lastOn.delete(id) || wasThere) registry.dirtyPads.add(pad);
    }
}
