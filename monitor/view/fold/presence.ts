/**
 * Tracks when each member was last heard, and decides whether the availability topic can be
 * trusted.
 *
 * A retained `online` outlives a member that lost power together with its broker, and a gateway's
 * last wills say nothing about the members behind it.
 */

import { isPassive } from '../guards.ts';
import type { MemberState, Message } from '../telemetry.ts';
import type { AlarmContext } from './condition.ts';
import type { Member, ZoneFacts } from './facts.ts';
import {
  type Arrival,
  type EventArrival,
  markPadsDirty,
  type Registry,
  type StateArrival,
} from './registry.ts';

/** Members that fail together are noticed within one keepalive or one state interval. */
export const TOGETHER_MS = 35_000;
/** How long the consequences of a problem may take to follow its end. */
export const RECOVERY_MS = 60_000;

export interface Availability {
  readonly online: boolean;
  readonly retained: boolean;
}

/** Returns whether that is a change. */
export function setOnline(arrival: Arrival, { online, retained }: Availability): boolean {
  const { registry, member, atMs } = arrival;
  // A retained `online` may be that of a member that died together with its broker.
  if (online && (!retained || member.online === false)) {
    member.stopped = null;
    member.lookedAtMs = null;
  }
  if (member.online === online) return false;
  // The retained state is from before this change.
  if (!retained) member.recentAtMs = null;
  // A retained value has an unknown age.
  member.onlineSinceMs = retained && member.online === null ? null : atMs;
  member.online = online;
  if (!online) member.isOverdue = false;
  markChanged(registry, member);
  return true;
}

export function noteStateArrival({ member, state, retained, atMs }: StateArrival): void {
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
}

export function noteEventArrival({ registry, member, event, atMs }: EventArrival): void {
  member.lookedAtMs = null;
  // An event forwarded by a gateway has the gateway's timestamps.
  if (member.via === null && event.via === undefined)
    if (member.clock.take(atMs, event.t, event.mono)) registry.touch(member);
  if (event.event === 'boot') member.stopped = null;
  if (event.event === 'stop') member.stopped = event.reason ?? 'no reason given';
}

export function takeAcknowledgment(registry: Registry, telemetry: Message<'looked'>): void {
  const member = registry.robots.get(telemetry.id) ?? registry.pads.get(telemetry.id);
  if (!member) return;
  member.lookedAtMs = telemetry.atMs;
  member.lookedStateT = telemetry.stateT ?? null;
  registry.touch(member);
  markPadsDirty(registry, member);
}

/** The member's retained topics were cleared. */
export function forgetPresence(registry: Registry, member: Member): void {
  if (member.online === null) return;
  member.online = null;
  member.onlineSinceMs = null;
  member.stale = true;
  member.recentAtMs = null;
  registry.touch(member);
  registry.markZoneDirty(member);
}

/** A live message has arrived, so nothing about the member is in doubt. */
export function noteSignOfLife(registry: Registry, member: Member, atMs: number): void {
  member.signAtMs = atMs;
  if (!member.isOverdue && !member.isBehindGateway && member.doubt === null) return;
  Object.assign(member, { isOverdue: false, isBehindGateway: false, doubt: null });
  markChanged(registry, member);
}

/**
 * Trusts a recent retained state, and doubts a member whose retained state has an implausible time.
 * That is no proof, because its clock may be wrong: a member that runs ends the doubt with its next
 * state.
 */
export function checkRetainedAge(member: Member, state: MemberState, context: AlarmContext): void {
  const { registry, broker, nowMs, silentAfterMs } = context;
  const { t, via } = state;
  member.recentAtMs = null;
  if (t === undefined) return;
  const ageMs = nowMs - t + (member.clock.view?.offsetMs ?? 0);
  // Even with a clock that is ahead, the state must not pass for one heard on this connection.
  if (Math.abs(ageMs) <= refreshedWithinMs(via ?? null, context))
    member.recentAtMs = Math.min(nowMs - ageMs, broker.sinceMs - 1);
  const wasHeardLive = member.signAtMs !== null && member.signAtMs >= broker.sinceMs;
  if (wasHeardLive || Math.abs(ageMs) <= silentAfterMs) return;
  member.doubt ??= { sinceMs: nowMs, ageMs };
  markChanged(registry, member);
}

/** On a slow radio, a gateway gets states less often. `silentAfterMs` spans more than three. */
function refreshedWithinMs(via: string | null, context: AlarmContext): number {
  const { silentAfterMs, stateWithinMs = silentAfterMs } = context;
  return via === null ? stateWithinMs : Math.max(stateWithinMs, silentAfterMs / 3);
}

/** Whether only the member's next state can show if its clock is wrong or it has died. */
export function isAwaited(member: Member): boolean {
  if (member.online === false || member.isBehindGateway) return false;
  if (member.isUnconfirmed) return wasHeard(member) && !(member.isDown && member.isAcknowledged);
  return member.online === true && member.keptFromMs !== null && member.recentAtMs === null;
}

