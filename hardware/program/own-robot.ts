/**
 * The body of a robot that a user's program drives. program-robot.ts connects it to the program.
 *
 * While the program is unreachable, the robot has a fault and keeps its last known position, so no
 * other robot is admitted to its pad.
 */

import { isDeepStrictEqual } from 'node:util';
import type { Alarm } from '../../src/protocol/index.ts';
import type { BodyCommand, BodyReport, DockState } from '../../src/roles/index.ts';
import { problemFields, withCode } from '../../src/roles/index.ts';
import type { Body, ReportPorts, Store, Timer } from '../../src/runtime/ports.ts';
import { ReportQueue } from '../report-queue.ts';
import { CROSSING_MS, DockStateTracker } from './dock-state-tracker.ts';
import { hasContact, LaneEvidence } from './lane-evidence.ts';
import type { ProgramLoss } from './link.ts';
import {
  type BadField,
  orderOf,
  type RobotFields,
  type RobotOrder,
  type Spot,
} from './messages.ts';
import { NamedPad } from './named-pad.ts';
import { joinProblems, Reported } from './reported.ts';
import { StartLimit } from './start-limit.ts';

/** Persistent storage for whether the robot may be on a pad. */
export interface PadMemory {
  /** The last saved value; null if nothing was ever saved. */
  readonly remembered: Uint8Array | null;
  readonly store: Store;
}

/** The values of that storage. `moved` is clear of the pads, with a program that does not know. */
const SAVED = { clear: 0, atPad: 1, moved: 4 } as const;

export interface OwnRobotPorts extends ReportPorts<BodyReport> {
  /** Called whenever the robot reports its coordinates. */
  readonly onSpot?: ((spot: Spot) => void) | undefined;
  /** Receives a warning for the log. */
  onNotice?(text: string): void;
  /** The ids of the pads, in the order of the roster. */
  readonly pads: readonly string[];
  readonly memory: PadMemory;
  /** From the swarm file; null if the program reports it. */
  readonly leaveMs: number | null;
  /** The longest time to leave that the leases allow. */
  readonly maxLeaveMs: number;
  /** How long a report may still predate the last command; 0 in a simulation. */
  readonly crossingMs?: number;
  /** The robot was left docked for a restart, which its restarted program may not know. */
  readonly startsDocked?: boolean;
  /** Resolves after the role's first decision. Until then, the robot may be held or parked. */
  readonly roleStarted?: Promise<void> | undefined;
}

export class OwnRobot implements Body {
  readonly undockMs: number;
  private readonly ports: OwnRobotPorts;
  private readonly send: (order: RobotOrder) => void;
  private readonly tracker: DockStateTracker;
  private readonly evidence: LaneEvidence;
  /** The running program has been told that the robot was moved. */
  private knowsMoved = false;
  private readonly namedPad: NamedPad;
  private readonly timer: Timer;
  private reported = new Reported<RobotFields>();
  /** A battery above 1 proves that the program reports percent. */
  private reportsPercent = false;
  /** Why the program is unreachable; null while it responds. */
  private lostReason: string | null;
  private readonly start: StartLimit;
  /** The report is still that of a program that has been replaced. */
  private awaitsSuccessor = false;
  /** The role's last command. A role starts at `work` without sending it. */
  private desired: BodyCommand = { do: 'work' };
  /** The running program has been sent `desired`. */
  private isSent = false;
  private hasRoleStarted: boolean;
  /** An approach that is waiting for the disk write, and the dock state before it. */
  private pendingApproach: { readonly from: DockState } | null = null;
  private saved: number;
  private readonly reports: ReportQueue;
  private isOpen = true;

  /** `send` sends a command to the program. `why` is the fault until the first report. */
  constructor(ports: OwnRobotPorts, send: (order: RobotOrder) => void, why: string) {
    this.ports = ports;
    this.send = send;
    this.lostReason = why;
    this.start = new StartLimit(ports, () => this.change());
    this.undockMs = ports.leaveMs ?? ports.maxLeaveMs;
    this.saved = ports.memory.remembered?.[0] ?? SAVED.clear;
    this.evidence = new LaneEvidence(this.saved === SAVED.moved);
    this.tracker = new DockStateTracker(
      this.saved !== SAVED.clear && !this.evidence.isMoved,
      ports.crossingMs ?? CROSSING_MS,
      ports.startsDocked,
    );
    if (this.evidence.isMoved) this.tracker.forget();
    this.namedPad = new NamedPad(ports.pads, (text) => ports.onNotice?.(text));
    this.timer = ports.makeTimer(() => this.update());
    this.reports = new ReportQueue(this.report());
    this.hasRoleStarted = ports.roleStarted === undefined;
    void ports.roleStarted?.then(() => this.noteRoleStarted());
  }

