/**
 * Tracks the members that `roost shutdown` has stopped, whose alarms must not wake anyone.
 *
 * A zone stays quiet for as long as all its members are stopped. Otherwise a stop expires, so that
 * an unfinished shutdown, or a member that fails to start again, is still reported.
 */

import { memberOf } from '../view/members.ts';
import type { AlarmView, MemberView, SwarmView } from '../view/view.ts';
import { isHeard, membersOf } from './evidence.ts';

/** A stopped member, and the boot number with which it stopped. */
export type SavedStop = readonly [id: string, boot: number | null];

interface Stop {
  readonly boot: number | null;
  /** Until then, messages may still come from the stopping process. */
  readonly exitsByMs: number;
  expiresMs: number;
}

const EXIT_MS = 30_000;
const EXPIRE_MS = 10 * 60_000;
/** Longer than the interval between updates. */
const JUST_HEARD_MS = 3000;

export class PlannedStops {
  private readonly stops = new Map<string, Stop>();
  /** Members that have accepted `stop` since the last update. */
  private readonly accepted = new Set<string>();
  private stoppedZones: ReadonlySet<string | null> = new Set();
  private isSwarmStopped = false;

  constructor(saved: readonly SavedStop[], nowMs: number) {
    for (const [id, boot] of saved)
      this.stops.set(id, { boot, exitsByMs: nowMs, expiresMs: nowMs + EXPIRE_MS });
  }

  get saved(): SavedStop[] {
    return [...this.stops].map(([id, { boot }]) => [id, boot]);
  }

  noteAccepted(id: string): void {
    this.accepted.add(id);
  }

  /** Returns whether `saved` has changed. */
  update(view: SwarmView, nowMs: number): boolean {
    if (this.stops.size === 0 && this.accepted.size === 0) return false;
    const members = membersOf(view);
    let hasChanged = this.addAccepted(view, members, nowMs);
    for (const [id, stop] of this.stops) {
      const member = memberOf(view, id);
      if (nowMs < stop.expiresMs && !(member && isRunningAgain(member, stop, view, nowMs)))
        continue;
      this.stops.delete(id);
      hasChanged = true;
    }
    const zones = [...Map.groupBy(members, ({ zone }) => zone)];
    const stopped = zones.filter(([, all]) => all.every(({ id }) => this.stops.has(id)));
    for (const { id } of stopped.flatMap(([, all]) => all))
      this.stops.get(id)!.expiresMs = nowMs + EXPIRE_MS;
    this.stoppedZones = new Set(stopped.map(([zone]) => zone));
    this.isSwarmStopped =
      stopped.length > 0 && zones.every(([zone]) => zone === null || this.stoppedZones.has(zone));
    return hasChanged;
  }

  /** Includes the loss of the broker, which may end with the swarm, as that of `roost up` does. */
  explains({ kind, zone, member }: AlarmView): boolean {
    if (this.isSwarmStopped || (zone !== null && this.stoppedZones.has(zone))) return true;
    return kind === 'member-silent' && member !== null && this.stops.has(member);
  }

  private addAccepted(view: SwarmView, members: readonly MemberView[], nowMs: number): boolean {
    const stopping = [...this.accepted].flatMap((id) => memberOf(view, id) ?? []);
    this.accepted.clear();
    const expiresMs = nowMs + EXPIRE_MS;
    for (const { id, boot } of stopping)
      this.stops.set(id, { boot, exitsByMs: nowMs + EXIT_MS, expiresMs });
    // A member that is already off does not answer, but is part of the shutdown.
    const zones = new Set(stopping.map(({ zone }) => zone));
    for (const { id, zone, online, boot } of members)
      if (zones.has(zone) && online !== true && !this.stops.has(id))
        this.stops.set(id, { boot, exitsByMs: nowMs, expiresMs });
    return stopping.length > 0;
  }
}

function isRunningAgain(member: MemberView, stop: Stop, view: SwarmView, nowMs: number): boolean {
  const { boot, heardAtMs } = member;
  if (boot !== null && stop.boot !== null && boot !== stop.boot) return true;
  const wasJustHeard = isHeard(member, view) && view.atMs - heardAtMs! < JUST_HEARD_MS;
  return nowMs > stop.exitsByMs && wasJustHeard;
}
