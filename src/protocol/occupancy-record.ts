/**
 * An acceptor's durable record of the robots that may be on its pad or in its lane. Time moves no
 * robot, so an entry never expires (docs/protocol.md, "The occupancy record").
 *
 * Several acceptors of one pad share the record. It only adds refusals, so S1 does not depend on it.
 */

import type { AcceptorStore } from './acceptor-store.ts';
import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import { compareFences } from './fence.ts';
import { acceptorCount, robotsAccept } from './pad-guards.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import { timerKey } from './timers.ts';
import { dockedLeaseOf, RECONNECT_BEATS } from './timing.ts';

/** After a roster change, at most this many departures are repeated, to spare a slow channel. */
const REPEATED_DEPARTURES = 8;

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
  /** When each missing occupant was first announced, which asks its robot where it is. */
  private questions: readonly { readonly docking: Docking; readonly atMs: number }[] = [];
  /** After this member's start, robots need time to reconnect and to verify it. */
  private readonly connectedAtMs: number;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly store: AcceptorStore;

  constructor(context: Context, pad: PadIndex, store: AcceptorStore) {
    this.context = context;
    this.pad = pad;
    this.store = store;
    this.connectedAtMs = context.now + RECONNECT_BEATS * context.timing.beatMs;
  }

  get occupants(): readonly Docking[] {
    return this.store.dockings.filter(({ hasLeft }) => !hasLeft);
  }

  /** The robot's entries, including those that have ended. */
  entriesOf(robot: MemberIndex): readonly Docking[] {
    return this.store.dockings.filter((each) => each.robot === robot);
  }

  /** The robots whose entries have all ended. A robot without any entry may still be anywhere. */
  get cleared(): readonly MemberIndex[] {
    const robots = new Set(this.store.dockings.map(({ robot }) => robot));
    for (const { robot } of this.occupants) robots.delete(robot);
    return [...robots].sort((one, other) => one - other);
  }

  /** The robot had to be asked again, so more than a lost EXIT keeps it in the record. */
  isUnanswered(docking: Docking): boolean {
    const { context } = this;
    const question = this.questions.find((each) => isSameEntry(each.docking, docking));
    return question !== undefined && this.announcedAtMs >= question.atMs + minGapMs(context);
  }

  /** A robot releases its entries only once it is clear, so it gets new time to answer when it moves. */
  askAgain(robot: MemberIndex): void {
    const others = this.questions.filter(({ docking }) => docking.robot !== robot);
    if (others.length < this.questions.length) this.hurry();
    this.questions = others;
  }

  /** Returns whether the robot still has time to answer. */
  private noteQuestion(docking: Docking): boolean {
    const { questions, occupants, context } = this;
    if (questions.some((each) => isSameEntry(each.docking, docking)))
      return !this.isUnanswered(docking);
    const open = questions.filter((each) =>
      occupants.some((one) => isSameEntry(one, each.docking)),
    );
    this.questions = [...open, { docking, atMs: Math.max(context.now, this.connectedAtMs) }];
    return true;
  }

  /** Records and announces the departure of these occupants. */
  clear(hasLeft: (occupant: Docking) => boolean): void {
    for (const { robot, boot, fence } of this.occupants.filter(hasLeft)) {
      const departure = { robot, boot, fence, hasLeft: true };
      this.store.setDocking(departure);
      this.announceDeparture(departure);
    }
  }

  private announceDeparture(departure: Docking): void {
    if (!this.news.includes(departure)) this.news = [...this.news, departure];
    this.schedule(0);
  }

  /** Records a PRESENT. Its sequence number orders it; this member's own has none. */
  notePresent(present: Omit<Docking, 'fence'>, sequence: number | null): void {
    const { robot, boot, hasLeft } = present;
    const known = this.store.dockings.find((each) => isStray(each) && each.robot === robot);
    const counter = sequence ?? (known?.boot === boot ? known.fence.counter + 1 : 0);
    const report = { ...present, fence: { epoch: 0, counter } };
    // A repetition costs no write.
    const isKnown = (known?.hasLeft ?? true) === hasLeft && (hasLeft || known!.boot === boot);
    if ((isKnown && !known?.isWoken) || compare(report, known) <= 0) return;
    this.store.setDocking(report);
    if (!hasLeft) this.hurry();
    else if (this.questions.some(({ docking }) => isSameEntry(docking, known!)))
      this.announceDeparture(report);
  }

  /** Merges another member's DOCKING, and corrects it if it is outdated. */
  merge(report: Docking): void {
    const { context, pad } = this;
    const known = this.latestFor(report);
    const order = compare(report, known);
    if (order > 0) this.store.setDocking(report);
    const isOutdated = order < 0 && !report.hasLeft;
    if (order >= 0 || isOutdated)
      this.news = this.news.filter((each) => !known || !isSameEntry(each, known));
    if (isOutdated && known!.hasLeft) this.news = [...this.news, known!];
    if (isOutdated || this.news.length > 0) this.schedule(0);
    // Robots ignore a witness's report, so it cannot replace the controller's own announcement.
    else if (!robotsAccept(context.roster.pads[pad]!)) this.hurry(true);
    // The robot may be out of the sender's range, so this guard asks it too.
    else if (order > 0 && !report.hasLeft) this.schedule(0);
    else {
      this.announcedAtMs = context.now;
      const awaitsAnswer = !report.hasLeft && this.noteQuestion(report);
      this.schedule(awaitsAnswer ? minGapMs(context) : dockingIntervalMs(context, pad));
    }
  }

  /** What this acceptor knows of the entry. A member that was off may report one that is long over. */
  private latestFor(report: Docking): Docking | undefined {
    const { robot, boot, fence } = report;
    const known = this.store.counterpartOf(report);
    const isOver =
      compare(report, known) > 0 && (known?.hasLeft ?? true) && this.store.isCovered(report);
    return isOver ? { robot, boot, fence, hasLeft: true } : known;
  }

  /** A new acceptor needs the last departures, or it would believe any outdated report. */
  repeatDepartures(): void {
    const departures = this.store.dockings.filter((each) => each.hasLeft && !isStray(each));
    for (const departure of departures.slice(0, REPEATED_DEPARTURES))
      this.announceDeparture(departure);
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
    let awaitsAnswer = false;
    for (const docking of [...this.news, ...missing]) {
      const { robot, boot, fence, hasLeft } = docking;
      if (hasLeft || !this.isCutOff)
        context.send({ kind: 'docking', pad, robot, boot, fence, hasLeft });
      this.announcedAtMs = context.now;
      if (!hasLeft && this.noteQuestion(docking)) awaitsAnswer = true;
    }
    this.news = [];
    if (missing.length > 0 || this.occupants.some(isStray))
      this.schedule(awaitsAnswer ? minGapMs(context) : dockingIntervalMs(context, pad));
  }

  /** In an outage, the questions of all guards would queue up, and flood the network after it. */
  get isCutOff(): boolean {
    const { roster, hearsNobody } = this.context;
    return hearsNobody && acceptorCount(roster, this.pad) > 2;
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

export function isSameEntry(one: Docking, other: Docking): boolean {
  return one.robot === other.robot && compare(one, other) === 0;
}