  get mustUndock(): boolean {
    return this.reported.values.roostMustUndock === true;
  }

  /** The robot is driving onto a pad or off it. */
  get isMoving(): boolean {
    const { place } = this.tracker;
    return this.isOpen && (place === 'approaching' || place === 'leaving') && this.fault() === null;
  }

  /** The measurements and the job of a program that does not answer are not current. */
  private get current(): RobotFields {
    return this.lostReason === null ? this.reported.values : {};
  }

  report(): BodyReport {
    const { leaveMs, reachMs } = this.reported.values;
    const { roostSimulated, roostGauge, roostWay, roostCable = null } = this.reported.values;
    const { current } = this;
    const { battery = null, charging = null, paused, activity, need } = current;
    const { place } = this.tracker;
    // After an update, the tracker keeps `docked` against the program's `away`.
    const isOverruled = place === 'docked' && current.place === 'away';
    const isUnsensed = isOverruled || !this.reported.values.roostDockSensor;
    const { pad } = this.namedPad;
    const reach = this.ports.pads.flatMap((id, pad) => {
      const ms = reachMs && Object.hasOwn(reachMs, id) ? reachMs[id] : undefined;
      return ms === undefined ? [] : [[pad, ms]];
    });
    const fault = this.fault();
    const isStarting = this.start.isStarting || (this.awaitsSuccessor && fault === null);
    return {
      place,
      ...(this.tracker.isGuess ? { isPlaceGuessed: true } : {}),
      ...(isUnsensed && { isPlaceRemembered: true }),
      ...(isUnsensed && place === 'docked' && hasContact(current) && { hasContact: true }),
      ...(pad !== null && place !== 'away' ? { pad } : {}),
      batteryPercent: battery === null ? null : Math.round(battery),
      charging,
      ...(roostCable !== null && { isPlugged: roostCable }),
      ...(paused ? { paused } : {}),
      ...(isStarting && { isStarting }),
      ...problemFields(fault, this.alarm(battery)),
      ...(reach.length > 0 ? { reachMs: Object.fromEntries(reach) } : {}),
      ...(leaveMs ? { leaveMs } : {}),
      ...(activity ? { activity } : {}),
      ...(need ? { needPercent: need } : {}),
      ...(roostSimulated ? { isSimulated: true } : {}),
      ...(roostGauge && { gauge: roostGauge }),
      ...(roostWay && { way: roostWay }),
    };
  }

  command(command: BodyCommand): void {
    if (!this.isOpen) return;
    // Existing programs may rely on a first `work`, even if their robot requests a pad immediately.
    if (command.do === 'wait' || command.do === 'approach') this.noteRoleStarted();
    const isRepeated = isDeepStrictEqual(command, this.desired);
    if (isRepeated && command.do === 'approach' && this.tracker.place === 'approaching') return;
    this.cancelPendingApproach();
    // `resume` and `moved` are one-time events, so they are not repeated to a restarted program.
    const isEvent = command.do === 'stop' && (command.resume || command.moved);
    this.desired = isEvent ? { do: 'stop' } : command;
    const nowMs = this.ports.clock.nowMs();
    this.evidence.noteOrder(command.do, this.reported.values.leaveMs ?? this.undockMs, nowMs);
    if (command.do === 'stop' && command.moved) {
      this.evidence.noteStatement(nowMs);
      this.knowsMoved = this.lostReason === null;
    }
    if (!isRepeated || command.do === 'leave' || this.tracker.place !== 'away') this.isSent = false;
    if (command.do === 'stop') {
      // Sent to a hung program too: it may still read, or will read this first when it wakes up.
      this.isSent = this.lostReason === null;
      this.send(orderOf(command, this.ports.pads));
    } else if (this.lostReason === null) {
      const { place } = this.tracker;
      if (command.do === 'approach' && place !== 'docked') this.approach(command.pad);
      else if (command.do !== 'leave' && place === 'approaching') this.leave();
    }
    this.sendDesired();
    this.change();
  }

