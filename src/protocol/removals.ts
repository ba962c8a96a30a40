/**
 * An acceptor's side of "I have moved it": it stores a person's statement until the robot has
 * answered it (docs/protocol.md, "A person's statement"). own-stay.ts is the robot's side.
 */
import type { Acceptor } from './acceptor.ts';
import type { Context } from './context.ts';
import { isStray, type Removal, withNotes } from './durable.ts';
import { isNewer } from './fence.ts';
import type { Join } from './join.ts';
import {
  type DockingNotice,
  type MessageKind,
  type Moved,
  STATEMENT_AGES,
  type Whereabouts,
} from './message.ts';
import { dockingIntervalMs } from './occupancy-record.ts';
import { BODY_ANSWER_MS, madeAtMsOf, type OwnStay } from './own-stay.ts';
import type { Pad } from './pad.ts';
import { robotsAccept } from './pad-guards.ts';
import type { Presence } from './presence.ts';
import { corridorsTo, isRobot, type MemberIndex, type PadIndex, robotOrder } from './roster.ts';
import type { RemovalResult } from './step.ts';

/** How often a new statement is sent, and the shortest time between two copies. */
const COPIES = 4;
const MIN_GAP_MS = 400;
const IDS = 2 ** 16;
/** A robot sends one of these after its start, and for as long as it blocks a pad. */
const SIGNS: ReadonlySet<MessageKind> = new Set(['hello', 'welcome', 'present']);
const NONE: readonly Removal[] = [];
const NEVER = Number.POSITIVE_INFINITY;

/** A new statement, while this member repeats it. */
interface Inquiry {
  readonly removal: Removal;
  /** The command that waits for the result; null once it has one. */
  ticket: number | null;
  copies: number;
  dueMs: number;
  /** The robot has run meanwhile and announced the pad. Only its own PRESENT takes that back. */
  hasObjected: boolean;
}

interface Parts {
  readonly context: Context;
  readonly join: Join;
  readonly presence: Presence;
  readonly pads: readonly Pad[];
  readonly stay: OwnStay;
}

export class Removals {
  private inquiries: readonly Inquiry[] = [];
  /** By robot: when the stored statement was made. A restart loses that, as it resets the clock. */
  private readonly madeAtMs = new Map<MemberIndex, number>();
  /** By robot: whether this process has received a frame from it. */
  private readonly hasHeard: boolean[] = [];
  /**
   * The statements about robots that may have been admitted while this member was off. Other members
   * have until `reportsDueMs` to report those stays, which counts from the first that is heard.
   */
  private early: readonly Removal[] = NONE;
  private reportsDueMs = NEVER;
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  private get stored(): readonly Removal[] {
    return this.parts.context.notes.removals ?? NONE;
  }

  /** A person states that they have moved `robot` off `pad`. */
  begin(pad: PadIndex, robot: MemberIndex, ticket: number): void {
    const { context, join, pads } = this.parts;
    const acceptor = pads[pad]!.acceptor!;
    const removal = { id: context.uint32() % IDS, robot, left: pad, ...acceptor.stayOf(robot) };
    const sighting = this.sightingFor(removal);
    const inquiry = { removal, ticket, copies: 0, dueMs: context.now, hasObjected: false };
    if (sighting === 'felt') {
      this.conclude(inquiry, 'felt');
      return;
    }
    this.store(removal, 0);
    this.inquiries = [...this.inquiries, inquiry];
    if (sighting !== 'reporting') this.conclude(inquiry, sighting);
    // An answer to HELLO tells a robot that is running from one that is off.
    else if (robot !== context.self) join.introduce([robot]);
    this.onTimer();
  }

