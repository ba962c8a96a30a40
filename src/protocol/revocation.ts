/**
 * Announces that an operator has taken a pad from its robot, until a newer token is seen
 * (docs/protocol.md, "Revoking a lease"). The leader or the robot may miss any one frame.
 */
import type { Context } from './context.ts';
import type { Fence } from './fence.ts';
import { isRobot, type MemberIndex, type PadIndex } from './roster.ts';
import { passTimeoutMs } from './token.ts';
import type { View } from './view.ts';

/** An entry that an operator can revoke. */
export interface Occupant {
  readonly robot: MemberIndex;
  readonly fence: Fence;
}

export class Revocation {
  /** The revoked entry, and the epoch from which tokens are valid again. */
  private pending: (Occupant & { readonly epoch: number }) | null = null;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly view: View;

  constructor(context: Context, pad: PadIndex, view: View) {
    this.context = context;
    this.pad = pad;
    this.view = view;
  }

  /** Returns the epoch that voids the current token, which may be newer than the occupant's. */
  begin({ robot, fence }: Occupant): number {
    const epoch = Math.max(fence.epoch, this.view.fence.epoch) + 1;
    this.pending = { robot, fence, epoch };
    return epoch;
  }

  /** `highest` is the fence that the acceptor currently reports in its refusals. */
  announce(highest: Fence): void {
    const { context, pad, pending, view } = this;
    if (!pending) return;
    const { robot, fence, epoch } = pending;
    if (view.fence.epoch >= epoch && view.fence.counter > 0) {
      this.pending = null;
      return;
    }
    context.sendDurable(
      { kind: 'refuse', pad, robot, fence, attempt: 0, reason: 'released', highest, waitMs: 0 },
      // A robot loops the REFUSE back, because it may itself be the holder, occupant or leader.
      { air: true, self: isRobot(context.roster, context.self) },
    );
    context.setTimer('revoke', context.now + passTimeoutMs(context), pad);
  }
}
