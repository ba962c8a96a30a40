/**
 * Commands a robot's body, and tracks the last command and its progress. Whether the robot may
 * drive to a pad is decided in robot-state-machine.ts.
 */
import type { MemberConfig, PadIndex } from '../../protocol/index.ts';
import type { BodyCommand, BodyReport } from '../body.ts';
import type { View } from '../member/step.ts';
import type { CorridorRoute } from './corridor-route.ts';
import type { DockDoubt } from './dock-doubt.ts';
import type { SituationView } from './live-situation.ts';
import { MoveDeadline } from './move-deadline.ts';
import type { Sensors } from './sensors.ts';
import type { Way } from './way.ts';

interface Parts {
  readonly config: View<MemberConfig, 'timing' | 'undockMs'>;
  readonly situation: SituationView;
  readonly sensors: View<Sensors, 'raw' | 'filtered' | 'clearAtMs'>;
  readonly doubt: View<DockDoubt, 'mustUndock'>;
  readonly route: Pick<CorridorRoute, 'admit' | 'takeDeferred'>;
  readonly way: Pick<Way, 'send' | 'update'>;
}

/** What a body does before its first command. */
const NO_COMMAND: BodyCommand = { do: 'work' };

export class RobotMotion {
  lastCommand = NO_COMMAND;
  /** The pad that the body was sent to, until the body is clear again. */
  boundFor: PadIndex | null = null;
  readonly deadline: MoveDeadline;
  /** The body may have missed or forgotten `stop`. */
  private mustRepeatStop = false;
  /** The body has started the most recently commanded approach. */
  private isUnderWay = false;
  /**
   * Set from an `approach` until the body reports movement. In between, an `away` from a slow host
   * may predate the command, so it does not prove that the body is clear.
   */
  private doubtUntilMs: number | null = null;
  /** This long after an aborted approach, a body that still reports `away` counts as clear. */
  private readonly doubtMs: number;
  private readonly parts: Parts;

  /** `approachMs` is the configured limit of an approach, if any. */
  constructor(parts: Parts, approachMs: number | undefined) {
    this.parts = parts;
    this.deadline = new MoveDeadline(approachMs);
    this.doubtMs = parts.config.timing.leaseMs;
  }

  /** The body has been told to work since the start. */
  get isWorking(): boolean {
    return this.lastCommand.do === 'work' && this.lastCommand !== NO_COMMAND;
  }

  /** The body started its approach, but reports `away` again. */
  get hasMissed(): boolean {
    return this.parts.sensors.filtered.place === 'away' && this.isUnderWay;
  }

  /** The body started its approach, but stands in front of the pad and can try again from there. */
  get hasBackedOut(): boolean {
    const { place, reachablePad } = this.parts.sensors.filtered;
    return place === 'leaving' && reachablePad === this.boundFor && this.isUnderWay;
  }

  /** Whether the body is neither on a pad nor approaching one. */
  isClear(nowMs: number): boolean {
    return this.parts.sensors.filtered.place === 'away' && nowMs >= (this.doubtUntilMs ?? nowMs);
  }

  /** When the body will count as clear without a new report; null if it is clear or must report. */
  clearAtMs(nowMs: number): number | null {
    const { doubtUntilMs } = this;
    return Number.isFinite(doubtUntilMs) && doubtUntilMs! > nowMs ? doubtUntilMs : null;
  }

  /** The sensors have processed a report. `before` is their previous result, for `rawBefore`. */
  noteReport(before: BodyReport, rawBefore: BodyReport): void {
    const { raw, filtered, clearAtMs } = this.parts.sensors;
    // A body that begins to leave is stopped at once, and not when its report has settled.
    const setsOff = raw.place === 'leaving' && rawBefore.place !== 'leaving';
    const hasMoved = filtered.place !== before.place || setsOff;
    if (this.lastCommand.do === 'stop' && (hasMoved || filtered.fault !== before.fault))
      this.mustRepeatStop = true;
    if (filtered.place !== 'away') this.doubtUntilMs = null;
    if (filtered.place === 'approaching') this.isUnderWay = true;
    // A body that turns around while it leaves may dock at any pad.
    const hasTurned = before.place === 'leaving' && filtered.place === 'approaching';
    if (hasTurned && this.lastCommand.do === 'leave') this.boundFor = null;
    if (clearAtMs !== null && this.lastCommand.do === 'leave') this.deadline.awaitClear(clearAtMs);
  }

