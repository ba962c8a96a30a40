/**
 * The permission of a joint pad's controller that all robots together may admit without it
 * (docs/protocol.md, "The hub's mandate"). It holds for one roster, and robots store it.
 *
 * The controller recalls it while the pad is out of service. One robot without it suffices to keep
 * the pad closed, because the others cannot admit without that robot.
 */
import type { Context } from './context.ts';
import { withNotes } from './durable.ts';
import { historyName } from './history.ts';
import type { MandateNotice, Recall } from './message.ts';
import { isJoint } from './pad-guards.ts';
import { isRobotMember, type MemberIndex, type PadIndex, robotOrder } from './roster.ts';
import type { Heard } from './step.ts';
import { timerKey } from './timers.ts';
import { dockedLeaseOf, quarantineMs } from './timing.ts';

/** A command waits this long for a robot to confirm a recall, in addition to some rounds. */
const CONFIRM_MS = 2000;
const CONFIRM_ROUNDS = 4;
/** Repetitions back off to this many per docked lease. */
const REPEATS_PER_LEASE = 3;
const IDS = 2 ** 16;

/** What the controller does about its mandate. It waits while robots could miss one of its grants. */
export type Stance = 'grant' | 'wait' | 'recall';

export class Mandate {
  /** On a robot, the controller's newest frame about the mandate. Frames may be reordered. */
  private newest = { boot: 0, sequence: 0 };
  /** On the controller, the number that confirms the current recall; null without one. */
  private recallId: number | null = null;
  /** The commands that wait for that confirmation. */
  private waiting: readonly { readonly ticket: number; readonly untilMs: number }[] = [];
  private gapMs = 0;
  /** On the controller, since when each robot's incarnation is known to rely on it alone. */
  private readonly reliant = new Map<MemberIndex, { boot: number; sinceMs: number }>();
  private readonly context: Context;
  private readonly pad: PadIndex;

  constructor(context: Context, pad: PadIndex) {
    this.context = context;
    this.pad = pad;
  }

  /** The name of the roster's history. Null if it is recalled or unknown, and undefined for none. */
  private get stored(): number | null | undefined {
    return this.context.notes.mandates?.[this.pad];
  }

  /** On the controller: robots may hold a mandate. On a robot: it has held one. */
  get mayBeInUse(): boolean {
    return this.stored !== undefined;
  }

  /** The swarm file no longer gives the pad a joint guard, but a mandate may still have effects. */
  get isEnding(): boolean {
    return this.mayBeInUse && !isJoint(this.context.config.roster.pads[this.pad]!);
  }

  /** Whether this robot's ADMIT counts without the controller's. */
  get isHeld(): boolean {
    const { votes, history } = this.context;
    return votes && !this.isEnding && this.stored === historyName(history);
  }

  /** A new disk, a backup or a rollback may have made the controller forget a mandate. */
  assumeGranted(): void {
    if (!this.mayBeInUse) this.store(null);
  }

  /** The pad returns to the guard in the swarm file. */
  end(): void {
    const { context } = this;
    this.store(undefined);
    context.setRoster(context.roster);
  }

  /** Something has changed, or a robot may have missed the last frame. */
  hurry(waitMs = this.context.roundMs): void {
    const { context, pad } = this;
    const atMs = context.now + waitMs;
    this.gapMs = 0;
    if (atMs < (context.timers.get(timerKey('mandate', pad)) ?? Number.POSITIVE_INFINITY))
      context.setTimer('mandate', atMs, pad);
  }

  /**
   * How long a robot that relies on the controller alone must wait. The robots have had no quorum
   * since its start, but a new disk knows nothing of their last lease (S1).
   */
  awaitRobotsLeases(robot: MemberIndex, boot: number): number {
    const { now, timing } = this.context;
    if (this.reliant.get(robot)?.boot !== boot) this.reliant.set(robot, { boot, sinceMs: now });
    const { sinceMs } = this.reliant.get(robot)!;
    return sinceMs + quarantineMs(dockedLeaseOf(timing), timing.drift) - now;
  }

  /** Answers the command `ticket` once the pad would stay closed without its controller. */
  awaitRecall(ticket: number): void {
    const { now, roundMs } = this.context;
    const untilMs = now + CONFIRM_MS + CONFIRM_ROUNDS * roundMs;
    this.waiting = [...this.waiting, { ticket, untilMs }];
  }

  /** On the controller, sends the mandate or its recall, and schedules the repetition. */
  announce(stance: Stance): void {
    const { context, pad } = this;
    const { now, timing, roundMs } = context;
    const isRecalled = stance === 'recall' && !this.mayBeInUse;
    if (stance !== 'recall') this.recallId = null;
    this.answerCommands(isRecalled);
    if (isRecalled) return;
    if (stance === 'recall') {
      this.recallId ??= context.uint32() % IDS;
      context.sendDurable({ kind: 'recall', pad, id: this.recallId });
    } else if (stance === 'grant') {
      const history = historyName(context.history);
      this.store(history);
      context.sendDurable({ kind: 'mandate', pad, history });
    }
    const backsOff = stance !== 'wait' && this.waiting.length === 0;
    const maxMs = dockedLeaseOf(timing) / REPEATS_PER_LEASE;
    this.gapMs = Math.max(roundMs, backsOff ? Math.min(2 * this.gapMs, maxMs) : 0);
    context.setTimer('mandate', now + this.gapMs, pad);
  }

  /** On the controller, handles a robot's RECALL, which says that it has stored the recall. */
  handleConfirmation({ id }: Recall): void {
    if (id !== this.recallId) return;
    this.recallId = null;
    this.end();
    this.answerCommands(true);
  }

  /** On a robot, handles the controller's MANDATE or RECALL. */
  handleOrder({ boot, sequence }: Heard, message: MandateNotice | Recall): void {
    const { context, pad, newest } = this;
    const { roster, self, config } = context;
    if ((boot - newest.boot || sequence - newest.sequence) < 0) return;
    this.newest = { boot, sequence };
    if (message.kind === 'mandate') {
      if (isJoint(config.roster.pads[pad]!) && context.votes) this.store(message.history);
      return;
    }
    if (this.mayBeInUse) this.store(null);
    if (!isRobotMember(roster, self)) return;
    const position = robotOrder(roster, self);
    context.answer({ name: 'recall', pad, position, durable: true }, message);
  }

  private answerCommands(isConfirmed: boolean): void {
    const { context, pad } = this;
    const ended = this.waiting.filter(({ untilMs }) => isConfirmed || untilMs <= context.now);
    this.waiting = this.waiting.filter((command) => !ended.includes(command));
    for (const { ticket } of ended)
      context.output({ do: 'recall-ended', ticket, pad, isConfirmed });
  }

  private store(history: number | null | undefined): void {
    if (history === this.stored) return;
    const { context, pad } = this;
    const { [pad]: _, ...others } = context.notes.mandates ?? {};
    const mandates = history === undefined ? others : { ...others, [pad]: history };
    const isEmpty = Object.keys(mandates).length === 0;
    context.persist(withNotes(context.durable, { mandates: isEmpty ? undefined : mandates }));
  }
}