  /** A program is running, but has yet to report. */
  connected(): void {
    this.start.cancel();
  }

  /** The program has sent a report, or an acknowledgement (messages.ts). */
  hear(values: RobotFields, bad: readonly BadField[] = [], isAcknowledgement = false): void {
    if (this.awaitsSuccessor) this.forgetProgram();
    this.lostReason = null;
    this.start.set(false);
    this.reported.update(values, bad, this.ports.clock.nowMs());
    if ((values.battery ?? 0) > 1) this.reportsPercent = true;
    // An empty answer confirms the last place. A bad place leaves the pad reserved.
    const isEmpty = Object.keys(values).length === 0 && bad.length === 0 && !isAcknowledgement;
    const place = isEmpty ? this.tracker.ignored : values.place;
    if (place) this.handleDockState(place);
    this.weighEvidence(place != null);
    const isAway = this.tracker.place === 'away';
    this.namedPad.hear(values.pad, isAway);
    if (place && isAway) this.namedPad.clear();
    if (values.at) this.ports.onSpot?.(values.at);
    this.sendDesired();
    this.change();
  }

  /** The program is unreachable. Unless it is hung, its successor will start without its state. */
  lost(reason: string, loss: ProgramLoss): void {
    this.lostReason = reason;
    this.start.set(loss === 'replaced');
    this.isSent = false;
    this.cancelPendingApproach();
    if (loss !== 'hung') this.forgetProgram();
    this.change();
  }

  /** The program is being replaced while the robot is at rest, so its last report remains valid. */
  awaitSuccessor(): void {
    this.awaitsSuccessor = true;
    if (this.lostReason === null) this.tracker.keepDocked();
    // A new program may start to work unless it is told otherwise.
    if (this.desired.do === 'approach') this.desired = { do: 'stop' };
    this.change();
  }

  async close(): Promise<void> {
    this.isOpen = false;
    this.start.cancel();
    this.timer.set(null);
  }

  private forgetProgram(): void {
    this.awaitsSuccessor = false;
    this.isSent = false;
    this.knowsMoved = false;
    this.tracker.lost();
    this.evidence.lost();
    this.reported = new Reported();
  }

  private noteRoleStarted(): void {
    if (this.hasRoleStarted || !this.isOpen) return;
    this.hasRoleStarted = true;
    this.sendDesired();
  }

  private handleDockState(reported: DockState): void {
    // The approach has not been sent yet, so this is not a missed docking.
    if (reported === 'away' && this.pendingApproach !== null) return;
    const { tracker, evidence } = this;
    tracker.hear(reported);
    evidence.hear(reported, tracker.place === 'away' && !tracker.isGuess);
  }

  /** Lets sensors and a person's statement overrule the tracker, and tells the program if they do. */
  private weighEvidence(isHeard: boolean): void {
    const { tracker, evidence, current } = this;
    if (this.pendingApproach !== null) return;
    const wasMoved = this.saved === SAVED.moved;
    const isClear = evidence.weigh(current, this.ports.clock.nowMs());
    if (isClear) tracker.forget();
    const isOutdated = isClear && evidence.isMoved;
    if (!evidence.isMoved) this.knowsMoved = false;
    else if (isOutdated && !this.knowsMoved && (current.place ?? 'away') !== 'away') {
      this.knowsMoved = true;
      this.isSent = this.desired.do === 'stop';
      this.send({ do: 'stop', moved: true });
    }
    if (!isHeard && !isClear && !wasMoved) return;
    // Also persist a docking that was not commanded.
    const value = isOutdated ? SAVED.moved : tracker.place === 'away' ? SAVED.clear : SAVED.atPad;
    if (value !== this.saved) this.remember(value);
  }

  private approach(pad: number): void {
    const pending = { from: this.tracker.place };
    this.pendingApproach = pending;
    this.namedPad.approach(pad);
    this.tracker.approach(this.ports.clock.nowMs());
    // The robot must not drive until the approach is on disk.
    this.remember(SAVED.atPad, () => {
      if (!this.isOpen || this.pendingApproach !== pending) return;
      this.pendingApproach = null;
      // The crossing window starts now, however long the write took.
      if (this.tracker.place === 'approaching') this.tracker.approach(this.ports.clock.nowMs());
      this.send({ do: 'approach', pad: this.ports.pads[pad]! });
    });
  }

