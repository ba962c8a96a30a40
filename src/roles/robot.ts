/**
 * The robot role: it works, requests a pad when its battery runs low, waits, charges and leaves.
 *
 * The protocol decides when the robot may be on a pad, the body reports where it is, and charging/
 * decides what the battery needs. This class connects the three. It never approaches a pad without
 * a lease, and announces its departure only once it is clear.
 */

import {
  type Durable,
  Member,
  type MemberConfig,
  type MemberInput,
  type Output,
} from '../protocol/index.ts';
import { type BodyCommand, type BodyReport, faultOf, problemFields } from './body.ts';
import { type ChargingSettings, SETTLE_MS } from './charging/levels.ts';
import { CorridorRoute } from './corridor-route.ts';
import { describeMember, type MemberStatus } from './describe.ts';
import { Occupancy } from './occupancy.ts';
import { executeRobotCommand, type OrderedRobot, StandingOrders } from './orders.ts';
import { OverheardQueues } from './overheard-queues.ts';
import { RobotAlarms } from './robot-alarms.ts';
import { activityOf, RobotBattery } from './robot-battery.ts';
import { RobotMotion } from './robot-motion.ts';
import { RobotStateMachine } from './robot-state-machine.ts';
import type { Role, RoleInput, RoleOutput } from './role.ts';
import { Sensors } from './sensors.ts';
import { WaitStatus } from './wait-status.ts';

export type { ChargingSettings } from './charging/levels.ts';

const NOTHING: readonly RoleOutput[] = [];
/** Time for the token to reach a robot that is already on a free pad. */
const CLAIM_BEATS = 8;

export class Robot implements Role {
  private readonly member: Member;
  private readonly alarms: RobotAlarms;
  private readonly sensors: Sensors;
  private readonly occupancy: Occupancy;
  private readonly battery: RobotBattery;
  private readonly motion: RobotMotion;
  private readonly orders = new StandingOrders();
  private readonly machine: RobotStateMachine;
  private readonly route: CorridorRoute;
  private readonly queues: OverheardQueues;
  private readonly waitStatus: WaitStatus;
  /** The parts that operator commands read and change. */
  private readonly ordered: OrderedRobot;
  /** Nothing has changed since the last decision, and time alone cannot change it. */
  private isSettled = false;
  /** The member's change counter at the last decision. */
  private seenChanges = 0;
  /** The body has not been clear of the pads since the previous incarnation. */
  private isOnPadSinceStart = false;
  private outputs: RoleOutput[] = [];

  constructor(
    config: MemberConfig,
    durable: Durable,
    seed: number,
    charging: ChargingSettings,
    report: BodyReport,
  ) {
    const leaving = {
      ...config,
      // A getter, read whenever a departure is planned, because the body may update its estimate.
      get undockMs() {
        return motion.report.leaveMs ?? config.undockMs;
      },
    };
    this.member = new Member(leaving, durable, seed);
    this.alarms = new RobotAlarms(config.roster, config.self, (alarm) =>
      this.outputs.push({ do: 'event', event: { event: 'alarm', ...alarm } }),
    );
    const { settleMs = SETTLE_MS, approachMs } = charging;
    this.sensors = new Sensors(report, settleMs);
    this.occupancy = new Occupancy(config.roster);
    this.battery = new RobotBattery(charging, this.alarms, this.sensors.gauge, report);
    const emit = (output: RoleOutput): number => this.outputs.push(output);
    this.motion = new RobotMotion(report, config.timing.leaseMs, approachMs, (output) =>
      output.do === 'body' ? this.route.command(output.command) : emit(output),
    );
    const { member, battery, motion, orders, alarms, occupancy } = this;
    const submit = (input: MemberInput): void => this.submit(input);
    const graceMs = Math.max(settleMs, CLAIM_BEATS * config.timing.beatMs);
    const parts = { member, battery, motion, orders, alarms, occupancy, graceMs, submit, emit };
    this.machine = new RobotStateMachine(parts);
    this.ordered = {
      ...{ member, submit, orders, motion, battery, leave: () => this.machine.leave('released') },
      withdraw: () => this.machine.withdraw(),
    };
    this.route = new CorridorRoute({
      roster: config.roster,
      dockState: () => motion.report.place,
      submit,
      drive: (command) => this.drive(command, leaving.undockMs),
      turnRound: () => this.machine.leave('not-renewed'),
    });
    this.queues = new OverheardQueues(member, config);
    this.waitStatus = new WaitStatus(member, this.queues, config.timing, (wait) =>
      emit({ do: 'role-event', event: { event: 'waiting', ...wait } }),
    );
  }

  nextDeadlineMs(): number | null {
    const never = Number.POSITIVE_INFINITY;
    const ownMs = this.isSettled ? null : this.machine.dueMs;
    const atMs = Math.min(this.member.nextDeadlineMs() ?? never, ownMs ?? never, this.recheckAtMs);
    return atMs === never ? null : atMs;
  }

  /** When the last report must be evaluated again. */
  private get recheckAtMs(): number {
    return Math.min(this.sensors.dueMs, this.battery.frozenAtMs);
  }

