/**
 * Tracks the members that `roost shutdown` has stopped, whose alarms must not wake anyone.
 *
 * Any member can claim to have stopped, so a stop excuses only that member. A zone stays quiet for
 * as long as none of its members runs. Otherwise a stop expires, so that an unfinished shutdown, or
 * a member that fails to start again, is still reported.
 */

import { isHeard, membersOf } from '../view/alarm-end.ts';
import { memberOf } from '../view/members.ts';
import type { AlarmView, MemberView, SwarmView } from '../view/view.ts';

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
  /** `roost shutdown` has stopped every zone, and no member has started since. */
  isSwarmStopped = false;
  /** The pads for which robots are waiting. A shutdown empties the queues first. */
  private wantedPads: ReadonlySet<string | null> = new Set();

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

  /** `known` are the alarms that are raised or reported. Returns whether `saved` has changed. */
  update(view: SwarmView, nowMs: number, known: readonly AlarmView[] = []): boolean {
    if (this.stops.size === 0 && this.accepted.size === 0) return false;
    let hasChanged = this.addAccepted(view, nowMs);
    for (const [id, stop] of this.stops) {
      const member = memberOf(view, id);
      if (nowMs < stop.expiresMs && !(member && isRunningAgain(member, stop, view, nowMs)))
        continue;
      this.stops.delete(id);
      hasChanged = true;
    }
    const missed = new Set(
      known.flatMap(({ kind, member }) => (kind === 'member-silent' ? member : [])),
    );
    const hasStopped = ({ id }: MemberView) => this.stops.has(id);
    const zones = [...Map.groupBy(membersOf(view), ({ zone }) => zone)];
    const stopped = zones.filter(
      ([, all]) =>
        all.some(hasStopped) && all.every((one) => hasStopped(one) || isAccountedFor(one, missed)),
    );
    for (const { id } of stopped.flatMap(([, all]) => all).filter(hasStopped))
      this.stops.get(id)!.expiresMs = nowMs + EXPIRE_MS;
    const wanted = Object.values(view.robots).filter(({ online, wait }) => online && wait);
    this.wantedPads = new Set(wanted.map(({ wait }) => wait!.pad));
    this.stoppedZones = new Set(stopped.map(([zone]) => zone));
    this.isSwarmStopped =
      stopped.length > 0 && zones.every(([zone]) => zone === null || this.stoppedZones.has(zone));
    return hasChanged;
  }

  /** Includes the loss of the broker, which may end with the swarm, as that of `roost up` does. */
  explains({ kind, zone, member, pad }: AlarmView): boolean {
    if (member !== null && !this.stops.has(member)) return false;
    if (this.isSwarmStopped || (zone !== null && this.stoppedZones.has(zone))) return true;
    const isInTheWay = pad !== member && this.wantedPads.has(pad);
    return kind === 'member-silent' && member !== null && !isInTheWay;
  }

  /** Separates other members' alarms from a planned cause, under which they would go unreported. */
  uncover(alarms: readonly AlarmView[]): readonly AlarmView[] {
    if (this.stops.size === 0) return alarms;
    const planned = new Set(alarms.filter((alarm) => this.explains(alarm)).map(({ id }) => id));
    return alarms.map((alarm) => {
      const { causedBy = '', ...uncovered } = alarm;
      // Every robot that starts before the others reports that they are missing.
      const isOwn = alarm.member !== null && alarm.code !== 'no-majority';
      return isOwn && planned.has(causedBy) && !this.stops.has(alarm.member!) ? uncovered : alarm;
    });
  }

  private addAccepted(view: SwarmView, nowMs: number): boolean {
    const stopping = [...this.accepted].flatMap((id) => memberOf(view, id) ?? []);
    this.accepted.clear();
    for (const { id, boot } of stopping)
      this.stops.set(id, { boot, exitsByMs: nowMs + EXIT_MS, expiresMs: nowMs + EXPIRE_MS });
    return stopping.length > 0;
  }
}

/** Whether a member that accepted no stop is off, and needs no alarm of its zone to report that. */
function isAccountedFor(member: MemberView, missed: ReadonlySet<string | null>): boolean {
  const { id, online, looked, unknown } = member;
  const isUnseen = unknown === 'gateway' || (online === null && unknown === undefined);
  return isUnseen || looked || (online !== true && missed.has(id));
}

function isRunningAgain(member: MemberView, stop: Stop, view: SwarmView, nowMs: number): boolean {
  const { boot, heardAtMs } = member;
  if (boot !== null && stop.boot !== null && boot !== stop.boot) return true;
  const wasJustHeard = isHeard(member, view) && view.atMs - heardAtMs! < JUST_HEARD_MS;
  return nowMs > stop.exitsByMs && wasJustHeard;
}
