/**
 * Tracks each pad's token and queue from the members' reports, some of which lag.
 *
 * The highest fence is the newest. For equal fences the holder's report wins, then the leader's,
 * then the first reporter's. If the current reporter goes back to a lower fence (a new swarm counts
 * from one), the token is recomputed from all members' reports.
 */

import { hasController } from '../guards.ts';
import type { PadReport, ReportedService } from '../telemetry.ts';
import { compareFences, type FencePair, type Member, type PadFacts } from './facts.ts';
import type { Arrival, Registry, StateArrival } from './registry.ts';

/** Applies the pads in a member's new state. `before` holds those of its previous state. */
export function applyPadReports(arrival: StateArrival, before: readonly PadReport[]): void {
  const { registry, member, atMs } = arrival;
  for (const heard of member.pads) {
    const pad = registry.pad(heard.pad);
    if (!pad) continue;
    if (pad.zone === null && member.zone !== null) registry.moveTo(pad, member.zone);
    applyLeaseReport(arrival, pad, heard);
    if (pad.token?.reporter === member.id && isLower(heard.fence, pad.token.fence))
      recomputeToken(registry, pad, atMs);
    else applyTokenReport(arrival, pad, heard);
  }
  for (const { pad: id } of before) {
    const pad = registry.pads.get(id);
    if (!pad || member.pads.some((heard) => heard.pad === id)) continue;
    if (pad.grants.delete(member.id)) registry.dirtyPads.add(pad);
    if (pad.token?.reporter === member.id) recomputeToken(registry, pad, atMs);
  }
}

function isLower(fence: FencePair | undefined, than: FencePair): boolean {
  return fence !== undefined && compareFences(fence, than) < 0;
}

function applyLeaseReport(arrival: Arrival, pad: PadFacts, heard: PadReport): void {
  const { registry, member } = arrival;
  if (heard.lease === undefined || !isGuard(member, pad)) return;
  const { service = 'open' } = heard;
  if (pad.service !== service && (member === pad || !isOutvoted(registry, pad, service))) {
    pad.service = service;
    registry.touch(pad);
  }
  if (member.kind === 'robots' && pad.guard === null) {
    pad.guard = 'robots';
    registry.touch(pad);
  }
  setGrant(arrival, pad, heard.lease);
}

/** Only a pad's guards speak for it: its controller, or else the robots of its zone. */
export function isGuard(member: Member, pad: PadFacts): boolean {
  if (member.kind === 'pads') return member === pad;
  return !hasController(pad) && member.zone === pad.zone;
}

/** Whether more guards report the pad's current service than this one. A tie keeps it closed. */
function isOutvoted(registry: Registry, pad: PadFacts, service: ReportedService): boolean {
  const reports = [...registry.membersIn(pad.zone)]
    .filter((member) => isGuard(member, pad) && !member.isUnconfirmed)
    .flatMap(({ pads }) => pads.find((one) => one.pad === pad.id && one.lease !== undefined) ?? []);
  const votes = (value: ReportedService) =>
    reports.filter((one) => (one.service ?? 'open') === value).length;
  const lead = votes(pad.service) - votes(service);
  return lead > 0 || (lead === 0 && service === 'open');
}

export function setGrant({ registry, member }: Arrival, pad: PadFacts, robot: string | null): void {
  if (pad.grants.get(member.id) === robot) return;
  pad.grants.set(member.id, robot);
  registry.dirtyPads.add(pad);
}

type TokenNews = Pick<PadReport, 'fence' | 'holder' | 'queue'>;

/** Applies one member's report of the token. */
export function applyTokenReport(arrival: Arrival, pad: PadFacts, heard: TokenNews): void {
  const { registry, member, atMs } = arrival;
  const { fence, holder = null, queue = [] } = heard;
  if (!fence) return;
  const known = pad.token;
  const order = known ? compareFences(fence, known.fence) : 1;
  if (order < 0 || (order === 0 && !knowsBetter(registry, member, pad))) return;
  if (order === 0 && known && known.holder === holder && isSame(known.queue, queue)) {
    pad.token = { ...known, reporter: member.id };
    return;
  }
  const sinceMs = order > 0 || !known ? atMs : known.sinceMs;
  pad.token = { fence, holder, queue, reporter: member.id, sinceMs };
  registry.touch(pad);
  registry.dirtyPads.add(pad);
}

function knowsBetter(registry: Registry, member: Member, { token, zone }: PadFacts): boolean {
  if (!token || member.id === token.reporter || member.id === token.holder) return true;
  if (token.reporter === token.holder) return false;
  return zone !== null && registry.zones.get(zone)?.leader === member.id;
}

function isSame(one: readonly string[], other: readonly string[]): boolean {
  return one.length === other.length && one.every((id, at) => id === other[at]);
}

/**
 * Recomputes the token from the members' last reports, using only live members if there are any.
 */
export function recomputeToken(registry: Registry, pad: PadFacts, atMs: number): void {
  const all = [...registry.membersIn(pad.zone)];
  const live = all.filter((member) => member.isLive);
  pad.token = null;
  registry.dirtyPads.add(pad);
  for (const member of live.length > 0 ? live : all) {
    const heard = member.pads.find((one) => one.pad === pad.id);
    if (heard) applyTokenReport({ registry, member, atMs }, pad, heard);
  }
}

/** Only a controller publishes under a pad's id. */
export function noteController(pad: PadFacts): void {
  pad.guard ??= 'controller';
}

/** Call after the member has left the registry. */
export function forgetGrants(registry: Registry, { kind, id }: Member): void {
  if (kind === 'pads') return;
  for (const pad of registry.pads.values()) if (pad.grants.delete(id)) registry.dirtyPads.add(pad);
}
