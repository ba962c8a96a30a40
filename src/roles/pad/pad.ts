/**
 * The pad controller role: it is the pad's acceptor, switches its relay and monitors its contacts.
 *
 * Power flows only under a live lease, and only to a robot that is present. An object on the
 * contacts without a lease gets no power and blocks admission (protocol.md, "Admission"), as does a
 * pad fault. The one exception: an operator can power a flat robot for a limited time.
 */

import {
  type Durable,
  isCorridor,
  Member,
  type MemberConfig,
  type MemberIndex,
  type MemberInput,
  memberId,
  type Output,
  type PadIndex,
  padOf,
} from '../../protocol/index.ts';
import { ActiveAlarms } from '../active-alarms.ts';
import type { PadCommand, PadReport } from '../body.ts';
import {
  describeMember,
  type MemberStatus,
  type PadPhase,
  statusFields,
} from '../member/describe.ts';
import {
  type CommandInput,
  executePadCommand,
  type Outcome,
  recallReply,
} from '../member/orders.ts';
import { removalReply } from '../member/removal-order.ts';
import { Steps } from '../member/step.ts';
import { OverheardQueues } from '../queue/overheard-queues.ts';
import { MAX_DOUBLED_MS } from '../robot/move-deadline.ts';
import type { Role, RoleInput, RoleOutput } from '../role.ts';

type Lease = (Output & { readonly do: 'lease' })['lease'];

/** Long enough for a flat battery to take some charge, and for the robot's computer to boot. */
export const WAKE_MS = 10 * 60_000;

/** A robot that reports being docked must have made contact this long after its admission. */
const NO_CONTACT_MS = 120_000;
/** The contact sensor may lag behind the robot's report by this much. */
const CONTACT_LAG_MS = 20_000;

/** Like a lease, a power command is refreshed after this fraction of its duration. */
const REFRESH_AFTER = 1 / 3;

/**
 * Produces the relay's power commands. Each covers at most one ordinary lease and is refreshed in
 * time, so if the controller dies or freezes, power ends as quickly under a docked lease as under
 * any other.
 */
class PadPower {
  /** When the command must be refreshed; null if it already lasts until `endMs`. */
  refreshAtMs: number | null = null;
  /** Until when power may flow; null while power is off. */
  private endMs: number | null = null;
  private readonly maxGrantMs: number;

  constructor(maxGrantMs: number) {
    this.maxGrantMs = maxGrantMs;
  }

  get isOn(): boolean {
    return this.endMs !== null;
  }

  /**
   * Allows power until `endMs`, or switches it off for null. Returns the command to send, if any.
   */
  update(endMs: number | null, nowMs: number): PadCommand | null {
    const isDue = this.refreshAtMs !== null && nowMs >= this.refreshAtMs;
    if (endMs === this.endMs && !isDue) return null;
    this.endMs = endMs;
    this.refreshAtMs = null;
    if (endMs === null) return { do: 'power', on: false };
    const untilMs = nowMs + this.maxGrantMs;
    if (endMs <= untilMs) return { do: 'power', on: true, untilMs: endMs };
    this.refreshAtMs = nowMs + REFRESH_AFTER * this.maxGrantMs;
    return { do: 'power', on: true, untilMs, leaseEndMs: endMs };
  }
}

export class PadController implements Role {
  private readonly member: Member;
  private readonly queues: OverheardQueues;
  private readonly pad: PadIndex;
  private report: PadReport;
  private lease: Lease = null;
  /** The end of an operator's request to power a flat robot; null without one. */
  private wakeUntilMs: number | null = null;
  /** The wake concerns a robot of this swarm, so it ends when that robot has gone. */
  private hasWakeFoundRobot = false;
  private readonly power: PadPower;
  private readonly alarms: ActiveAlarms;
  /** The leaseholder that has not made contact, and when that becomes an alarm. */
  private missing: {
    readonly robot: MemberIndex;
    readonly sinceMs: number;
    readonly alarmAtMs: number;
  } | null = null;
  /** The robot whose last ENTER reported that it is docked. */
  private dockedRobot: MemberIndex | null = null;
  /** Until this time, a robot that has left the contacts may still renew as docked. */
  private leavesUntilMs = 0;
  private readonly approachMs: number;
  private expectsLoad = true;
  private readonly standbyPower: boolean;
  private stopped = false;
  private readonly steps = new Steps();

  /** Without `standbyPower`, the pad is off under a robot on standby. */
  constructor(
    config: MemberConfig,
    durable: Durable,
    seed: number,
    report: PadReport,
    standbyPower = true,
    approachMs = MAX_DOUBLED_MS,
  ) {
    this.approachMs = approachMs;
    this.standbyPower = standbyPower;
    const pad = padOf(config.roster, config.self);
    if (pad === null) throw new Error('a pad controller requires the roster index of a pad');
    this.member = new Member(config, durable, seed);
    this.queues = new OverheardQueues(this.member, config);
    this.pad = pad;
    this.report = report;
    this.power = new PadPower(config.timing.leaseMs);
    this.alarms = new ActiveAlarms(config, (output) => this.steps.emit(output));
  }