  private sightingFor(removal: Removal): ReturnType<Acceptor['sightingOf']> {
    const { context, pads } = this.parts;
    const { robot, left } = removal;
    const acceptor = pads[left]!.acceptor!;
    const sighting = acceptor.sightingOf(robot);
    const mayHaveMissedIt = robotsAccept(context.roster.pads[left]!) && !this.hasHeard[robot];
    if (sighting !== 'absent' || !mayHaveMissedIt || robot === context.self) return sighting;
    this.early = [...this.early, removal];
    this.reportsDueMs = NEVER;
    return acceptor.occupant || acceptor.record.occupants.length > 0 ? 'absent' : 'silent';
  }

  /** Applies an early statement to the stay that another member reports. */
  noteDocking({ pad, robot, boot, hasLeft }: DockingNotice): void {
    const { context, pads } = this.parts;
    if (hasLeft || context.now > this.reportsDueMs || this.hasHeard[robot]) return;
    // A robot that has started since may have come back to the pad.
    const removal = this.early.find((each) => each.robot === robot && each.boot >= boot);
    if (removal?.left === pad) pads[pad]!.acceptor?.clearIfSilent(removal, context.now);
  }

  onTimer(): void {
    const { context } = this.parts;
    const { now, timing, answersMs } = context;
    for (const inquiry of this.inquiries.filter(({ dueMs }) => dueMs <= now)) {
      const { removal, hasObjected } = inquiry;
      inquiry.copies += 1;
      inquiry.dueMs = now + MIN_GAP_MS + timing.retryMs + answersMs;
      if (inquiry.copies === COPIES) inquiry.dueMs += BODY_ANSWER_MS;
      if (inquiry.copies <= COPIES) this.send(removal);
      else this.end(inquiry, hasObjected ? 'unanswered' : 'silent');
    }
    const dueMs = Math.min(...this.inquiries.map((inquiry) => inquiry.dueMs));
    if (Number.isFinite(dueMs)) context.setTimer('removals', dueMs);
  }

  /** Handles another acceptor's MOVED. */
  overhear(removal: Moved): void {
    const { context, pads } = this.parts;
    context.cancelAnswer('moved', removal.left);
    if (removal.robot === context.self) return;
    // The member that took the command may be off when the robot returns.
    if (pads[removal.left]?.acceptor) this.store(removal, removal.ageMs);
    this.clearOtherPads(removal);
    // A repetition for a robot that has returned may be older than that robot's next turn.
    if (removal.ageMs !== null && removal.ageMs < context.timing.leaseMs)
      this.clearRoute(removal, madeAtMsOf(removal.ageMs, context.now));
  }

  /** Repeats the statement for a robot that is back, or that has missed it. */
  noteHeard(robot: MemberIndex, kind: MessageKind): void {
    const { context, presence } = this.parts;
    this.hasHeard[robot] = true;
    if (this.early.length > 0) this.awaitReports(kind);
    const removal = this.stored.find((each) => each.robot === robot);
    if (!removal) return;
    const open = this.inquiries.filter((each) => each.removal.robot === robot);
    for (const inquiry of open) {
      const blocks = presence.isOn(inquiry.removal.left, robot);
      if (blocks || kind === 'present') inquiry.hasObjected = blocks;
    }
    if (open.length > 0 || !SIGNS.has(kind)) return;
    const { roster, self } = context;
    const position = isRobot(roster, self) ? robotOrder(roster, self) : 0;
    const options = { name: 'moved', pad: removal.left, position, durable: false } as const;
    context.answer(options, this.messageOf(removal));
  }

  private awaitReports(kind: MessageKind): void {
    const { context } = this.parts;
    const dueMs = context.now + 2 * dockingIntervalMs(context, this.early[0]!.left);
    this.reportsDueMs = Math.min(this.reportsDueMs, dueMs);
    // The robot may be running out of this member's range, and may have begun another stay.
    if (kind === 'admit' || context.now > this.reportsDueMs) this.early = NONE;
  }

