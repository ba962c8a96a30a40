/**
 * The period after a start in which an acceptor grants no new lease, because one from its previous
 * incarnation may still be live (S1; docs/protocol.md, "Quarantine").
 *
 * It ends early when every robot has answered this boot's HELLO and reported that it holds no
 * lease.
 */
import type { Context } from './context.ts';
import { isRepaired } from './history.ts';
import type { LeaseReport } from './message.ts';
import { allRobots, isRobot, type MemberIndex, type PadIndex } from './roster.ts';
import { dockedLeaseOf, quarantineMs } from './timing.ts';

export class Quarantine {
  /** The longest lease that may be live from before the start. */
  private leaseMs: number;
  /** Robots that hold no lease for this pad, with their versions of the roster. */
  private readonly clear = new Map<MemberIndex, number>();
  private startedAtMs: number;
  /** The robots' reports answer a HELLO from before a restart, so they shorten nothing. */
  private isRestarted = false;
  private readonly context: Context;
  private readonly pad: PadIndex;

  constructor(context: Context, pad: PadIndex, leaseMs: number) {
    this.context = context;
    this.pad = pad;
    this.leaseMs = Math.max(leaseMs, this.shortestMs);
    this.startedAtMs = context.now;
  }

  /** After a repair, a robot listens for a conflicting history before it admits any robot. */
  private get shortestMs(): number {
    const { roster, self, history, timing } = this.context;
    return isRobot(roster, self) && isRepaired(history) ? timing.leaseMs : 0;
  }

  get untilMs(): number {
    return this.startedAtMs + quarantineMs(this.leaseMs, this.context.timing.drift);
  }

  get isOver(): boolean {
    return this.context.now >= this.untilMs;
  }

  /** The lease that another restart would have to wait for as well; 0 once the quarantine is over. */
  get pendingLeaseMs(): number {
    return this.isOver ? 0 : this.leaseMs;
  }

  /** The quarantine was restarted and is not over, so not even another start may shorten it. */
  get awaitsForeignLease(): boolean {
    return this.isRestarted && !this.isOver;
  }

  /** The disk cannot be trusted, so a docked lease may be live whatever it says. */
  assumeDockedLease(): void {
    this.leaseMs = Math.max(this.leaseMs, dockedLeaseOf(this.context.timing));
    this.shorten();
  }

  /** Waits out a docked lease that other acceptors may have granted until `agoMs` ago. */
  restart(agoMs = 0): void {
    this.startedAtMs = Math.max(this.startedAtMs, this.context.now - agoMs);
    this.isRestarted = true;
    this.assumeDockedLease();
  }

  noteReport(robot: MemberIndex, report: LeaseReport | undefined): void {
    if (report && !report.pads.includes(this.pad)) this.clear.set(robot, report.version);
    this.shorten();
  }

  /** A robot with another version of the roster may know of robots that this acceptor does not. */
  private shorten(): void {
    if (this.isRestarted) return;
    const { roster, version } = this.context;
    const robots = allRobots(roster).length;
    const clear = [...this.clear.values()].filter((reported) => reported === version).length;
    if (clear === robots) this.leaseMs = this.shortestMs;
  }
}
