/**
 * The robot role: it works, requests a pad when its battery runs low, waits, charges and leaves.
 *
 * The protocol decides when the robot may be on a pad, the body reports where it is, and charging/
 * decides what the battery needs. This class connects the three. It never approaches a pad without
 * a lease, and announces its departure only once it is clear.
 */

import {
  type Durable,
  type KeptCharge,
  Member,
  type MemberConfig,
  type MemberInput,
  notesOf,
  type Output,
} from '../../protocol/index.ts';
import { BatteryAlarms } from '../battery/battery-alarms.ts';
import { Estimator, type Learned } from '../battery/estimator.ts';
import type { BodyCommand, BodyReport } from '../body.ts';
import {
  type ChargingSettings,
  type LevelOverrides,
  SETTLE_MS,
  withReserve,
} from '../charging/levels.ts';
import { ActiveAlarms } from '../member/active-alarms.ts';
import { describeMember, type MemberStatus } from '../member/describe.ts';
import { MembershipAlarm } from '../member/membership-alarm.ts';
import { executeRobotCommand } from '../member/orders.ts';
import { Forecasts } from '../queue/forecasts.ts';
import { OverheardQueues } from '../queue/overheard-queues.ts';
import { WaitStatus } from '../queue/wait-status.ts';
import { QueuePlanner } from '../queue-planner.ts';
import { activityOf, RobotBattery } from '../robot-battery.ts';
import type { Role, RoleInput, RoleOutput } from '../role.ts';
import { Cable } from './cable.ts';
import { CorridorRoute } from './corridor-route.ts';
import { Hold } from './hold.ts';
import { MoveDeadline } from './move-deadline.ts';
import { Occupancy } from './occupancy.ts';
import { Parking } from './parking.ts';
import { RobotMotion } from './robot-motion.ts';
import { RobotStateMachine } from './robot-state-machine.ts';
import { Sensors } from './sensors.ts';

const NOTHING: readonly RoleOutput[] = [];
/** Time for the token to reach a robot that is already on a free pad. */
const CLAIM_BEATS = 8;

export class Robot implements Role {
  private readonly member: Member;
  private readonly alarms: ActiveAlarms;
  private readonly membershipAlarm: MembershipAlarm;
  private readonly hold: Hold;
  private readonly parking: Parking;
  private readonly cable: Cable;
  /** Whether the saved battery file trusts the signal of a cable. */
  private detectsCable: boolean;
  private readonly keptCharge: KeptCharge | null;
  private readonly sensors: Sensors;
  private readonly occupancy: Occupancy;
  private readonly battery: RobotBattery;
  private readonly batteryAlarms: BatteryAlarms;
  private readonly motion: RobotMotion;
  private readonly machine: RobotStateMachine;
  private readonly route: CorridorRoute;
  private readonly queues: OverheardQueues;
  private readonly forecasts: Forecasts;
  private readonly queue: QueuePlanner;
  private readonly waitStatus: WaitStatus;
  /** The time of the current or most recent step. */
  private nowMs = Number.NEGATIVE_INFINITY;
  /** Nothing has changed since the last decision, and time alone cannot change it. */
  private isSettled = false;
  /** The member's change counter at the last decision. */
  private seenChanges = 0;
  /** The body has not been clear of the pads since the previous incarnation. */
  private isOnPadSinceStart = false;
  /** The body has only guessed that it is clear. */
  private isClearByGuess = false;
  /** When the last report must be evaluated again. It cannot change while the robot is settled. */
  private recheckAtMs = Number.POSITIVE_INFINITY;
  private outputs: RoleOutput[] = [];