  private cancelPendingApproach(): void {
    if (this.pendingApproach === null) return;
    this.tracker.cancelApproach(this.pendingApproach.from);
    this.pendingApproach = null;
    if (this.tracker.place === 'away') this.remember(SAVED.clear);
  }

  private leave(order: RobotOrder = { do: 'leave' }): void {
    this.tracker.leave(this.ports.clock.nowMs());
    this.send(order);
  }

  /**
   * `work` and `wait` are held back until the robot is clear of the pads. An approach is never sent
   * late, because its lease may have ended.
   */
  private sendDesired(): void {
    const { desired } = this;
    if (this.isSent || this.lostReason !== null || desired.do === 'approach') return;
    const isAway = this.tracker.place === 'away';
    const isTask = desired.do === 'work' || desired.do === 'wait';
    if (isTask && (!this.hasRoleStarted || !isAway || this.report().fault !== null)) return;
    this.isSent = true;
    if (desired.do !== 'leave') this.send(orderOf(desired, this.ports.pads));
    else if (desired.undock) this.leave(desired);
    else if (!isAway || (desired.mayBeDocked && this.tracker.isGuess)) this.leave();
  }

  private remember(value: number, then = () => {}): void {
    this.saved = value;
    // Saving fails only if the store is closed.
    this.ports.memory.store.save(Uint8Array.of(value)).then(then, () => {});
  }

  private fault(): Alarm | null {
    return (
      withCode('program-unavailable', this.lostReason) ??
      withCode('leave-time-too-long', this.tooSlow()) ??
      withCode('program-fault', this.reported.values.fault ?? this.pluggedAtPad())
    );
  }

  /** One text names all problems. The code is that of the first. */
  private alarm(battery: number | null): Alarm | null {
    const problems = this.reported.problems(this.ports.clock.nowMs());
    const invalid = joinProblems([...problems, this.fractionHint(battery), this.namedPad.problem]);
    const code = invalid === null ? 'program-alarm' : 'program-report-invalid';
    return withCode(code, joinProblems([invalid, this.reported.values.alarm]));
  }

  /** Only a fault stops a robot in the middle of its turn, and keeps the pad reserved. */
  private pluggedAtPad(): string | null {
    const isTied = this.reported.values.roostCable && this.tracker.place !== 'away';
    return isTied ? 'a cable is plugged in, so the robot cannot clear the pad; unplug it' : null;
  }

  private tooSlow(): string | null {
    const leaveMs = this.reported.values.leaveMs ?? 0;
    const { maxLeaveMs } = this.ports;
    if (leaveMs <= maxLeaveMs) return null;
    return (
      `the robot needs ${leaveMs} ms to leave a pad, but leases allow only ${maxLeaveMs} ms; set leaveMs: ${leaveMs} ` +
      "next to its program in every member's swarm file"
    );
  }

  /** The value still counts as percent, because the battery may really be empty. */
  private fractionHint(battery: number | null): string | null {
    if (this.reportsPercent || !battery) return null;
    return 'the program reports a battery level of at most 1 %; if that is a fraction, report a percentage (95, not 0.95)';
  }

  private update(): void {
    const nowMs = this.ports.clock.nowMs();
    const { askAtMs } = this.tracker;
    this.tracker.tick(nowMs);
    if (askAtMs !== null && nowMs >= askAtMs) this.send({ do: 'report' });
    this.weighEvidence(false);
    this.sendDesired();
    const dues = [
      this.tracker.askAtMs,
      this.evidence.dueMs(nowMs),
      this.reported.nextProblemAtMs(nowMs),
    ].filter((ms) => ms !== null);
    // Set before delivery: a command in reply to a report sets the timer again.
    if (this.isOpen) this.timer.set(dues.length === 0 ? null : Math.min(...dues));
    this.reports.add(this.report());
    this.reports.deliver((report) => this.ports.onReport(report));
  }

  /** Queues a report. It is delivered from the timer, never synchronously. */
  private change(): void {
    if (!this.isOpen) return;
    this.reports.add(this.report());
    this.timer.set(this.ports.clock.nowMs());
  }
}
