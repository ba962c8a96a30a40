/**
 * Computes each pad's queue in service order, with expected waits.
 *
 * The order is: the token holder if it has not entered yet, the token's queue, then robots whose
 * requests are in no reported queue. Each robot ahead is expected to take the median of recent
 * stays. Unless the occupant reports when its charge ends, it is expected to take the median remainder
 * of the stays that lasted longer than its own so far.
 */
import { median } from '../../../src/common/median.ts';
import type { WaitView } from '../view.ts';
import type { Member, PadFacts, RobotFacts } from './facts.ts';
import type { Registry } from './registry.ts';
import { lengthsFor } from './stay-lengths.ts';
import { isAsking, obstacleOf } from './waits.ts';

/** Smaller changes of an expected wait are not published. */
const NOTICEABLE_MS = 5000;

export function settleQueue(
  registry: Registry,
  pad: PadFacts,
  nowMs: number,
  { hasNewOccupant }: { readonly hasNewOccupant: boolean },
): void {
  const queue = queueOf(registry, pad, nowMs);
  const endsByItself = queue.some(({ robot }) =>
    ['pad-starting', 'occupant-silent'].includes(
      obstacleOf(registry.robots.get(robot), pad)?.reason ?? '',
    ),
  );
  if (queue.length === 0 || pad.occupant || endsByItself || pad.waking) pad.stalledSinceMs = null;
  else pad.stalledSinceMs ??= nowMs;
  if (!hasNewOccupant && isSameQueue(queue, pad.queue)) return;
  assignWaits(registry, pad, queue);
  pad.queue = queue;
  registry.touch(pad);
}

function assignWaits(registry: Registry, pad: PadFacts, queue: readonly WaitView[]): void {
  for (const { robot: id } of pad.queue) {
    const robot = registry.robots.get(id);
    if (robot?.wait?.pad !== pad.id || queue.some((wait) => wait.robot === id)) continue;
    robot.wait = null;
    registry.touch(robot);
  }
  for (const wait of queue) {
    const robot = registry.robots.get(wait.robot);
    if (!robot) continue;
    robot.wait = wait;
    registry.touch(robot);
  }
}

/** Ignores small changes of the expected waits. */
function isSameQueue(one: readonly WaitView[], other: readonly WaitView[]): boolean {
  if (one.length !== other.length) return false;
  return one.every((wait, at) => {
    const former = other[at]!;
    return (
      wait.robot === former.robot &&
      wait.place === former.place &&
      wait.sinceMs === former.sinceMs &&
      wait.urgency === former.urgency &&
      isSameTime(wait.expectedMs, former.expectedMs)
    );
  });
}

function isSameTime(one: number | null, other: number | null): boolean {
  return one === null || other === null ? one === other : Math.abs(one - other) < NOTICEABLE_MS;
}

export function restartStall(pad: PadFacts, nowMs: number): void {
  pad.stalledSinceMs = nowMs;
}

/**
 * The pad whose queue shows the robot. A robot may request a second pad, even one that is out of
 * service, so its last request counts only until its state names the pad that it expects to get.
 */
function awaitedPad({ waiting, ask }: RobotFacts): string | null {
  return waiting?.pad ?? ask?.pad ?? null;
}

/** Infers the pad of a waiting robot that names none: its only pad, or one whose queue it is in. */
function likelyPad(robot: RobotFacts): string | null {
  const { id, pads } = robot;
  if (!isAsking(robot)) return null;
  if (pads.length === 1) return pads[0]!.pad;
  return pads.find(({ queue, holder }) => holder === id || queue?.includes(id))?.pad ?? null;
}

