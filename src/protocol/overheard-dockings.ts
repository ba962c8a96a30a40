/** What a robot that is no acceptor has overheard of a pad's occupancy record. */
import type { Context } from './context.ts';
import type { Docking } from './durable.ts';
import { type Fence, isSame } from './fence.ts';
import { DOCKED_ATTEMPTS, type PadMessage } from './message.ts';
import { dockingIntervalMs } from './occupancy-record.ts';
import { isRobot, type MemberIndex, type PadIndex } from './roster.ts';

/** A DOCKING is forgotten after this many announcements have not come. */
const MISSED_DOCKINGS = 3.5;
const NO_ROBOTS: readonly MemberIndex[] = [];

export class OverheardDockings {
  /** The robots that the acceptors are waiting to hear from. */
  missing: readonly MemberIndex[] = NO_ROBOTS;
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
    if (kind === 'admit' && message.attempt >= DOCKED_ATTEMPTS) {
      const { robot, fence } = message;
      this.missing = NO_ROBOTS;
      this.witness({ robot, boot: context.boots[robot] ?? 0, fence, hasLeft: false });
    }
    if (!this.witnessed) return;
    const departed = departureIn(message);
    if (departed && isSame(departed, this.witnessed.fence)) this.witnessed = null;
    else if (this.isControllerStarting(message))
      context.send({ kind: 'docking', pad, ...this.witnessed });
  }

  /** The announcements have stopped. */
  expire(): void {
    this.missing = NO_ROBOTS;
  }

  private noteAnnounced({ robot, boot, fence, hasLeft }: Docking): void {
    const { context, pad } = this;
    const others = this.missing.filter((other) => other !== robot);
    this.missing = hasLeft ? others : [...others, robot];
    if (!hasLeft) this.witness({ robot, boot, fence, hasLeft });
    const forgetsInMs = MISSED_DOCKINGS * dockingIntervalMs(context, pad);
    context.setTimer('docking', context.now + forgetsInMs, pad);
  }

  private witness(docking: Docking): void {
    const { roster, self } = this.context;
    const isNeeded = roster.pads[this.pad]!.waitUntilClear && docking.robot !== self;
    this.witnessed = isNeeded ? docking : null;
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