  constructor(
    config: MemberConfig,
    durable: Durable,
    seed: number,
    charging: ChargingSettings,
    report: BodyReport,
    learned?: Learned,
  ) {
    const leaving = {
      ...config,
      // A getter, read whenever a departure is planned, because the body may update its estimate.
      get undockMs() {
        return sensors.filtered.leaveMs ?? config.undockMs;
      },
    };
    this.member = new Member(leaving, durable, seed);
    const emit = (output: RoleOutput): number => this.outputs.push(output);
    this.alarms = new ActiveAlarms(config, emit);
    const { settleMs = SETTLE_MS } = charging;
    const estimator = new Estimator(report.batteryPercent, settleMs, learned);
    const { held = false, parked = false, charge } = notesOf(durable);
    this.hold = new Hold(held, (isOn) => this.submit({ type: 'note', name: 'held', isOn }));
    this.parking = new Parking(parked, (isOn) =>
      this.submit({ type: 'note', name: 'parked', isOn }),
    );
    this.sensors = new Sensors(report, settleMs, estimator, this.parking);
    this.detectsCable = learned?.detectsCable ?? false;
    this.cable = new Cable(estimator, settleMs, this.detectsCable);
    this.batteryAlarms = new BatteryAlarms(estimator, this.alarms, settleMs);
    this.membershipAlarm = new MembershipAlarm(this.member, this.alarms);
    this.keptCharge = charge && config.roster.pads[charge.pad] ? charge : null;
    this.occupancy = new Occupancy(this.member, this.keptCharge?.pad ?? null);
    this.battery = new RobotBattery(withReserve(charging), this.sensors, estimator, learned);
    const { member, sensors, battery, alarms, occupancy } = this;
    const deadline = new MoveDeadline(charging.approachMs);
    this.motion = new RobotMotion(sensors, deadline, config.timing.leaseMs, (command) =>
      this.route.command(command),
    );
    const submit = (input: MemberInput): void => this.submit(input);
    const graceMs = Math.max(battery.settleMs, CLAIM_BEATS * config.timing.beatMs);
    this.queues = new OverheardQueues(member, config);
    this.forecasts = new Forecasts(member, this.queues, settleMs);
    this.queue = new QueuePlanner(member, battery, estimator, this.forecasts);
    const parts = {
      queue: this.queue,
      hold: this.hold,
      parking: this.parking,
      cable: this.cable,
      member,
      sensors,
      battery,
      motion: this.motion,
      alarms,
      occupancy,
    };
    const nowMs = (): number => this.nowMs;
    this.machine = new RobotStateMachine({ ...parts, graceMs, nowMs, submit, emit });
    this.route = new CorridorRoute({
      roster: config.roster,
      dockState: () => sensors.filtered.place,
      submit,
      drive: (command) => this.drive(command, leaving.undockMs),
      turnRound: () => this.machine.leave('not-renewed'),
    });
    this.waitStatus = new WaitStatus(member, this.queues, config.timing, (wait) =>
      emit({ do: 'role-event', event: { event: 'waiting', ...wait } }),
    );
  }

  get isParked(): boolean {
    return this.parking.isOn;
  }

  nextDeadlineMs(): number | null {
    const never = Number.POSITIVE_INFINITY;
    const ownMs = this.isSettled ? null : this.machine.dueMs;
    const atMs = Math.min(this.member.nextDeadlineMs() ?? never, ownMs ?? never, this.recheckAtMs);
    return atMs === never ? null : atMs;
  }

  private planRecheck(): void {
    const { sensors, battery, batteryAlarms, forecasts } = this;
    this.recheckAtMs = Math.min(
      sensors.dueMs,
      this.cable.dueMs,
      battery.dueMs,
      batteryAlarms.dueMs,
      forecasts.dueMs,
      this.membershipAlarm.dueMs,
    );
  }

  describe(nowMs = this.nowMs): MemberStatus {
    const { phase, isHeld: held, request } = this.machine;
    const report = this.sensors.filtered;
    const { batteryPercent: battery, place, charging } = report;
    const own = { phase, battery, place, charging, ...this.alarms.describe(report), held };
    const wait = this.waitStatus.current;
    const waiting = wait && { ...wait, pad: this.member.padId(wait.pad) };
    const standby = phase === 'charging' && this.battery.turn.isOnStandby && { standby: true };
    const working = request && this.motion.lastCommand.do === 'work' && { working: true };
    const common = describeMember(this.member, (pad) =>
      this.queues.at(pad, pad === wait?.pad, nowMs),
    );
    return {
      ...own,
      ...this.battery.describe(),
      ...(this.parking.isOn && { parkedBy: this.parking.by }),
      ...standby,
      ...working,
      ...(waiting && { waiting }),
      ...common,
    };
  }

