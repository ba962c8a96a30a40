/**
 * An acceptor's durable record of the robots that may be on its pad. Time moves no robot, so only
 * the evidence in `CLEARS` removes one (docs/protocol.md, "The occupancy record").
 *
 * The acceptors of a passive pad share the record. It only adds refusals, so S1 does not depend on it.
 */
import type { AcceptorStore } from './acceptor-store.ts';
import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import { compareFences, type Fence, isSame } from './fence.ts';
import { acceptorCount, type MemberIndex, type PadIndex } from './roster.ts';
import { timerKey } from './timers.ts';
import { dockedLeaseOf } from './timing.ts';

interface Source {
  readonly robot?: MemberIndex;
  readonly boot?: number;
  readonly fence?: Fence;
}

/** Which occupants each kind of evidence clears. */
const CLEARS = {
  /** A robot has released an entry, which it does only once its body is clear. */
  exit: (occupant, { fence }) => isSame(occupant.fence, fence!),
  /** A robot knows that it is not on the pad. */
  away: (occupant, { robot }) => occupant.robot === robot,
  /** A robot has been clear of all pads at some time since its start. */
  restarted: (occupant, { robot, boot }) => occupant.robot === robot && occupant.boot < boot!,
  /** A robot has docked under a lease, and two bodies do not fit. */
  docked: isStray,
  /** A sensor or an operator has found the pad empty. */
  empty: () => true,
} satisfies Record<string, (occupant: Docking, source: Source) => boolean>;

type Evidence = keyof typeof CLEARS;

/** The shortest time between two announcements. */
function minGapMs({ timing, answersMs }: Context): number {
  return timing.idleFactor * timing.beatMs + 2 * answersMs;
}

/** How often a robot that never left is announced. */
export function dockingIntervalMs(context: Context, pad: PadIndex): number {
  return Math.max(minGapMs(context), context.renewAfterMs(dockedLeaseOf(context.timing), pad));
}

/** The newer report wins, and for one report the departure wins. */
function compare(report: Docking, known: Docking | undefined): number {
  if (!known) return 1;
  const order =
    (isStray(report) && report.boot - known.boot) || compareFences(report.fence, known.fence);
  return order || Number(report.hasLeft) - Number(known.hasLeft);
}

export class OccupancyRecord {
  private announcedAtMs = Number.NEGATIVE_INFINITY;
  /** Departures that other members may not know of. */
  private news: readonly Docking[] = [];
  /** The last occupant that only another acceptor has reported, and its time to deny that. */
  private hearsay: { readonly robot: MemberIndex; readonly untilMs: number } | null = null;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly store: AcceptorStore;

  constructor(context: Context, pad: PadIndex, store: AcceptorStore) {
    this.context = context;
    this.pad = pad;
    this.store = store;
  }

  get occupants(): readonly Docking[] {
    return this.store.dockings.filter(({ hasLeft }) => !hasLeft);
  }

  /** The report may come from an acceptor that missed the departure, and the robot may yet answer. */
  isHearsay(robot: MemberIndex): boolean {
    return this.hearsay?.robot === robot && this.context.now < this.hearsay.untilMs;
  }

  /** Records and announces the departures that the evidence proves, except that of `spared`. */
  clear(evidence: Evidence, source: Source = {}, spared?: MemberIndex): void {
    for (const occupant of this.occupants) {
      if (occupant.robot === spared || !CLEARS[evidence](occupant, source)) continue;
      const departure = { ...occupant, hasLeft: true };
      this.store.setDocking(departure);
      this.news = [...this.news, departure];
      this.schedule(0);
    }
  }

  /** Records a PRESENT. Its sequence number orders it; this member's own has none. */
  notePresent(robot: MemberIndex, boot: number, sequence: number | null, hasLeft: boolean): void {
    const known = this.store.dockings.find((each) => isStray(each) && each.robot === robot);
    const counter = sequence ?? (known?.boot === boot ? known.fence.counter + 1 : 0);
    const report = { robot, boot, fence: { epoch: 0, counter }, hasLeft };
    // A repetition costs no write.
    const isKnown = (known?.hasLeft ?? true) === hasLeft && (hasLeft || known!.boot === boot);
    if (isKnown || compare(report, known) <= 0) return;
    this.store.setDocking(report);
    if (!hasLeft) this.hurry();
  }

  /** Merges another member's DOCKING, and corrects it if it is outdated. */
  merge({ robot, boot, fence, hasLeft }: Docking): void {
    const report = { robot, boot, fence, hasLeft };
    const known = this.store.counterpartOf(report);
    const order = compare(report, known);
    if (order > 0 && !hasLeft && !this.occupants.some((each) => each.robot === robot))
      this.hearsay = { robot, untilMs: this.context.now + minGapMs(this.context) };
    if (order > 0) this.store.setDocking(report);
    const isOutdated = order < 0 && !hasLeft;
    if (order >= 0 || isOutdated) this.news = this.news.filter((each) => each !== known);
    if (isOutdated && known!.hasLeft) this.news = [...this.news, known!];
    this.announcedAtMs = this.context.now;
    const hasNews = isOutdated || this.news.length > 0;
    this.schedule(hasNews ? 0 : dockingIntervalMs(this.context, this.pad));
  }

  /** A new acceptor needs the last departure, or it would believe any outdated report. */
  repeatDeparture(): void {
    const last = this.store.dockings.find((each) => each.hasLeft && !isStray(each));
    if (!last || this.news.includes(last)) return;
    this.news = [...this.news, last];
    this.schedule(0);
  }

  /** Brings the next announcement forward. With `isPatient`, the robot has time to speak first. */
  hurry(isPatient = false): void {
    const { context, pad } = this;
    const fromMs = isPatient ? context.now : this.announcedAtMs;
    const waitMs = Math.max(0, fromMs + minGapMs(context) - context.now);
    const dueMs = context.timers.get(timerKey('docking', pad)) ?? Number.POSITIVE_INFINITY;
    if (dueMs > context.now + waitMs + this.spreadMs) this.schedule(waitMs);
  }

  /** Broadcasts recent departures, and the `missing` occupants. */
  announce(missing: readonly Docking[]): void {
    const { context, pad } = this;
    for (const docking of [...this.news, ...missing]) {
      context.send({ kind: 'docking', pad, ...docking });
      this.announcedAtMs = context.now;
    }
    this.news = [];
    if (missing.length > 0 || this.occupants.some(isStray))
      this.schedule(dockingIntervalMs(context, pad));
  }

  /** Acceptors announce at random times within this period, and the first one silences the others. */
  private get spreadMs(): number {
    const { roster, timing } = this.context;
    return (acceptorCount(roster, this.pad) - 1) * timing.slotMs;
  }

  private schedule(waitMs: number): void {
    const { context, pad, spreadMs } = this;
    const jitterMs = spreadMs && spreadMs * context.fraction();
    context.setTimer('docking', context.now + waitMs + jitterMs, pad);
  }
}