  describe(nowMs = this.machine.nowMs): MemberStatus {
    const { phase, report } = this.motion;
    const { batteryPercent: battery, place, charging } = report;
    const alarm = this.alarms.shown;
    const problems = problemFields(faultOf(report), alarm);
    const about = alarm?.pad !== undefined && { alarmPad: this.member.padId(alarm.pad) };
    const own = { phase, battery, place, charging, ...problems, ...about, held: this.orders.held };
    const wait = this.waitStatus.current;
    const waiting = wait && { ...wait, pad: this.member.padId(wait.pad) };
    const standby = phase === 'charging' && this.battery.turn.isOnStandby && { standby: true };
    const isQueued = phase === 'requesting' || phase === 'waiting';
    const working = isQueued && this.motion.driven.do === 'work' && { working: true };
    const common = describeMember(this.member, (pad) =>
      this.queues.at(pad, pad === wait?.pad, nowMs),
    );
    return { ...own, ...standby, ...working, ...(waiting && { waiting }), ...common };
  }

  step(input: RoleInput, nowMs: number): readonly RoleOutput[] {
    this.machine.nowMs = nowMs;
    switch (input.type) {
      case 'body':
        this.submit({ type: 'tick' });
        this.noteBody(input.report);
        break;
      case 'command':
        this.submit({ type: 'tick' });
        this.outputs.push({
          do: 'reply',
          ticket: input.ticket,
          error: executeRobotCommand(this.ordered, input),
        });
        break;
      case 'stop':
        this.submit({ type: 'tick' });
        this.orders.stopping = input.reason;
        if (input.now) this.machine.finish();
        break;
      case 'levels':
        this.submit({ type: 'tick' });
        this.battery.override(input.levels);
        break;
      case 'pad-body':
        break;
      default:
        if (input.type === 'message') this.queues.heard(input, nowMs);
        this.stepMember(input);
        if (input.type === 'start') this.begin();
        if (input.type === 'message') this.waitStatus.observe(input.from, input.message, nowMs);
    }
    if (nowMs >= this.recheckAtMs) this.noteBody(this.sensors.raw);
    if (!this.isSettled || this.member.news !== this.seenChanges) this.decide();
    this.waitStatus.update(this.route.asked ?? this.machine.awaitedPad, nowMs);
    if (this.outputs.length === 0) return NOTHING;
    const outputs = this.outputs;
    this.outputs = [];
    return outputs;
  }

  private decide(): void {
    // Read before deciding: the robot's own inputs to the protocol count as changes too.
    this.seenChanges = this.member.news;
    this.isSettled = true;
    this.machine.decide();
    this.route.settle();
    this.battery.watchGauge(this.motion.driven.do === 'work', this.machine.nowMs);
    if (this.outputs.length > 0 || this.machine.dependsOnTime) this.isSettled = false;
  }

  /** A move's timeout starts when the body receives the command, which a corridor may delay. */
  private drive(command: BodyCommand, leaveMs: number): void {
    const { machine, motion } = this;
    if (command.do === 'approach') machine.beginApproach();
    if (command.do === 'leave') motion.deadline.beginLeave(leaveMs, machine.nowMs);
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
    for (const output of this.member.step(input, this.machine.nowMs)) this.handleOutput(output);
  }

  private handleOutput(output: Output): void {
    this.isSettled = false;
    if (output.do === 'send') this.queues.sent(output.message, this.machine.nowMs);
    if (this.route.handleOutput(output)) return;
    switch (output.do) {
      case 'named':
        this.machine.named();
        break;
      case 'entered':
        this.machine.entered(output.pad);
        break;
      case 'must-leave':
        this.machine.leaseEnds(output.revoked ? 'released' : 'not-renewed');
        break;
      case 'exited':
        this.machine.exited();
        break;
      case 'lease':
        break;
      default:
        this.outputs.push(output);
    }
  }

  /** A body that is on a pad after a restart has no lease, so it must leave first. */
  private begin(): void {
    const { report } = this.motion;
    this.applyReport(report);
    if (report.fault) this.machine.fail();
    if (report.place === 'away') return;
    this.isOnPadSinceStart = true;
    // The restart interrupted a charge, unless the body has a fault and may not know its position.
    this.orders.resumes = report.place === 'docked' && !report.fault;
    if (!report.fault) this.motion.vacate();
  }

  private noteBody(raw: BodyReport): void {
    const { fault, place } = this.applyReport(raw);
    if (fault && this.motion.phase !== 'fault') this.machine.fail();
    else if (!fault && this.motion.phase === 'fault') {
      // A robot that was carried to a pad charges once it can drive.
      if (place === 'docked' && !this.isOnPadSinceStart && this.machine.pad === null)
        this.orders.resumes = true;
      this.machine.recover();
    }
    if (place === 'away' && this.isOnPadSinceStart) {
      this.isOnPadSinceStart = false;
      this.submit({ type: 'off-pad' });
    }
  }

  /** Filters a raw report, passes it to all parts, and returns the filtered report. */
  private applyReport(raw: BodyReport): BodyReport {
    const { motion, machine, sensors, occupancy } = this;
    const { problem } = sensors.gauge;
    sensors.update(raw, motion.driven.do, machine.isLeaseEnding, machine.nowMs);
    // The last charge ended on a false reading.
    if (problem !== 'biased' && sensors.gauge.problem === 'biased') this.orders.resumes = true;
    const report = sensors.filtered;
    occupancy.update(sensors, motion.expectedPad);
    if (report.place === 'docked') this.route.standsOn(occupancy.pad);
    motion.update(report);
    const { clearAtMs } = sensors;
    if (clearAtMs !== null && motion.driven.do === 'leave') motion.deadline.awaitClear(clearAtMs);
    const activity = activityOf(report, motion.phase, motion.driven.do);
    this.battery.observe(report, activity, machine.pad, machine.nowMs);
    this.alarms.noteDockSignal(sensors.isDockErratic);
    this.isSettled = false;
    return report;
  }
}