  step(input: RoleInput, nowMs: number): readonly RoleOutput[] {
    const { member, machine, parking } = this;
    const wasParked = parking.isOn;
    this.nowMs = nowMs;
    switch (input.type) {
      case 'body':
        this.submit({ type: 'tick' });
        this.noteBody(input.report);
        break;
      case 'command': {
        this.submit({ type: 'tick' });
        const submit = (next: MemberInput): void => this.submit(next);
        const error = executeRobotCommand({ member, submit, machine }, input);
        this.outputs.push({ do: 'reply', ticket: input.ticket, error });
        break;
      }
      case 'stop':
        this.submit({ type: 'tick' });
        machine.stop(input.reason, input.now, input.keepsCharge);
        break;
      case 'levels':
        this.submit({ type: 'tick' });
        this.applySchedule(input.levels);
        break;
      case 'charging':
        this.submit({ type: 'tick' });
        this.battery.configure(input.charging);
        this.noteBody(this.sensors.raw);
        break;
      case 'pad-body':
        break;
      default:
        if (input.type === 'rest') this.hold.noteShutdown(nowMs);
        if (input.type === 'disk') this.alarms.noteDisk(input.report);
        if (input.type === 'message') this.queues.heard(input, nowMs);
        if (this.queues.hasChanged) this.refreshQueues();
        if (input.type !== 'start') this.stepMember(input);
        else {
          this.applySchedule(input.levels ?? null);
          this.isClearByGuess = input.offPad && !!this.sensors.raw.isPlaceGuessed;
          this.stepMember({ ...input, isGuessed: this.isClearByGuess });
          this.isOnPadSinceStart = this.applyReport(this.sensors.filtered).place !== 'away';
          machine.onStart(this.keptCharge);
        }
        if (input.type === 'message') this.overhear(input);
    }
    if (!this.isSettled) this.planRecheck();
    if (nowMs >= this.recheckAtMs || parking.isOn !== wasParked) this.noteBody(this.sensors.raw);
    if (!this.isSettled || member.news !== this.seenChanges) this.decide();
    this.waitStatus.update(this.route.asked ?? machine.request?.pad ?? null, nowMs);
    if (this.outputs.length === 0) return NOTHING;
    const outputs = this.outputs;
    this.outputs = [];
    return outputs;
  }

  private applySchedule(levels: LevelOverrides | null): void {
    this.battery.override(levels);
    this.parking.noteSchedule(levels?.park ?? false);
  }

  private overhear({ from, message }: MemberInput & { type: 'message' }): void {
    const { member, nowMs } = this;
    this.waitStatus.observe(from, message, nowMs);
    this.forecasts.overhear(from, message, nowMs);
    if (message.kind !== 'forecast') return;
    const pad = member.pads.find(({ view }) => view.served === from);
    if (pad && message.charging) this.battery.planner.noteWorks(pad.index);
    this.refreshQueues();
  }

  private refreshQueues(): void {
    this.forecasts.refresh(this.nowMs);
    this.isSettled = false;
  }

  private announceForecast(): void {
    const { phase, request, turn, isFinished } = this.machine;
    const pad = phase === 'charging' ? turn!.pad : phase === 'waiting' ? request!.pad : null;
    const message = this.queue.announce(isFinished ? null : pad, phase === 'charging', this.nowMs);
    if (message) this.outputs.push({ do: 'send', message, durable: false, air: true, self: false });
  }

  private decide(): void {
    // Read before deciding: the robot's own inputs to the protocol count as changes too.
    this.seenChanges = this.member.news;
    this.isSettled = true;
    this.battery.planner.overheardTurns.observe(this.member.pads, this.nowMs);
    this.machine.decide();
    this.reviewVisit();
    this.route.settle();
    this.announceForecast();
    const isWorking = this.motion.lastCommand.do === 'work';
    this.batteryAlarms.update(this.sensors.filtered, isWorking, this.nowMs);
    // A body that knows its pose raises the same alarm, with more detail.
    const isReported = this.sensors.raw.alarmCode === 'charging-off-dock';
    this.alarms.set('cable', this.cable.needsAlarm && !isReported ? 'charging-off-dock' : null);
    this.membershipAlarm.update(this.nowMs);
    this.alarms.noteMember(this.member);
    this.planRecheck();
    if (this.outputs.length > 0 || this.machine.dependsOnTime) this.isSettled = false;
  }

