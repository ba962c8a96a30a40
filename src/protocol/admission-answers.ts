/**
 * Schedules an acceptor's ADMIT and REFUSE messages. Where robots accept, all of them answer the same
 * ENTER, so the answers are staggered (docs/protocol.md, "Staggered answers").
 */

import { packAttempt } from './attempt.ts';
import { AnswerCounter, type Context, WAVE } from './context.ts';
import { NO_FENCE } from './fence.ts';
import type { Admit, Refuse } from './message.ts';
import { canAdmit, hasController, smallestQuorum } from './pad-guards.ts';
import { isRobot, type MemberIndex, memberCount, type PadIndex, robotOrder } from './roster.ts';

const ANNOUNCEMENT = 'announcement';

export class AdmissionAnswers {
  /** The other acceptors that have admitted the attempt that this acceptor admitted last. */
  private readonly overheard: AnswerCounter;
  private readonly context: Context;
  private readonly pad: PadIndex;

  constructor(context: Context, pad: PadIndex) {
    this.context = context;
    this.pad = pad;
    this.overheard = new AnswerCounter(context);
  }

  /**
   * A controller answers first, and robots in roster order, starting after the requesting one. The
   * order rotates with each attempt, so that acceptors which the requester cannot hear do not always
   * suppress the rest.
   */
  send(message: Admit | Refuse, durable = true): void {
    const { context, pad } = this;
    const { roster, self } = context;
    const to = message.robot;
    this.overheard.begin(message.kind === 'admit' ? attemptKey(message) : '');
    if (to === self) {
      context.output({ do: 'send', message, durable, air: false, self: true });
      return;
    }
    const robots = memberCount(roster) - roster.pads.length;
    const after = (robotOrder(roster, self) - robotOrder(roster, to) + robots) % robots;
    const position = this.positionOf((after + packAttempt(message) - 2) % (robots - 1));
    const needed = smallestQuorum(roster, pad);
    // Only the answers of a crowd are worth omitting, because each ADMIT extends the lease.
    const subject = needed > 1 ? this.subjectOf(message) : undefined;
    context.answer({ name: 'admit', position, needed, subject, pad, durable }, message);
  }

  private positionOf(amongRobots: number): number {
    const { roster, self } = this.context;
    return isRobot(roster, self) ? amongRobots + Number(hasController(roster.pads[this.pad]!)) : 0;
  }

  /** Equal for repeated answers within a fifth of a lease, so that renewals are always answered. */
  private subjectOf(message: Admit | Refuse): string {
    const { now, timing } = this.context;
    const { epoch, counter } = message.fence;
    const outcome = message.kind === 'admit' ? message.leaseMs : message.reason;
    return `${epoch}/${counter}/${outcome}/${Math.floor((5 * now) / timing.leaseMs)}`;
  }

  /** Broadcasts an unsolicited REFUSE that says how long `robot` still occupies the pad. */
  announce(robot: MemberIndex, waitMs: number): void {
    const { context, pad } = this;
    const { roster, self } = context;
    const entry = { robot, fence: NO_FENCE, attempt: 0, highest: NO_FENCE };
    const position = this.positionOf(robotOrder(roster, self));
    this.overheard.begin(ANNOUNCEMENT);
    context.answer(
      { name: 'admit', position, pad, durable: false },
      { kind: 'refuse', pad, ...entry, reason: 'occupied', waitMs },
    );
  }

  /** Cancels our pending announcement once enough other acceptors have made it. */
  overhearAnnouncement(from: MemberIndex): void {
    if (this.overheard.count(ANNOUNCEMENT, from) >= WAVE)
      this.context.cancelAnswer('admit', this.pad);
  }

  /** Cancels our pending answer once a quorum of other acceptors has admitted the attempt. */
  overhear(from: MemberIndex, admit: Admit): void {
    const { context, pad, overheard } = this;
    if (overheard.count(attemptKey(admit), from) > 0 && canAdmit(context.roster, pad, overheard))
      context.cancelAnswer('admit', pad);
  }
}

function attemptKey({ robot, fence, attempt }: Admit): string {
  return `${robot}/${fence.epoch}/${fence.counter}/${attempt}`;
}