  handleAnswer(robot: MemberIndex, { id, answer }: Whereabouts): void {
    const isAnswered = (removal: Removal): boolean => removal.robot === robot && removal.id === id;
    for (const removal of this.stored.filter(isAnswered)) {
      this.forget(removal);
      if (answer === 'clear' || answer === 'later-stay')
        this.parts.pads[removal.left]?.acceptor?.endAnsweredStay(removal);
    }
    for (const inquiry of this.inquiries)
      if (isAnswered(inquiry.removal)) this.end(inquiry, answer);
  }

  private send(removal: Removal): void {
    const { context, stay } = this.parts;
    const message = this.messageOf(removal);
    context.send(message);
    const answer = stay.handleMoved(message);
    if (answer) this.handleAnswer(context.self, answer);
  }

  private messageOf(removal: Removal): Moved {
    const madeAtMs = this.madeAtMs.get(removal.robot) ?? Number.NEGATIVE_INFINITY;
    const ageMs = Math.floor(this.parts.context.now - madeAtMs);
    return { kind: 'moved', ...removal, ageMs: ageMs < STATEMENT_AGES ? ageMs : null };
  }

  private end(inquiry: Inquiry, result: RemovalResult): void {
    this.inquiries = this.inquiries.filter((each) => each !== inquiry);
    this.conclude(inquiry, result);
  }

  private conclude(inquiry: Inquiry, result: RemovalResult): void {
    const { context, pads } = this.parts;
    const { removal, ticket } = inquiry;
    const { robot, left: pad } = removal;
    if (ticket === null) return;
    inquiry.ticket = null;
    const { acceptor } = pads[pad]!;
    if (result === 'silent') {
      acceptor?.clearStay(removal);
      this.clearOtherPads(removal);
      this.clearRoute(removal, this.madeAtMs.get(robot)!);
    }
    if (result === 'silent' || result === 'unanswered')
      acceptor?.revokeStay(removal, result === 'silent');
    const isElsewhere = result === 'later-stay' && acceptor?.sightingOf(robot) === 'absent';
    const shown = isElsewhere ? 'clear' : result;
    context.output({ do: 'removal-ended', ticket, pad, robot, result: shown });
  }

  /** A robot that cannot name its pad is recorded at all of them, for the same PRESENT. */
  private clearOtherPads({ robot, boot, left, sequence }: Removal): void {
    for (const { acceptor, index } of this.parts.pads)
      if (index !== left)
        acceptor?.record.clear(
          (each) =>
            each.robot === robot &&
            each.boot <= boot &&
            isStray(each) &&
            each.fence.counter === sequence,
        );
  }

  /** A robot on its way occupies a pad and its corridors, and one statement clears them all. */
  private clearRoute(removal: Removal, madeAtMs: number): void {
    const { context, pads } = this.parts;
    const { left, robot, fence } = removal;
    const leadsTo = (way: PadIndex, pad: PadIndex): boolean =>
      corridorsTo(context.roster, pad).includes(way);
    for (const { acceptor, index } of pads) {
      if (!acceptor) continue;
      // The member that took the statement may have been off during that stay.
      const isMissed = index === left && isNewer(acceptor.stayOf(robot).fence, fence);
      if (isMissed || leadsTo(index, left) || leadsTo(left, index))
        acceptor.clearIfSilent(removal, madeAtMs);
    }
  }

  /** Keeps only the newest statement about each robot. */
  private store(removal: Removal, ageMs: number | null): void {
    const { context } = this.parts;
    const { id, robot, boot, left, fence, sequence } = removal;
    if (this.stored.some((each) => each.robot === robot && each.id === id)) return;
    this.madeAtMs.set(robot, madeAtMsOf(ageMs, context.now));
    const others = this.stored.filter((each) => each.robot !== robot);
    const removals = [...others, { id, robot, boot, left, fence, sequence }];
    context.persist(withNotes(context.durable, { removals }));
  }

  private forget(removal: Removal): void {
    const { context } = this.parts;
    const others = this.stored.filter((each) => each !== removal);
    context.cancelAnswer('moved', removal.left);
    context.persist(
      withNotes(context.durable, { removals: others.length > 0 ? others : undefined }),
    );
  }
}