  private reviewVisit(): void {
    const { battery, alarms } = this;
    const review = battery.reviewVisit();
    const detectsCable = this.cable.isSignalTrusted;
    if (review || detectsCable !== this.detectsCable)
      this.outputs.push({ do: 'remember', learned: { ...battery.learned, detectsCable } });
    this.detectsCable = detectsCable;
    if (review?.isShort) this.machine.chargeAgain();
    const measured = review && battery.planner.measured;
    if (measured) alarms.set('charge', measured.problem, measured.pad);
  }

  /** A move's timeout starts when the body receives the command, which a corridor may delay. */
  private drive(command: BodyCommand, leaveMs: number): void {
    const { battery, nowMs } = this;
    const { deadline } = this.motion;
    if (command.do === 'approach') deadline.beginApproach(battery.tripMs(command.pad), nowMs);
    if (command.do === 'leave') deadline.beginLeave(leaveMs, nowMs);
    this.outputs.push({ do: 'body', command });
  }

  /** Passes one of the robot's own requests or notifications to the protocol. */
  private submit(input: MemberInput): void {
    this.isSettled = false;
    if (input.type === 'stop') this.route.end();
    this.stepMember(input);
  }

  /** Steps the protocol and handles its outputs. */
  private stepMember(input: MemberInput): void {
    for (const output of this.member.step(input, this.nowMs)) this.handleOutput(output);
  }

  private handleOutput(output: Output): void {
    this.isSettled = false;
    if (output.do === 'send') this.queues.sent(output.message, this.nowMs);
    if (this.queues.hasChanged) this.refreshQueues();
    if (this.route.handleOutput(output)) return;
    switch (output.do) {
      case 'named':
        this.machine.onQueued();
        break;
      case 'entered':
        this.machine.onLeaseGranted(output.pad);
        break;
      case 'must-leave':
        this.machine.onLeaseEnding(output.revoked ? 'released' : 'not-renewed');
        break;
      case 'exited':
        if (output.reason !== 'restart') this.machine.onLeaseEnded();
        break;
      case 'event':
        if (output.event.event !== 'alarm' || !this.membershipAlarm.take(output.event))
          this.outputs.push(output);
        break;
      case 'lease':
        break;
      default:
        this.outputs.push(output);
    }
  }

  private noteBody(raw: BodyReport): void {
    const { machine } = this;
    const { fault, place, isPlaceGuessed: isGuessed = false } = this.applyReport(raw);
    if (fault && machine.phase !== 'fault') machine.onFault();
    else if (!fault && machine.phase === 'fault') {
      // A robot that was carried to a pad charges once it can drive.
      if (
        place === 'docked' &&
        !this.isOnPadSinceStart &&
        (machine.turn?.lease ?? 'over') === 'over'
      )
        machine.chargeAgain();
      machine.onRecovery();
    }
    if (
      place === 'away' &&
      (this.isOnPadSinceStart || (this.isClearByGuess && !isGuessed && raw.place === 'away'))
    ) {
      this.isOnPadSinceStart = false;
      this.isClearByGuess = isGuessed;
      this.submit({ type: 'off-pad', isGuessed });
    }
  }

  /** Filters a raw report, passes it to all parts, and returns the filtered report. */
  private applyReport(raw: BodyReport): BodyReport {
    const { motion, machine, sensors, occupancy, battery, alarms, nowMs } = this;
    const { phase, turn } = machine;
    const { filtered: before } = sensors;
    battery.forgetEndedSimulation(raw);
    // A stuck or faulty robot may be carried to any pad, and one `away` does not show that it was.
    const isCarried = phase === 'fault' || motion.deadline.repeats > 0;
    sensors.update(raw, motion.lastCommand.do, turn?.lease === 'ending' && !isCarried, nowMs);
    const report = sensors.filtered;
    occupancy.update(sensors, isCarried ? null : motion.boundFor);
    if (report.place === 'docked') this.route.standsOn(occupancy.pad);
    motion.noteReport(before);
    const { cable } = this;
    cable.update(sensors, motion.isWorking, nowMs);
    const activity = cable.isAttached ? null : activityOf(report, phase, motion.lastCommand.do);
    if (battery.observe(activity, turn?.pad ?? null, nowMs)) alarms.set('charge', null);
    if (!battery.isCritical || cable.isAttached) alarms.set('battery', null);
    this.reviewVisit();
    alarms.noteBody(raw);
    alarms.set('signal', sensors.isDockErratic ? 'dock-signal-erratic' : null);
    this.refreshQueues();
    return report;
  }
}