/** The current queue. Unknown robots, perhaps of another version, keep their positions. */
function queueOf(registry: Registry, pad: PadFacts, nowMs: number): WaitView[] {
  const { token, occupant } = pad;
  const queued = new Set<string>();
  const holder = token?.holder == null ? undefined : registry.robots.get(token.holder);
  if (holder?.stay === null && waitsAt(pad, holder)) queued.add(holder.id);
  for (const id of token?.queue ?? []) if (stillWaits(pad, registry.robots.get(id))) queued.add(id);
  const others = askersOf(registry, pad).filter(({ id }) => !queued.has(id));
  // Robots may report the same position, so their reports only decide the order.
  const reported = (robot: RobotFacts | undefined) =>
    robot?.waiting?.pad === pad.id ? robot.waiting.position : null;
  others.sort(
    (one, other) =>
      (reported(one) ?? Number.MAX_SAFE_INTEGER) - (reported(other) ?? Number.MAX_SAFE_INTEGER) ||
      (one.ask?.sinceMs ?? nowMs) - (other.ask?.sinceMs ?? nowMs),
  );
  if (occupant) queued.delete(occupant.robot);
  const order = [...queued, ...others.map(({ id }) => id).filter((id) => id !== occupant?.robot)];
  const waitsMs = expectedWaitsMs(registry, pad, order, nowMs);
  return order.map((id, at) => {
    const robot = registry.robots.get(id);
    const ask = robot?.ask;
    return {
      robot: id,
      pad: pad.id,
      place: queued.has(id) || reported(robot) !== null ? at + 1 : null,
      sinceMs: ask?.sinceMs ?? (robot && isAsking(robot) ? robot.phaseSinceMs : null),
      urgency: ask?.urgency ?? null,
      expectedMs: obstacleOf(robot, pad) ? null : (waitsMs[at] ?? null),
    };
  });
}

function waitsAt(pad: PadFacts, robot: RobotFacts): boolean {
  const awaited = awaitedPad(robot);
  return robot.member && !robot.isDown && (awaited === null ? isAsking(robot) : awaited === pad.id);
}

/** A reported queue may lag, so the robot's own report takes precedence. */
function stillWaits(pad: PadFacts, robot: RobotFacts | undefined): boolean {
  if (!robot) return true;
  const hasReported = awaitedPad(robot) !== null || (robot.isLive && robot.phase !== null);
  return hasReported ? waitsAt(pad, robot) : robot.member && !robot.isDown;
}

function askersOf(registry: Registry, pad: PadFacts): RobotFacts[] {
  const ids = new Set(pad.askers);
  for (const { kind, id } of registry.membersIn(pad.zone)) if (kind === 'robots') ids.add(id);
  return (
    [...ids]
      .flatMap((id) => registry.robots.get(id) ?? [])
      .filter((robot) => (awaitedPad(robot) ?? likelyPad(robot)) === pad.id)
      // An offline robot that is in no queue is not waiting.
      .filter(({ member, online, isOverdue }) => member && online !== false && !isOverdue)
  );
}

/** The expected time until the turn of each robot in `order`. The list ends where that is unknown. */
function expectedWaitsMs(
  registry: Registry,
  pad: PadFacts,
  order: readonly string[],
  nowMs: number,
): number[] {
  const admitsNobody = pad.isDown || pad.fault !== null || pad.service === 'held';
  const mayBeBlocked = pad.lost.length > 0 || pad.leftBehind !== null;
  if (admitsNobody || pad.waking || mayBeBlocked) return [];
  const waitsMs: number[] = [];
  let waitMs = freeInMs(registry, pad, nowMs);
  for (const id of order) {
    if (waitMs === null) break;
    waitsMs.push(Math.round(waitMs));
    const stayMs = median(lengthsFor(pad, registry.robots.get(id)));
    waitMs = stayMs === null ? null : waitMs + stayMs;
  }
  return waitsMs;
}

/** The expected remainder of the occupant's stay; null if unknown. */
function freeInMs(registry: Registry, pad: PadFacts, nowMs: number): number | null {
  const { occupant } = pad;
  const robot = registry.robots.get(occupant?.robot ?? '');
  if (!occupant || robot?.standby) return pad.pastStays.length > 0 ? 0 : null;
  if (robot?.chargeEnd && robot.chargeEnd.atMs > nowMs) return robot.chargeEnd.atMs - nowMs;
  const restsMs = lengthsFor(pad, robot).map((stayMs) => occupant.sinceMs + stayMs - nowMs);
  return median(restsMs.filter((restMs) => restMs > 0));
}

/** Call after the member has left the registry. */
export function forgetQueued(registry: Registry, { kind, id }: Member): void {
  if (kind === 'pads')
    for (const robot of registry.robots.values()) {
      if (robot.wait?.pad !== id) continue;
      robot.wait = null;
      registry.touch(robot);
    }
  else
    for (const pad of registry.pads.values())
      if (pad.queue.some(({ robot }) => robot === id)) registry.dirtyPads.add(pad);
}