  private get nowMs(): number {
    return this.steps.nowMs;
  }

  nextDeadlineMs(): number | null {
    const { member, missing, power, wakeUntilMs } = this;
    const never = Number.POSITIVE_INFINITY;
    const alarmAtMs = missing && missing.alarmAtMs > this.nowMs ? missing.alarmAtMs : never;
    const ownMs = Math.min(alarmAtMs, power.refreshAtMs ?? never, wakeUntilMs ?? never);
    const atMs = Math.min(member.nextDeadlineMs() ?? never, ownMs);
    return atMs === never ? null : atMs;
  }

  describe(nowMs = this.nowMs): MemberStatus {
    const { contact } = this.report;
    return statusFields({
      phase: this.phase,
      power: this.power.isOn,
      ...(this.wakeUntilMs !== null && { waking: true }),
      contact,
      ...this.alarms.describe(this.alarms.withDiskFault(this.report)),
      ...describeMember(this.member, (pad) => this.queues.at(pad, nowMs).map(({ robot }) => robot)),
    });
  }

  private get phase(): PadPhase {
    if (this.lease) return 'leased';
    const { service } = this.member.pads[this.pad]!;
    return service === 'open' ? 'free' : service;
  }

  step(input: RoleInput, nowMs: number): readonly RoleOutput[] {
    this.steps.begin(nowMs);
    if (this.wakeUntilMs !== null && nowMs >= this.wakeUntilMs) this.setWake(null);
    const { type } = input;
    switch (type) {
      case 'pad-body':
        this.noteReport(input.report);
        break;
      case 'stop':
        this.stopped = true;
        this.lease = null;
        this.setWake(null);
        this.switchPower();
        this.submit({ type: 'stop', reason: input.reason });
        this.steps.emit({ do: 'finished' });
        break;
      case 'command': {
        this.submit({ type: 'tick' });
        const error = this.execute(input);
        if (error !== undefined) this.steps.emit({ do: 'reply', ticket: input.ticket, error });
        break;
      }
      case 'levels':
      case 'calendar':
      case 'all-saved':
      case 'new-program':
      case 'charging':
      case 'body':
        break;
      default:
        if (type === 'disk') this.alarms.noteDisk(input.report);
        if (type === 'message') this.overhear(input);
        this.submit(input);
        if (type === 'start') this.submitContact();
    }
    if (this.wakeUntilMs !== null) this.reviewWake();
    this.switchPower();
    this.updateAlarms();
    if (this.steps.hasOutputs) this.assertInvariants();
    return this.steps.end();
  }

  private assertInvariants(): void {
    const { steps, lease, power, report, wakeUntilMs } = this;
    const granted = this.stopped ? null : this.member.pads[this.pad]!.acceptor?.lease;
    steps.assert(lease?.untilMs === granted?.untilMs, "the relay follows the acceptor's lease");
    steps.assert(!lease || wakeUntilMs === null, 'a lease ends a wake');
    if (!power.isOn) return;
    steps.assert(!!granted || wakeUntilMs !== null, 'power flows only under a lease or a wake');
    steps.assert(report.fault === null, 'a pad with a fault has no power');
  }

  private overhear(heard: MemberInput & { type: 'message' }): void {
    const { from, message } = heard;
    this.queues.heard(heard, this.nowMs);
    if (message.kind === 'enter' && message.pad === this.pad)
      this.dockedRobot = message.isDocked && this.nowMs >= this.leavesUntilMs ? from : null;
  }

  private noteReport(report: PadReport): void {
    const hasLeft = this.report.contact === true && report.contact !== true;
    this.report = report;
    // The robot's EXIT may be lost. One that is still docked says so again when it renews.
    if (hasLeft) {
      this.dockedRobot = null;
      this.leavesUntilMs = this.nowMs + this.member.facts.timing.leaseMs;
    }
    if (hasLeft || report.contact === false || report.fault !== null) this.setWake(null);
    this.submitContact();
  }

  /** Executes an operator command. */
  private execute(command: CommandInput): Outcome {
    const { verb, pad, moved } = command;
    if (pad !== undefined && pad !== this.pad)
      return 'the command names a different pad; send it to that pad';
    if (this.stopped) return 'the pad is stopping';
    if (verb === 'charge') return this.wake();
    const endsWake = verb === 'hold' || (verb === 'release' && moved === undefined);
    if (this.wakeUntilMs !== null && endsWake) {
      this.setWake(null);
      if (verb === 'release') return null;
    }
    const submit = (input: MemberInput): void => this.submit(input);
    return executePadCommand({ member: this.member, submit }, command, this.pad);
  }