  /** A working body moves away from the pads without a separate `leave`. */
  work(ready: number | undefined, isHeld: boolean): void {
    const { lastCommand } = this;
    if (lastCommand.do !== 'work' || lastCommand.ready !== ready || !!lastCommand.held !== isHeld)
      this.drive({
        do: 'work',
        ...(ready !== undefined && { ready }),
        ...(isHeld && { held: true }),
      });
    else if (lastCommand === NO_COMMAND) this.lastCommand = { do: 'work' };
  }

  /** Tells the body that its turn at `pad` comes after `ahead` other robots. */
  wait(pad: PadIndex, ahead: number): void {
    this.clearAfterStart();
    const { lastCommand } = this;
    if (lastCommand.do !== 'wait' || lastCommand.pad !== pad || lastCommand.ahead !== ahead)
      this.drive({ do: 'wait', pad, ahead });
  }

  /** Stops the body to save the remaining charge. */
  park(): void {
    this.clearAfterStart();
    this.stop();
  }

  stop(): void {
    if (this.lastCommand.do !== 'stop') this.drive({ do: 'stop' });
  }

  /** Repeats a `stop` that still holds, if the body has moved or restarted since. */
  holdStop(): void {
    if (this.mustRepeatStop) this.drive({ do: 'stop' });
  }

  /** An operator has checked the robot. It moves again only when its body clears the fault. */
  acknowledgeFault(): void {
    this.drive({ do: 'stop', resume: true });
  }

  /** A person has carried the body away, which ends any move. */
  noteMoved(nowMs: number): void {
    this.turnBack(nowMs);
    this.drive({ do: 'stop', moved: true });
  }

  /**
   * A robot that needs a pad right after a restart may have been approaching one. It must not wait
   * there, in the path of other robots.
   */
  private clearAfterStart(): void {
    if (this.lastCommand === NO_COMMAND) this.vacate();
  }

  approach(pad: PadIndex): void {
    this.boundFor = pad;
    // A body that is already driving there has no change to report.
    this.isUnderWay = this.parts.sensors.filtered.place === 'approaching';
    this.doubtUntilMs = this.isUnderWay ? null : Number.POSITIVE_INFINITY;
    this.drive({ do: 'approach', pad });
  }

  /** The body has lost the contacts and moves, perhaps to find them again. A gain earns it more time. */
  slipped(pad: PadIndex, hasGained: boolean): void {
    if (hasGained) this.timeApproach(pad);
    else this.deadline.resumeApproach(this.parts.situation.nowMs);
    this.isUnderWay = true;
  }

  /** Leaves the pad, or aborts the approach. */
  leave(nowMs: number): void {
    this.turnBack(nowMs);
    this.deadline.cancel();
    if (!this.hasMissed) this.vacate();
  }

  private turnBack(nowMs: number): void {
    if (this.doubtUntilMs !== null) this.doubtUntilMs = nowMs + this.doubtMs;
  }

  /** Tells the body to leave, wherever it is. */
  vacate(): void {
    this.drive({ do: 'leave' });
  }

  /** Tells a body to leave although it reports `away`. */
  undock(nowMs: number): void {
    this.doubtUntilMs = nowMs + this.doubtMs;
    this.drive({ do: 'leave', mayBeDocked: true });
  }

  /** Called once the body is clear of the pads. */
  cleared(): void {
    this.boundFor = null;
    this.deadline.cleared();
  }

  /** Stops the body wherever it is, even in the middle of a move. */
  halt(nowMs: number): void {
    this.turnBack(nowMs);
    this.drive({ do: 'stop' });
  }

  private drive(command: BodyCommand): void {
    this.lastCommand = command;
    this.deadline.cancel();
    this.mustRepeatStop = false;
    if (this.parts.route.admit(command)) this.send(command);
    // A blocked corridor may keep the robot waiting, and it must not work until it is empty.
    else if (command.do === 'approach') this.send({ do: 'stop' });
  }

  /** Sends a command that has waited for its corridors, or whose permit to make way has changed. */
  completeCommand(): void {
    const { route, way } = this.parts;
    const deferred = route.takeDeferred();
    if (deferred) this.send(deferred);
    way.update();
  }

  /** A move's timeout starts when the body receives the command, which a corridor may delay. */
  private send(command: BodyCommand): void {
    const { config, situation, doubt, way } = this.parts;
    if (command.do === 'approach') this.timeApproach(command.pad);
    if (command.do === 'leave') this.deadline.beginLeave(config.undockMs, situation.nowMs);
    way.send(command.do === 'leave' && doubt.mustUndock ? { do: 'leave', undock: true } : command);
  }

  private timeApproach(pad: PadIndex): void {
    const { trips, report, nowMs } = this.parts.situation;
    this.deadline.beginApproach(trips.limitMs(report.reachMs?.[pad]), nowMs);
  }
}
