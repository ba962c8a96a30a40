/**
 * A robot's requests for one pad. The robot repeats REQUEST until a holder acknowledges it.
 *
 * TOKEN and HOLD name the robots that are waiting, and every member overhears them. A named robot
 * knows that it will be served and stops repeating, so most of a wait needs no frames.
 */
import type { Context } from './context.ts';
import { answerTimeoutMs } from './last-resort.ts';
import { bootOf, nOf, type RequestNumber, requestNumber, type Urgency } from './queue.ts';
import type { MemberIndex, PadIndex } from './roster.ts';
import type { View } from './view.ts';

/** A robot's open request for a pad, which lasts until its entry is over. */
export interface Want {
  number: RequestNumber;
  urgency: Urgency;
  /** The newest token epoch in which a TOKEN or HOLD named this robot; 0 for none. */
  namedEpoch: number;
  /** The robot was named after its last REQUEST. */
  isNamed: boolean;
  tries: number;
  /** When the oldest unanswered REQUEST was sent; null for none. */
  unansweredSinceMs: number | null;
  /** How many times the robot has kept its turn after losing its lease. */
  resumed: number;
}

/**
 * Renumber after this many unanswered REQUESTs: the holder may have the number marked as served.
 */
const TRIES_PER_NUMBER = 5;

export class Requests {
  want: Want | null = null;
  /** The number of the last request within this boot. */
  lastN = 0;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly view: View;

  constructor(context: Context, pad: PadIndex, view: View) {
    this.context = context;
    this.pad = pad;
    this.view = view;
  }

  start(urgency: Urgency): Want {
    const { context, pad, view } = this;
    const number = this.nextNumber();
    const unanswered = { namedEpoch: 0, isNamed: false, tries: 0, unansweredSinceMs: null };
    this.want = { number, urgency, ...unanswered, resumed: 0 };
    view.noteRequest(context.self, number, urgency);
    const { epoch } = view.fence;
    const { boot } = context.durable;
    context.event({ event: 'request', pad, epoch, number: [boot, this.lastN], urgency });
    return this.want;
  }

  end(): void {
    this.want = null;
    this.context.clearTimer('request', this.pad);
  }

  private nextNumber(): RequestNumber {
    this.lastN += 1;
    return requestNumber(this.context.durable.boot, this.lastN);
  }

  /** Broadcasts the REQUEST and schedules its repetition. */
  send(want: Want): void {
    const { context, pad, view } = this;
    const { isDeaf, answersMs } = context;
    const { beatMs, retryMs } = context.timing;
    want.isNamed = false;
    if (isDeaf || !context.mayRequest(pad)) {
      // This robot could not take the token yet.
      want.unansweredSinceMs = null;
      context.setTimer('request', context.now + (isDeaf ? beatMs : retryMs), pad);
      return;
    }
    if (want.tries >= TRIES_PER_NUMBER) this.renumber(want);
    const { number, urgency } = want;
    context.send({ kind: 'request', pad, epoch: view.fence.epoch, n: nOf(number), urgency });
    want.tries += 1;
    want.unansweredSinceMs ??= context.quietMs;
    // The holder of a free pad answers immediately, that of an occupied pad after the next beat.
    const maxWaitMs = 1.5 * beatMs + 4 * answersMs;
    const soonMs = retryMs * 2 ** want.tries + answersMs;
    const waitMs = view.inside ? maxWaitMs : Math.min(maxWaitMs, soonMs);
    context.setTimer('request', context.now + waitMs * (1 + context.fraction() / 4), pad);
  }

  /** Handles the request timer. Returns true if the robot has heard no member for a long time. */
  repeat(want: Want): boolean {
    const { context, view } = this;
    // A docked holder sends no periodic HOLD, but keeps the request.
    if (want.isNamed && view.isHolderDocked) {
      this.awaitNaming();
      return false;
    }
    const hasTimedOut =
      context.quietMs - (want.unansweredSinceMs ?? context.quietMs) >= answerTimeoutMs(context);
    if (hasTimedOut && !context.hearsNobody) {
      // The network works but the pad does not answer, so another pad may be better.
      view.noteSilence();
      want.unansweredSinceMs = null;
    }
    this.send(want);
    return context.isDeaf || (hasTimedOut && context.hearsNobody);
  }

  /** Resets the unanswered time, because the pad's acceptors or token were heard. */
  noteAnswer(): void {
    if (this.want) this.want.unansweredSinceMs = null;
  }

  /** Gives the request a new number, which no member can have marked as served. */
  private renumber(want: Want): void {
    want.number = this.nextNumber();
    want.tries = 0;
    want.isNamed = false;
    this.view.noteRequest(this.context.self, want.number, want.urgency);
  }

  /**
   * Requests again under a new number, after a jittered delay so that robots do not send together.
   */
  renew(want: Want): void {
    const { context } = this;
    this.renumber(want);
    const { slotMs } = context.timing;
    const spreadMs = slotMs * (1 + context.fraction()) + 4 * context.self * context.frameMs;
    context.setTimer('request', context.now + spreadMs, this.pad);
  }

  /**
   * A HOLD or TOKEN has named this robot. It stops repeating for as long as it keeps being named.
   */
  noteNamed(want: Want, epoch: number): void {
    const { context, pad } = this;
    if (want.namedEpoch < epoch) {
      want.namedEpoch = epoch;
      context.output({ do: 'named', pad });
    }
    want.tries = 0;
    want.isNamed = true;
    this.noteAnswer();
    this.awaitNaming();
  }

  private awaitNaming(): void {
    const { context, pad } = this;
    const { beatMs, slotMs, idleFactor } = context.timing;
    context.setTimer('request', context.now + 2 * beatMs * idleFactor + slotMs, pad);
  }

  /** Requests the token under this robot's own id, only to pass it on to `robot`. */
  requestOnBehalfOf(robot: MemberIndex): void {
    const { view, pad, context } = this;
    const { self, durable } = context;
    const own = view.heard[self]?.number ?? 0;
    const isOpen = own > (view.lastServed[self] ?? 0) && bootOf(own) === durable.boot;
    const number = isOpen ? own : this.nextNumber();
    const { urgency } = view.heard[robot]!;
    view.noteRequest(self, number, urgency);
    context.send({ kind: 'request', pad, epoch: view.fence.epoch, n: nOf(number), urgency });
  }
}
