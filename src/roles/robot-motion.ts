/**
 * Commands a robot's body, and tracks the last command, the progress of an approach and the robot's
 * phase. Whether the robot may drive to a pad is decided in robot-state-machine.ts.
 */
import type { PadIndex } from '../protocol/index.ts';
import type { BodyCommand, BodyReport } from './body.ts';
import { MoveDeadline } from './move-deadline.ts';
import type { Phase, RoleOutput } from './role.ts';

/** Missed approaches after which the robot gives up its turn. */
const MAX_APPROACHES = 3;
/** Consecutive turns given up in that way after which the robot raises an alarm. */
const MAX_MISSED_TURNS = 3;

/** Counts missed approaches within a turn, and consecutive turns lost to them. */
class DockingAttempts {
  /** The body has started the most recently commanded approach. */
  underWay = false;
  private approaches = 0;
  private missedTurns = 0;

  turnBegins(): void {
    this.approaches = 0;
  }

  /** Counts an `approach` command. */
  begin(): void {
    this.approaches += 1;
    this.underWay = false;
  }

  docked(): void {
    this.missedTurns = 0;
  }

  /** Decides what follows an approach that missed the pad. */
  missed(): 'again' | 'give-up' | 'give-up-and-tell' {
    if (this.approaches < MAX_APPROACHES) return 'again';
    this.missedTurns += 1;
    return this.missedTurns >= MAX_MISSED_TURNS ? 'give-up-and-tell' : 'give-up';
  }
}

export class RobotMotion {
  phase: Phase = 'working';
  /** The body's report after filtering (sensors.ts). */
  report: BodyReport;
  /** The last command sent to the body. */
  driven: BodyCommand = { do: 'work' };
  /** The pad that the body was sent to, until the body is clear again. */
  boundFor: PadIndex | null = null;
  readonly deadline: MoveDeadline;
  /** The body may have missed or forgotten `stop`. */
  private mustRepeatStop = false;
  /** No command has been issued since this member started. */
  private isNew = true;
  /**
   * Set from an `approach` until the body reports movement. In between, an `away` from a slow host
   * may predate the command, so it does not prove that the body is clear.
   */
  private doubtUntilMs: number | null = null;
  private readonly doubtMs: number;
  private readonly docking = new DockingAttempts();
  private readonly emit: (output: RoleOutput) => void;

  /** `doubtMs` after an aborted approach, a body that still reports `away` counts as clear. */
  constructor(
    report: BodyReport,
    doubtMs: number,
    approachMs: number | undefined,
    emit: (output: RoleOutput) => void,
  ) {
    this.deadline = new MoveDeadline(approachMs);
    this.report = report;
    this.doubtMs = doubtMs;
    this.emit = emit;
  }

  /** Working or parked, and not involved with any pad. */
  get isFree(): boolean {
    return this.phase === 'working' || this.phase === 'parked';
  }

  /** On a pad, or approaching one. */
  get isAtPad(): boolean {
    return this.phase === 'approaching' || this.phase === 'charging';
  }

  /** The body started its approach, but reports `away` again. */
  get hasMissed(): boolean {
    return this.report.place === 'away' && this.docking.underWay;
  }

  /** The pad where docking is expected. A stuck or faulty robot may be carried to any pad. */
  get expectedPad(): PadIndex | null {
    return this.phase === 'fault' || this.deadline.repeats > 0 ? null : this.boundFor;
  }

  /** Whether the body is neither on a pad nor approaching one. */
  isClear(nowMs: number): boolean {
    return this.report.place === 'away' && nowMs >= (this.doubtUntilMs ?? nowMs);
  }

  /** When the body will count as clear without a new report; null if it is clear or must report. */
  clearAtMs(nowMs: number): number | null {
    const { doubtUntilMs } = this;
    return Number.isFinite(doubtUntilMs) && doubtUntilMs! > nowMs ? doubtUntilMs : null;
  }

  update(report: BodyReport): void {
    const { place, fault } = this.report;
    const hasMoved = report.place !== place && report.place !== 'away';
    if (this.driven.do === 'stop' && (hasMoved || report.fault !== fault))
      this.mustRepeatStop = true;
    this.report = report;
    if (report.place !== 'away') this.doubtUntilMs = null;
    if (report.place === 'approaching') this.docking.underWay = true;
  }

