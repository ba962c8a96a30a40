/** What a robot that is no acceptor has overheard of a pad's occupancy record. */
import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import { type Fence, isSame } from './fence.ts';
import type { PadMessage } from './message.ts';
import { dockingIntervalMs } from './occupancy-record.ts';
import { isRobot, type PadIndex } from './roster.ts';

/** A DOCKING is forgotten after this many announcements have not come. */
const MISSED_DOCKINGS = 3.5;
const NONE: readonly Docking[] = [];

export class OverheardDockings {
  /** The robots that the acceptors are waiting to hear from. */
  missing: readonly Docking[] = NONE;
  /** Another robot's docking, in case the controller loses its record. */
  private witnessed: Docking | null = null;
  private readonly context: Context;
  private readonly pad: PadIndex;

  constructor(context: Context, pad: PadIndex) {
    this.context = context;
    this.pad = pad;
  }

  overhear(message: PadMessage): void {
    const { context, pad } = this;
    if (!isRobot(context.roster, context.self)) return;
    const { kind } = message;
    if (kind === 'docking') this.noteAnnounced(message);
    if (kind === 'admit') {
      const { robot, fence, isDocked } = message;
      if (isDocked) this.missing = NONE;
      this.witness({ robot, boot: context.boots[robot] ?? 0, fence, hasLeft: false });
    }
    if (!this.witnessed && this.missing.length === 0) return;
    const departed = departureIn(message);
    if (departed && departed.epoch > 0) this.forget(({ fence }) => isSame(fence, departed));
    if (!this.witnessed) return;
    if (departed && isSame(departed, this.witnessed.fence)) this.witnessed = null;
    else if (this.isControllerStarting(message))
      context.send({ kind: 'docking', pad, ...this.witnessed });
  }

  forget(isOver: (docking: Docking) => boolean): void {
    if (!this.missing.some(isOver)) return;
    this.missing = this.missing.filter((each) => !isOver(each));
    this.context.news += 1;
  }

  /** The announcements have stopped. */
  expire(): void {
    this.missing = NONE;
  }

  private noteAnnounced({ robot, boot, fence, hasLeft }: Docking): void {
    const { context, pad } = this;
    const docking = { robot, boot, fence, hasLeft };
    const isSameKind = (other: Docking): boolean =>
      other.robot === robot && isStray(other) === isStray(docking);
    this.forget(isSameKind);
    if (!hasLeft) {
      this.missing = [...this.missing, docking];
      // A grant outranks a PRESENT, which its robot may repeat itself.
      if (!isStray(docking) || !this.witnessed || isStray(this.witnessed)) this.witness(docking);
    } else if (isStray(docking) && this.witnessed && isSameKind(this.witnessed))
      this.witnessed = null;
    const forgetsInMs = MISSED_DOCKINGS * dockingIntervalMs(context, pad);
    context.setTimer('docking', context.now + forgetsInMs, pad);
  }

  private witness(docking: Docking): void {
    this.witnessed = docking.robot === this.context.self ? null : docking;
  }

  private isControllerStarting(message: PadMessage): boolean {
    if (message.kind === 'stuck') return message.disk !== 0;
    const { self } = this.context;
    return message.kind === 'refuse' && message.robot === self && message.reason === 'quarantine';
  }
}

/** The entry whose robot the message reports as having left. */
function departureIn(message: PadMessage): Fence | null {
  if (message.kind === 'token' || message.kind === 'enter') return message.released;
  const hasLeft = message.kind === 'exit' || (message.kind === 'docking' && message.hasLeft);
  return hasLeft ? message.fence : null;
}