  /** Powers a flat robot that an operator has put on the pad. Returns why not, or null. */
  private wake(): string | null {
    const { member, pad, lease, report } = this;
    const { roster } = member.facts;
    const id = member.padId(pad);
    if (isCorridor(roster, pad)) return `${id} is a corridor and has no charger`;
    if (report.fault !== null) return `${id} is not safe to use: ${report.fault}`;
    if (member.pads[pad]!.service === 'held') return `${id} is on hold; resume it first`;
    if (lease) {
      const seconds = Math.ceil((lease.untilMs - this.nowMs) / 1000);
      return `${memberId(roster, lease.robot)} holds the lease; if that robot is off, wait ${seconds} s`;
    }
    if (report.contact === false)
      return `no robot is on ${id}; put the robot on its contacts first`;
    this.submit({ type: 'wake', pad });
    this.hasWakeFoundRobot = false;
    this.setWake(this.nowMs + WAKE_MS);
    return null;
  }

  private reviewWake(): void {
    const { member, pad, lease } = this;
    const { acceptor } = member.pads[pad]!;
    this.hasWakeFoundRobot ||= !!acceptor?.leftBehind || member.isOccupied(pad);
    const hasGone = this.hasWakeFoundRobot && acceptor?.record.occupants.length === 0;
    // Once the woken robot is admitted, only its lease may keep the power on.
    if (lease || hasGone) this.setWake(null);
  }

  private setWake(untilMs: number | null): void {
    if (untilMs === this.wakeUntilMs) return;
    this.wakeUntilMs = untilMs;
    const seconds = untilMs === null ? 0 : WAKE_MS / 1000;
    this.steps.emit({ do: 'role-event', event: { event: 'wake', pad: this.pad, seconds } });
    this.switchPower();
    this.submitContact();
  }

  private submit(input: MemberInput): void {
    for (const output of this.member.step(input, this.nowMs)) this.handleOutput(output);
  }

  /** A robot that is being woken blocks the pad, whether or not a sensor detects it. */
  private submitContact(): void {
    const { contact, fault, byPower } = this.report;
    // A switched-off robot may draw no power, and a faulty board may read nothing.
    const hasSensor = contact !== null && !byPower && fault === null;
    const isBlocked = this.wakeUntilMs !== null || contact;
    this.submit({
      type: 'contact',
      pad: this.pad,
      contact: isBlocked,
      faulty: fault !== null,
      hasSensor,
    });
  }

  private handleOutput(output: Output): void {
    switch (output.do) {
      case 'lease':
        if (!this.stopped) this.lease = output.lease;
        // Switch the relay before any later frame is sent.
        this.switchPower();
        break;
      case 'named':
      case 'entered':
      case 'must-leave':
      case 'exited':
      case 'moved':
        break;
      case 'removal-ended':
        this.steps.emit(removalReply(this.member, output));
        this.hasWakeFoundRobot = true;
        break;
      case 'recall-ended':
        this.steps.emit(recallReply(this.member, output));
        break;
      default:
        if (output.do === 'send') this.queues.sent(output.message, this.nowMs);
        this.steps.emit(output);
    }
  }

  private switchPower(): void {
    const { contact, fault } = this.report;
    const isResting = !this.standbyPower && this.member.pads[this.pad]!.view.use === 'standby';
    const lease = this.lease?.revoked || this.lease?.unconfirmed || isResting ? null : this.lease;
    const endMs = contact !== false && fault === null ? (lease?.untilMs ?? this.wakeUntilMs) : null;
    const command = this.power.update(endMs, this.nowMs);
    if (!command) return;
    if (!command.on && this.report.byPower) this.report = { ...this.report, contact: null };
    this.steps.emit({ do: 'pad-body', command });
  }

  /** A robot that is still driving reports its own timeout, so the pad's comes later. */
  private awaitContact(robot: MemberIndex): void {
    const { nowMs, approachMs } = this;
    if (this.missing?.robot !== robot)
      this.missing = { robot, sinceMs: nowMs, alarmAtMs: nowMs + approachMs + NO_CONTACT_MS };
    const dockedMs = Math.max(this.missing.sinceMs + NO_CONTACT_MS, nowMs + CONTACT_LAG_MS);
    if (this.dockedRobot === robot && dockedMs < this.missing.alarmAtMs)
      this.missing = { ...this.missing, alarmAtMs: dockedMs };
  }

  private updateAlarms(): void {
    const { report, lease, alarms, nowMs } = this;
    // A robot that tops up or stands by may be too full to draw current.
    // The body's alarm may outlast the lease by a moment, so the last use still counts then.
    const { use } = this.member.pads[this.pad]!.view;
    if (use !== null) this.expectsLoad = use === 'charge';
    alarms.noteBody(report.isNoLoad && !this.expectsLoad ? { ...report, alarm: null } : report);
    // During a wake the operator knows what is on the pad, so contact is no cause for alarm.
    const contact = this.wakeUntilMs === null ? report.contact : null;
    // A robot that is stranded in front of the pad announces itself, and reports the cause.
    if (lease === null || contact !== false || this.member.isStrandedOn(this.pad))
      this.missing = null;
    else this.awaitContact(lease.robot);
    const isMissed = this.missing !== null && nowMs >= this.missing.alarmAtMs;
    alarms.set('pad', contact && !lease ? 'pad-blocked' : isMissed ? 'robot-not-docked' : null);
    alarms.noteMember(this.member);
  }
}