  enterPhase(phase: Phase): void {
    this.phase = phase;
    const battery = this.report.batteryPercent;
    this.emit({ do: 'role-event', event: { event: 'body', phase, battery } });
  }

  /** A working body moves away from the pads without a separate `leave`. */
  work(ready?: number): void {
    const { driven } = this;
    this.isNew = false;
    if (driven.do !== 'work' || driven.ready !== ready)
      this.drive(ready === undefined ? { do: 'work' } : { do: 'work', ready });
  }

  /** Tells the body that its turn at `pad` comes after `ahead` other robots. */
  wait(pad: PadIndex, ahead: number): void {
    this.clearAfterStart();
    const { driven } = this;
    if (driven.do !== 'wait' || driven.pad !== pad || driven.ahead !== ahead)
      this.drive({ do: 'wait', pad, ahead });
  }

  /** Whether the last command was `wait` for this pad. */
  waitsFor(pad: PadIndex): boolean {
    return this.driven.do === 'wait' && this.driven.pad === pad;
  }

  /** Stops the body to save the remaining charge. */
  park(): void {
    this.clearAfterStart();
    this.stop();
  }

  stop(): void {
    if (this.driven.do !== 'stop') this.drive({ do: 'stop' });
  }

  /** Repeats a `stop` that still holds, if the body has moved or restarted since. */
  holdStop(): void {
    if (this.mustRepeatStop) this.drive({ do: 'stop' });
  }

  /** An operator has checked the robot. It moves again only when its body clears the fault. */
  acknowledgeFault(): void {
    this.drive({ do: 'stop', resume: true });
  }

  /**
   * A robot that needs a pad right after a restart may have been approaching one. It must not wait
   * there, in the path of other robots.
   */
  private clearAfterStart(): void {
    if (this.isNew) this.drive({ do: 'leave' });
  }

  /** Resets the count of missed approaches for a new turn. */
  turnBegins(): void {
    this.docking.turnBegins();
  }

  approach(pad: PadIndex): void {
    this.docking.begin();
    this.boundFor = pad;
    // A body that is already driving there has no change to report.
    this.docking.underWay = this.report.place === 'approaching';
    this.doubtUntilMs = this.docking.underWay ? null : Number.POSITIVE_INFINITY;
    this.enterPhase('approaching');
    this.drive({ do: 'approach', pad });
  }

  docked(nowMs: number): void {
    this.docking.docked();
    this.deadline.arrived(nowMs);
    this.enterPhase('charging');
  }

  /** The body has lost the contacts and moves, perhaps to find them again. */
  slipped(nowMs: number): void {
    this.deadline.resumeApproach(nowMs);
    this.docking.underWay = true;
    this.enterPhase('approaching');
  }

  /** Decides what follows a missed approach. */
  missed(): ReturnType<DockingAttempts['missed']> {
    return this.docking.missed();
  }

  /** Leaves the pad, or aborts the approach. */
  leave(nowMs: number): void {
    this.turnBack(nowMs);
    this.enterPhase('leaving');
    this.deadline.dueMs = null;
    if (this.report.place !== 'away' || !this.docking.underWay) this.drive({ do: 'leave' });
  }

  private turnBack(nowMs: number): void {
    if (this.doubtUntilMs !== null) this.doubtUntilMs = nowMs + this.doubtMs;
  }

  /** Leaves a pad that the robot has no right to be on. */
  vacate(): void {
    this.enterPhase('leaving');
    this.drive({ do: 'leave' });
  }

  repeatLeave(): void {
    this.deadline.repeats += 1;
    this.drive({ do: 'leave' });
  }

  /** Called once the body is clear of the pads. */
  cleared(): void {
    this.boundFor = null;
    this.deadline.dueMs = null;
    this.deadline.repeats = 0;
  }

  /** Stops a body that has reported a fault. */
  fail(nowMs: number): void {
    this.turnBack(nowMs);
    this.enterPhase('fault');
    this.drive({ do: 'stop' });
  }

  private drive(command: BodyCommand): void {
    this.driven = command;
    this.deadline.dueMs = null;
    this.mustRepeatStop = false;
    this.isNew = false;
    this.emit({ do: 'body', command });
  }
}
