/**
 * An acceptor's memory of the robot that docked last (docs/protocol.md, "A robot that never left").
 * An expired lease does not move a robot, so the record stays until there is evidence that it left.
 *
 * The acceptors of a passive pad share the record: the newest fence wins, and for one fence the
 * departure wins. The record only adds refusals, so S1 does not depend on it.
 */
import type { AcceptorStore } from './acceptor-store.ts';
import type { Context } from './context.ts';
import type { Docking } from './durable.ts';
import { compareFences } from './fence.ts';
import { acceptorCount, type PadIndex } from './roster.ts';
import { timerKey } from './timers.ts';
import { dockedLeaseOf } from './timing.ts';

/** The shortest time between two announcements. */
function minGapMs({ timing, answersMs }: Context): number {
  return timing.idleFactor * timing.beatMs + 2 * answersMs;
}

/** How often a robot that never left is announced. */
export function dockingIntervalMs(context: Context, pad: PadIndex): number {
  return Math.max(minGapMs(context), context.renewAfterMs(dockedLeaseOf(context.timing), pad));
}

export class LastDocking {
  private announcedAtMs = Number.NEGATIVE_INFINITY;
  /** Another acceptor has announced an outdated record. */
  private mustCorrect = false;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly store: AcceptorStore;

  constructor(context: Context, pad: PadIndex, store: AcceptorStore) {
    this.context = context;
    this.pad = pad;
    this.store = store;
  }

  /** The last docking, unless its robot is known to have left. */
  get open(): Docking | null {
    const { docking } = this.store;
    return docking && !docking.hasLeft ? docking : null;
  }

  /** Records and announces that the robot has left. */
  close(): void {
    const { open } = this;
    if (!open) return;
    this.store.setDocking({ ...open, hasLeft: true });
    this.schedule(0);
    this.mustCorrect = true;
  }

  /** Merges the record of another acceptor. */
  merge({ robot, boot, fence, hasLeft }: Docking): void {
    const { docking } = this.store;
    const order = docking
      ? compareFences(fence, docking.fence) || Number(hasLeft) - Number(docking.hasLeft)
      : 1;
    if (order > 0) this.store.setDocking({ robot, boot, fence, hasLeft });
    this.mustCorrect = order < 0 && !hasLeft;
    this.announcedAtMs = this.context.now;
    this.schedule(this.mustCorrect ? 0 : dockingIntervalMs(this.context, this.pad));
  }

  /** Brings the next announcement forward. */
  hurry(): void {
    const { context, pad } = this;
    const waitMs = Math.max(0, this.announcedAtMs + minGapMs(context) - context.now);
    const dueMs = context.timers.get(timerKey('docking', pad)) ?? Number.POSITIVE_INFINITY;
    if (dueMs > context.now + waitMs + this.spreadMs) this.schedule(waitMs);
  }

  /** Broadcasts the record if it `isUnleased`, or if others need it. */
  announce(isUnleased: boolean): void {
    const { context, pad } = this;
    const { docking } = this.store;
    if (docking && (isUnleased || (this.mustCorrect && docking.hasLeft))) {
      context.send({ kind: 'docking', pad, ...docking });
      this.announcedAtMs = context.now;
    }
    this.mustCorrect = false;
    if (isUnleased) this.schedule(dockingIntervalMs(context, pad));
  }

  /** Acceptors announce at random times within this period, and the first one silences the others. */
  private get spreadMs(): number {
    const { roster, timing } = this.context;
    return (acceptorCount(roster, this.pad) - 1) * timing.slotMs;
  }

  private schedule(waitMs: number): void {
    const { context, pad, spreadMs } = this;
    context.setTimer(
      'docking',
      context.now + waitMs + (spreadMs && spreadMs * context.fraction()),
      pad,
    );
  }
}