export function updatePresence(context: AlarmContext): void {
  const { registry, broker, nowMs } = context;
  if (!broker.up) return;
  // Gateways first, because the members behind them depend on the result.
  for (const members of [registry.pads, registry.robots])
    for (const member of members.values()) updateOverdue(member, context);
  for (const members of [registry.pads, registry.robots])
    for (const member of members.values()) {
      updateGateway(member, context);
      expireRecentState(member, context);
      if (member.isDown === member.wasDown) continue;
      member.wasDown = !member.wasDown;
      member.backAtMs = member.wasDown || member.isBehindGateway ? null : nowMs;
    }
  for (const zone of registry.zones.values()) updateOutage(zone, context);
}

function expireRecentState(member: Member, context: AlarmContext): void {
  const { recentAtMs, via } = member;
  if (recentAtMs === null || context.nowMs - recentAtMs <= refreshedWithinMs(via, context)) return;
  member.recentAtMs = null;
  context.registry.touch(member);
}

function updateOverdue(member: Member, context: AlarmContext): void {
  if (member.isOverdue || member.online === false) return;
  const { nowMs, broker, silentAfterMs, stateWithinMs = silentAfterMs } = context;
  const { doubt, signAtMs } = member;
  const isLate =
    nowMs - Math.max(signAtMs ?? 0, broker.sinceMs) > silentAfterMs ||
    (doubt !== null && nowMs - Math.max(doubt.sinceMs, broker.sinceMs) > stateWithinMs);
  if (!isLate) return;
  // A robot-guarded pad has no process. Members that others only mention may use another broker.
  const hasNoProcess = member.kind === 'pads' && isPassive(member);
  if (!wasHeard(member) && (!member.expected || hasNoProcess)) return;
  member.isOverdue = true;
  markChanged(context.registry, member);
}

export function wasHeard({ online, signAtMs, keptFromMs }: Member): boolean {
  return online !== null || signAtMs !== null || keptFromMs !== null;
}

/** The member that publishes this member's telemetry, if it is another one. */
export function gatewayOf(member: Member, { registry, rules }: AlarmContext): Member | null {
  const hasState = member.heardAtMs !== null || member.stale;
  const id = member.via ?? (hasState ? null : rules?.get(member.zone ?? '')?.gateway);
  if (id == null || id === member.id) return null;
  return registry.pads.get(id) ?? registry.robots.get(id) ?? null;
}

function updateGateway(member: Member, context: AlarmContext): void {
  if (member.online !== false && !member.isOverdue) return;
  const gateway = gatewayOf(member, context);
  const isBehind = gateway !== null && isCutOff(member, gateway, context);
  if (isBehind === member.isBehindGateway) return;
  member.isBehindGateway = isBehind;
  markChanged(context.registry, member);
}

function isCutOff(member: Member, gateway: Member, context: AlarmContext): boolean {
  if (member.stopped !== null) return false;
  if (!gateway.isDown) {
    // A restarted gateway publishes a member only from its next report on.
    const backForMs = context.nowMs - (gateway.backAtMs ?? context.nowMs);
    return member.isBehindGateway && backForMs <= context.silentAfterMs;
  }
  const failedAtMs = downSinceMs(gateway) ?? context.startedAtMs;
  return member.isBehindGateway || hasFailedWith(member, failedAtMs);
}

/** When a member that is down was last known to be up. Null if that was before the monitor started. */
export function downSinceMs({ online, onlineSinceMs, signAtMs }: Member): number | null {
  return online === false ? onlineSinceMs : signAtMs;
}

function hasFailedWith(member: Member, atMs: number, unknownMs = atMs): boolean {
  return (downSinceMs(member) ?? unknownMs) >= atMs - TOGETHER_MS;
}

/** Tracks whether a whole zone is down. Members that failed much earlier are separate problems. */
function updateOutage(zone: ZoneFacts, { nowMs }: AlarmContext): void {
  for (const { member, online, isOverdue } of zone.members) {
    if (!member || online !== true || isOverdue) continue;
    if (zone.outage) zone.outage.endedAtMs ??= nowMs;
    if (nowMs - (zone.outage?.endedAtMs ?? 0) > RECOVERY_MS) zone.outage = null;
    return;
  }
  const down = [...zone.members].filter((one) => one.member && one.isDown);
  const times = down.flatMap((member) => downSinceMs(member) ?? []);
  const lastMs = times.length > 0 ? Math.max(...times) : 0;
  const affected = down.filter((one) => one.stopped !== null || hasFailedWith(one, lastMs, 0));
  const isOrderly = affected.every(({ stopped }) => stopped !== null);
  // A gateway that fails is the cause itself. One that is stopped may lose the others' last events.
  if (isOrderly) affected.push(...[...zone.members].filter((one) => one.isBehindGateway));
  const isOutage = affected.length > 1 && down.length > 0;
  zone.outage = isOutage ? { members: new Set(affected), isOrderly, endedAtMs: null } : null;
}

function markChanged(registry: Registry, member: Member): void {
  registry.touch(member);
  registry.markZoneDirty(member);
  markPadsDirty(registry, member);
}
