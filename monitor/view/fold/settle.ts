/** Recomputes the derived values of the pads and zones that are marked dirty. */
import type { OccupantView, WaitView } from '../view.ts';
import {
  compareFences,
  isDown,
  isLive,
  isUp,
  type MemberFacts,
  type PadFacts,
  type ZoneFacts,
} from './facts.ts';
import { forgetCleared, settleLeftBehind } from './left-behind.ts';
import { settleMembership } from './membership.ts';
import { queueOf } from './queues.ts';
import type { Registry } from './registry.ts';
import { lostOn, occupantOf } from './stays.ts';
import { obstacleOf } from './waiting.ts';

/** Smaller changes of an expected wait are not published. */
const NOTICEABLE_MS = 5000;

export function settle(registry: Registry, nowMs: number): void {
  for (const zone of registry.dirtyZones) {
    settleMembership(registry, zone);
    if (settleZone(registry, zone, nowMs)) registry.touched.zones.add(zone.id);
    settleLeftBehind(registry, zone);
  }
  registry.dirtyZones.clear();
  // Ending a stay marks its pad dirty again. One pass over a copy of the set is enough.
  const pads = [...registry.dirtyPads];
  for (const pad of pads) settlePad(registry, pad, nowMs);
  registry.dirtyPads.clear();
}

function settlePad(registry: Registry, pad: PadFacts, nowMs: number): void {
  const occupant = occupantOf(registry, pad, nowMs);
  const isSame = isSameOccupant(occupant, pad.occupant);
  if (!isSame) {
    pad.occupant = occupant;
    registry.touch(pad);
  }
  forgetCleared(registry, pad);
  const lost = lostOn(registry, pad);
  if (lost.join() !== pad.lost.join()) {
    pad.lost = lost;
    registry.touch(pad);
  }
  const queue = queueOf(registry, pad, nowMs);
  const endsByItself = queue.some(({ robot }) =>
    ['pad-starting', 'occupant-silent'].includes(
      obstacleOf(registry.robots.get(robot), pad)?.reason ?? '',
    ),
  );
  if (queue.length === 0 || occupant || endsByItself || pad.waking) pad.stalledSinceMs = null;
  else pad.stalledSinceMs ??= nowMs;
  if (isSame && isSameQueue(queue, pad.queue)) return;
  assignWaits(registry, pad, queue);
  pad.queue = queue;
  registry.touch(pad);
}

/** A robot is shown in one queue only: if messages crossed, that of the pad it requested last. */
function assignWaits(registry: Registry, pad: PadFacts, queue: readonly WaitView[]): void {
  for (const { robot: id } of pad.queue) {
    const robot = registry.robots.get(id);
    if (robot?.wait?.pad !== pad.id || queue.some((wait) => wait.robot === id)) continue;
    robot.wait = null;
    registry.touch(robot);
  }
  for (const wait of queue) {
    const robot = registry.robots.get(wait.robot);
    if (!robot || (robot.ask && robot.ask.pad !== pad.id && robot.wait?.pad !== pad.id)) continue;
    robot.wait = wait;
    registry.touch(robot);
  }
}

function isSameOccupant(one: OccupantView | null, other: OccupantView | null): boolean {
  if (one === null || other === null) return one === other;
  if (one.robot !== other.robot || one.sinceMs !== other.sinceMs) return false;
  if (one.fence === null || other.fence === null) return one.fence === other.fence;
  return compareFences(one.fence, other.fence) === 0;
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

/**
 * Updates the zone's leader and online count, and returns whether anything changed.
 *
 * The leader is the one with the highest epoch among the credible claims. Offline members are
 * ignored, because a new swarm's epochs start at one again.
 */
function settleZone(registry: Registry, zone: ZoneFacts, nowMs: number): boolean {
  const members = [...zone.members];
  const live = members.filter((member) => isLive(member));
  const isBelieved = (member: MemberFacts) => isCredible(registry, member);
  const claim = highestClaim(live, isBelieved) ?? highestClaim(members, isBelieved);
  const leader = claim?.leader ?? null;
  // The epoch outlives its leader.
  const epoch = (claim ?? highestClaim(live, () => true))?.epoch ?? zone.epoch;
  const online = members.filter(isUp).length;
  if (leader === zone.leader && epoch === zone.epoch && online === zone.online) return false;
  if (leader !== zone.leader || epoch !== zone.epoch)
    zone.leaderSinceMs = leader === null || live.length === 0 ? null : nowMs;
  Object.assign(zone, { leader, epoch, online });
  return true;
}

/** A member remembers a leader until it hears another, so the named robot's own report decides. */
function isCredible(registry: Registry, witness: MemberFacts): boolean {
  if (witness.leader === null || isDown(witness) || witness.doubt !== null) return false;
  const named = registry.robots.get(witness.leader);
  if (named && (isDown(named) || !named.member)) return false;
  // Robots notice that their leader is gone, but a pad does not.
  if (!named || named.epoch === null || named.doubt !== null) return witness.kind === 'robots';
  if (named.leader === named.id && named.epoch === witness.epoch) return true;
  // The winner's own report of an election may be late, above all through a gateway.
  const reportedAtMs = Math.max(named.heardAtMs ?? 0, named.leaderChangedAtMs ?? 0);
  const isNews = (witness.leaderChangedAtMs ?? 0) > reportedAtMs;
  return isNews && named.epoch > 0 && (witness.epoch ?? 0) > named.epoch;
}

function highestClaim(members: readonly MemberFacts[], counts: (member: MemberFacts) => boolean) {
  let highest: { readonly leader: string; readonly epoch: number } | null = null;
  for (const member of members) {
    const { leader, epoch } = member;
    if (leader !== null && epoch !== null && epoch > (highest?.epoch ?? -1) && counts(member))
      highest = { leader, epoch };
  }
  return highest;
}
