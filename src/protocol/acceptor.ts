/**
 * The acceptor grants leases on one pad. Mutual exclusion (S1) depends on this layer, not on the
 * token (docs/protocol.md, "Admission").
 *
 * A new lease is granted only if no other lease is live and the fence is above every fence that was
 * admitted or released. A stale, duplicated or newly minted token is therefore harmless. Answers
 * are sent only after the state that they depend on is on disk.
 *
 * Controllers and robots run the same code. The pad's guard says which of them accept (pad-guards.ts).
 */

import { AcceptorStore } from './acceptor-store.ts';
import { AdmissionAnswers } from './admission-answers.ts';
import { attemptOf } from './attempt.ts';
import { Block, type PresentReport } from './block.ts';
import type { Context } from './context.ts';
import { type Docking, isStray, type Removal } from './durable.ts';
import {
  compareFences,
  type Fence,
  isControllerFence,
  isNewer,
  isSame,
  NO_FENCE,
  newest,
} from './fence.ts';
import { isRepaired } from './history.ts';
import type { Mandate } from './mandate.ts';
import type { Admit, Enter, LeaseReport, Refuse } from './message.ts';
import { OccupancyRecord } from './occupancy-record.ts';
import { isJoint, isPassive, robotsAccept, rosterMark } from './pad-guards.ts';
import type { Presence } from './presence.ts';
import { Quarantine } from './quarantine.ts';
import { type Occupant, Revocation } from './revocation.ts';
import {
  isRobot,
  isRobotMember,
  type MemberIndex,
  type PadEntry,
  type PadIndex,
  robotAt,
} from './roster.ts';
import type { Services } from './service.ts';
import type { ReleaseReason } from './step.ts';
import { dockedLeaseOf, quarantineMs, reservedLeaseOf } from './timing.ts';
import { passTimeoutMs } from './token.ts';
import type { View } from './view.ts';
import { Wake } from './wake.ts';

interface Lease extends Occupant {
  /** The boot number of the robot that holds the lease. */
  readonly boot: number;
  readonly untilMs: number;
  /** The longest grant so far. */
  readonly lengthMs: number;
  readonly docked: boolean;
  /** This robot has no mandate, so the grant counts only together with the controller's. */
  readonly needsController?: true;
  /** An operator has revoked the lease. It runs to its end but is not renewed. */
  readonly revoked: boolean;
  /** An operator has removed the robot. That counts once it is overdue, unless it asks again. */
  readonly isRemoved?: boolean;
  /** When the robot last asked to renew its revoked lease. */
  readonly refusedAtMs?: number;
  /** The lease was restored from disk, and the robot has not renewed it since. */
  readonly unconfirmed?: true;
}

/** A docked lease is announced as overdue after this many renewal intervals. */
const OVERDUE_AFTER = 2;
const RESUMED = { docked: true, revoked: false, unconfirmed: true } as const;

type Answer = Omit<Admit, 'kind' | 'leaseMs'>;
type Refusal = Pick<Refuse, 'reason' | 'waitMs'>;

interface Parts {
  readonly context: Context;
  readonly services: Services;
  readonly presence: Presence;
  readonly mandate: Mandate;
}

const STALE: Refusal = { reason: 'stale', waitMs: 0 };
const RELEASED: Refusal = { reason: 'released', waitMs: 0 };

export class Acceptor {
  lease: Lease | null = null;
  readonly quarantine: Quarantine;
  readonly record: OccupancyRecord;
  readonly wake: Wake;
  /** An operator's hold reached this acceptor itself, which has to send the occupant away. */
  enforcesHold = false;
  /** A docked lease that only other acceptors renew, because it began before this one could admit. */
  private overheardLease: (Occupant & { readonly overdueAtMs: number }) | null = null;
  private readonly block: Block;
  /** The pad is not safe to use. */
  private faulty = false;
  /** The highest fence that was admitted or released. */
  private highest: Fence;
  /** The newest known token epoch. Fences of older epochs are stale (S4). */
  private newestEpoch: number;
  /** The saves that cover the start of the current lease, and its length. */
  private grantSave = 0;
  private lengthSave = 0;
  private readonly answers: AdmissionAnswers;
  private readonly revocation: Revocation;
  private readonly store: AcceptorStore;
  private readonly context: Context;
  private readonly services: Services;
  private readonly presence: Presence;
  private readonly mandate: Mandate;
  private readonly pad: PadIndex;
  private readonly view: View;

  /** `stoppedCleanly`: the previous incarnation recorded that it left no live lease. */
  constructor(
    { context, services, presence, mandate }: Parts,
    pad: PadIndex,
    view: View,
    stoppedCleanly: boolean,
  ) {
    this.context = context;
    this.services = services;
    this.presence = presence;
    this.mandate = mandate;
    this.pad = pad;
    this.view = view;
    this.answers = new AdmissionAnswers(context, pad);
    this.revocation = new Revocation(context, pad, view);
    this.store = new AcceptorStore(context, pad);
    this.record = new OccupancyRecord(context, pad, this.store);
    this.block = new Block(presence, pad, this.record);
    this.wake = new Wake(context, pad, this.record);
    const { timing, now } = context;
    const { record, restoredDocked, isEmpty } = this.store;
    this.highest = record.ceiling;
    this.newestEpoch = this.rosterEpoch();
    if (restoredDocked) {
      const { robot, boot, fence } = restoredDocked;
      const lengthMs = record.leaseMs;
      const untilMs = now + quarantineMs(lengthMs, timing.drift);
      this.lease = { robot, boot, fence, untilMs, lengthMs, ...RESUMED };
      context.setTimer('lease', untilMs, pad);
    }
    const unknownMs = Math.max(timing.leaseMs, restoredDocked ? 0 : record.leaseMs);
    // A robot whose pad has just got the guard `hub` has granted nothing.
    const hasJustBegun = isEmpty && this.isCompanion && context.votes;
    this.quarantine = new Quarantine(context, pad, stoppedCleanly || hasJustBegun ? 0 : unknownMs);
    if (record.foreign) this.quarantine.restart();
    // An empty disk that will admit again must outwait any forgotten lease.
    if (isEmpty && !hasJustBegun && !isPassive(this.entry)) this.quarantine.assumeDockedLease();
  }

  private get entry(): PadEntry {
    return this.context.roster.pads[this.pad]!;
  }

  /** This is a robot that accepts together with the pad's controller. */
  private get isCompanion(): boolean {
    return this.isRobot && isJoint(this.entry);
  }

  /**
   * The lowest valid token epoch under the current roster. Where robots accept, a roster change voids
   * all earlier tokens (membership.ts).
   */
  private rosterEpoch(): number {
    const last = this.context.history.at(-1);
    return last && robotsAccept(this.entry) ? last.epoch + 1 : 0;
  }

  private get isRobot(): boolean {
    return isRobot(this.context.roster, this.context.self);
  }

  /**
   * Whether the durable state allows this acceptor to admit (S5). A controller with a new disk
   * needs an epoch that began after the disk was created. On a passive pad, a robot must vote.
   */
  get mayAdmit(): boolean {
    if (!this.isRobot) return this.store.record.floorEpoch !== 0;
    return this.isCompanion ? !this.context.mayReuseBoot : this.context.votes;
  }

  /**
   * A controller with a new disk asks the leader to win a new epoch, and repeats the request until
   * it may admit (docs/protocol.md, "Restarts").
   */
  requestEpoch(): void {
    const { context, pad, view } = this;
    if (this.mayAdmit) return;
    context.sendDurable({ kind: 'stuck', pad, fence: view.fence, disk: context.durable.disk });
    context.setTimer('epoch', context.now + passTimeoutMs(context), pad);
  }

  noteSensors(contact: boolean | null, faulty: boolean, hasSensor = false): void {
    this.faulty = faulty;
    this.block.noteSensor(contact, hasSensor);
  }

  notePresent(present: PresentReport): void {
    this.wake.notePresent(present);
    this.block.notePresent(present);
  }

  /** Handles DOCKING. A robot that still reports to this acceptor has not left. */
  noteDocking({ robot, boot, fence, hasLeft }: Docking): void {
    const { lease } = this;
    if (hasLeft && lease?.robot === robot && isSame(lease.fence, fence)) {
      if (!this.isOverdue(lease)) return;
      this.endRemovedLease(lease);
    }
    this.wake.merge({ robot, boot, fence, hasLeft });
  }

  /** The recorded occupants that neither renew a lease nor, if they had none, announce themselves. */
  get missing(): readonly Docking[] {
    const { lease, presence, pad } = this;
    const isRenewed = lease && !lease.unconfirmed && !this.hasRestarted(lease);
    return this.record.occupants.filter(
      (each) =>
        !(isRenewed && each.robot === lease.robot) &&
        !(isStray(each) && (presence.isOn(pad, each.robot) || this.wake.awaitsAnswer(each))),
    );
  }

  /** A missing occupant whose lease has ended. */
  get leftBehind(): Docking | null {
    return this.missing.find(({ robot }) => robot !== this.lease?.robot) ?? null;
  }

  /** The missing robots that need an operator. One that is being woken has time to start. */
  get unaccounted(): readonly MemberIndex[] {
    return this.missing
      .filter((each) => each.robot !== this.lease?.robot && this.block.needsOperator(each))
      .filter((each) => !(this.block.contact && each.isWoken))
      .map(({ robot }) => robot);
  }

  get quarantineUntilMs(): number {
    return this.quarantine.untilMs;
  }

  /** No lease is live, including any that a previous incarnation may have granted. */
  get hasNoLiveLease(): boolean {
    return !this.lease && this.quarantine.isOver;
  }

  /** Called once when the member starts. */
  begin(): void {
    const { context, pad } = this;
    const service = this.services.of(pad);
    if (service !== 'open') context.event({ event: 'service', pad, service });
    if (!this.isRobot && !this.mayAdmit)
      context.setTimer('epoch', context.now + context.timing.beatMs, pad);
    this.assumeMandate();
    if (this.lease) this.outputLease();
    this.askForMissing();
    this.trackQuarantine();
  }

  /** The record is out of date if a robot left while this member was off, or was no acceptor. */
  askForMissing(isPatient = !this.leftBehind): void {
    if (this.missing.length > 0) this.record.hurry(isPatient);
  }

  /**
   * The disk turned out to be a backup or a replacement, so it may lack fences and leases (S5).
   */
  distrustDisk(): void {
    this.quarantine.assumeDockedLease();
    this.store.setFloor(0);
    if (this.lease) this.refuseRenewal(this.lease);
    this.trackQuarantine();
    this.assumeMandate();
    if (!this.isRobot) this.requestEpoch();
  }

  private assumeMandate(): void {
    if (!this.isRobot && isJoint(this.entry)) this.mandate.assumeGranted();
  }

  /** Records a robot's answer to this boot's HELLO, which may end the quarantine early. */
  noteReport(robot: MemberIndex, report: LeaseReport | undefined): void {
    this.wake.noteAnswer(robot);
    this.quarantine.noteReport(robot, report);
    this.trackQuarantine();
  }

  /**
   * Keeps the stored lease length current. The disk demands a long quarantine only while a long
   * lease may be live, so an idle pad restarts quickly.
   */
  trackQuarantine(): void {
    const { context, pad, quarantine } = this;
    const { leaseMs } = context.timing;
    const isLong = quarantine.pendingLeaseMs > leaseMs || quarantine.awaitsForeignLease;
    if (isLong) context.setTimer('quarantine', quarantine.untilMs, pad);
    else context.clearTimer('quarantine', pad);
    const { record } = this.store;
    if (isLong || record.leaseMs > leaseMs || record.foreign) this.commit();
  }

  /** Admits from `epoch` on. The floor never decreases. */
  setFloor(epoch: number): void {
    this.store.setFloor(Math.max(epoch, this.store.record.floorEpoch));
    this.context.clearTimer('epoch', this.pad);
  }

  /**
   * Records a token that this controller issues (last-resort.ts). Raising the floor ensures that
   * one disk issues at most one token per epoch (S2).
   */
  reserve(fence: Fence): void {
    this.context.assert(isNewer(fence, this.highest), 'a new token is above every admitted fence');
    this.setFloor(fence.epoch);
    this.highest = fence;
    this.commit(fence);
  }

  /**
   * Answers an ENTER: grants or renews a lease, or refuses with a fence to exceed or a time to
   * wait.
   */
  handleEnter(from: MemberIndex, boot: number, enter: Enter): void {
    const { saves } = this.context;
    if (enter.released) this.releaseBeforeGrant(from, enter.released);
    const refusal = this.refusalOf(from, boot, enter);
    const isSavedRenewal = !refusal && this.lease !== null && saves.mayOvertake(this.grantSave);
    if (saves.haveFailed && !isSavedRenewal) this.refuseWithoutDisk(from, enter);
    else if (refusal) this.refuse(from, enter, refusal);
    else this.admit(from, boot, enter);
  }

  private answerTo(robot: MemberIndex, enter: Enter): Answer {
    return { pad: this.pad, robot, fence: enter.fence, ...attemptOf(enter) };
  }

  private refuseWithoutDisk(robot: MemberIndex, enter: Enter): void {
    // One member's disk is no fault of a pad that others still guard.
    if (robotsAccept(this.entry)) return;
    const answer = { ...this.answerTo(robot, enter), ...this.faultRefusal };
    this.answers.send({ kind: 'refuse', ...answer, highest: NO_FENCE }, false);
  }

  /** A fault needs an operator, so the robot can retry slowly. */
  private get faultRefusal(): Refusal {
    const { beatMs, idleFactor } = this.context.timing;
    return { reason: 'fault', waitMs: beatMs * idleFactor };
  }

  private refuse(robot: MemberIndex, enter: Enter, refusal: Refusal): void {
    const { context, pad } = this;
    const { fence } = enter;
    const { reason } = refusal;
    if (reason === 'released')
      this.lease = { ...this.lease!, refusedAtMs: context.now, isRemoved: false };
    if (reason === 'stale') this.keepTokensApart(fence);
    context.event({ event: 'refuse', pad, fence, robot, reason });
    // A refusal also waits for the disk, because it reports the fence that the robot must exceed.
    const answer = { ...this.answerTo(robot, enter), ...refusal };
    this.answers.send({ kind: 'refuse', ...answer, highest: this.highestKnown });
  }

  private admit(robot: MemberIndex, boot: number, enter: Enter): void {
    const { context, block } = this;
    const { timing } = context;
    const { fence, isDocked = false } = enter;
    const leaseMs = isDocked ? dockedLeaseOf(timing) : timing.leaseMs;
    const mark = this.isCompanion && !this.mandate.isHeld && { needsController: true as const };
    const before = this.lease;
    const lease = this.grant({ fence, robot, boot, docked: isDocked, ...mark }, leaseMs);
    this.outputLease();
    this.view.noteLease(robot, fence, leaseMs);
    // This pad stays closed while the robot is on it, even after the lease.
    const grantedMs = isDocked ? reservedLeaseOf(timing) : leaseMs;
    this.sendAdmit(
      this.answerTo(robot, enter),
      { leaseMs: grantedMs, ...mark },
      before !== null && !isDocked,
    );
    if (lease.docked && !before?.docked) block.noteDocked(lease);
  }

  /** Begins or extends the lease, and saves it. */
  private grant(
    asked: Pick<Lease, 'fence' | 'robot' | 'boot' | 'docked' | 'needsController'>,
    leaseMs: number,
  ): Lease {
    const { context, pad, lease: before } = this;
    const { fence, robot } = asked;
    const isSameEntry = before?.robot === robot && isSame(before.fence, fence);
    context.assert(!before || isSameEntry, 'a pad has one lease at a time');
    // Never shorten a lease: an earlier attempt may arrive after a docked one.
    const docked = asked.docked || (before?.docked ?? false);
    const untilMs = Math.max(context.now + leaseMs, before?.untilMs ?? 0);
    const lengthMs = Math.max(leaseMs, before?.lengthMs ?? 0);
    const lease = { ...asked, untilMs, lengthMs, docked, revoked: false };
    this.lease = lease;
    this.highest = newest(this.highest, fence);
    context.setTimer('lease', untilMs, pad);
    this.commit(fence, this.block.dockingOf(lease, false));
    if (!before || before.unconfirmed) {
      this.grantSave = context.saves.newestSave;
      this.record.askAgain(robot);
      this.lengthSave = context.saves.newestSave;
      context.event({ event: before ? 'readmit' : 'admit', pad, fence, robot });
    } else if (docked !== before.docked || lengthMs > before.lengthMs)
      this.lengthSave = context.saves.newestSave;
    return lease;
  }

  /** A renewal does not wait for a slow or failed disk. It grants only what is already saved (S1). */
  private sendAdmit(
    answer: Answer,
    grant: Pick<Admit, 'leaseMs' | 'needsController'>,
    isRetry: boolean,
  ): void {
    const { saves, timing } = this.context;
    const admit = { kind: 'admit', ...answer, ...grant } as const;
    if (saves.mayOvertake(this.lengthSave)) this.answers.send(admit, false);
    else if (saves.mayOvertake(this.grantSave))
      this.answers.send({ ...admit, leaseMs: timing.leaseMs }, false);
    else if (isRetry && saves.areBehind) {
      // Without any answer, the robot would pass its turn on before a very slow save has ended.
      const refusal = { reason: 'quarantine', waitMs: timing.beatMs, highest: NO_FENCE } as const;
      this.answers.send({ kind: 'refuse', ...answer, ...refusal }, false);
    } else this.answers.send(admit);
  }

  /** The first reason that applies counts. */
  private refusalOf(from: MemberIndex, boot: number, enter: Enter): Refusal | null {
    if (this.isRenewal(from, boot, enter))
      return this.refusalAsAcceptor(from, enter) ?? this.refusalOfRenewal(enter);
    return (
      this.refusalInQuarantine() ??
      this.refusalAsAcceptor(from, enter) ??
      this.refusalAsHub(from, boot, enter) ??
      // A withdrawn entry asks whether the pad is free, and takes `stale` for a yes.
      (isSame(enter.fence, this.highest) ? this.refusalOfPad(from) : null) ??
      this.refusalOfFence(enter) ??
      this.refusalOfPad(from)
    );
  }

  private isRenewal(from: MemberIndex, boot: number, { fence, isDocked }: Enter): boolean {
    const { lease } = this;
    if (lease?.robot !== from || !isSame(lease.fence, fence)) return false;
    // A later incarnation knows the fence only if its predecessor has left the entry to it.
    const isHeir = lease.boot < boot && !!isDocked;
    return lease.boot === boot || isHeir;
  }

  private refusalInQuarantine(): Refusal | null {
    const { isOver, untilMs } = this.quarantine;
    return isOver ? null : { reason: 'quarantine', waitMs: untilMs - this.context.now };
  }

  /** This acceptor's answer would not count toward the robot's quorum. */
  private refusalAsAcceptor(from: MemberIndex, enter: Enter): Refusal | null {
    const { beatMs, slotMs } = this.context.timing;
    if (!this.mayAdmit) return { reason: 'lost-disk', waitMs: beatMs };
    return this.sharesRoster(from, enter) ? null : { reason: 'roster', waitMs: slotMs };
  }

  /** The robots may have admitted another robot without the hub. */
  private refusalAsHub(from: MemberIndex, boot: number, enter: Enter): Refusal | null {
    if (this.mayBeRemoved(from)) return { reason: 'roster', waitMs: this.context.timing.beatMs };
    // Example: the sender's file still says `guard: controller`, so it asks only the hub.
    const isAlone = isJoint(this.entry) && !this.isRobot && enter.roster === undefined;
    const waitMs = isAlone ? this.mandate.awaitRobotsLeases(from, boot) : 0;
    return waitMs > 0 ? { reason: 'quarantine', waitMs } : null;
  }

  private refusalOfRenewal({ fence, isDocked }: Enter): Refusal | null {
    if (this.isRevoked(fence)) return RELEASED;
    // A newer token decides who is next. It does not evict a docked robot.
    if (isDocked) return null;
    return this.isOfOldEpoch(fence) || isNewer(this.highest, fence) ? STALE : null;
  }

  /** A new entry needs a fence above every earlier one. */
  private refusalOfFence({ fence }: Enter): Refusal | null {
    if (this.isRevoked(fence)) return RELEASED;
    return this.isOfOldEpoch(fence) || !isNewer(fence, this.highest) ? STALE : null;
  }

  private isRevoked(fence: Fence): boolean {
    return !!this.lease?.revoked && isSame(this.lease.fence, fence);
  }

  private isOfOldEpoch({ epoch }: Fence): boolean {
    return epoch < this.newestEpoch || epoch < this.store.record.floorEpoch;
  }

  /** It is the robot's turn, but the pad is not free. */
  private refusalOfPad(from: MemberIndex): Refusal | null {
    const { context, lease } = this;
    const closed = this.services.refusalOf(this.pad, from);
    if (closed) return closed;
    if (lease) return { reason: 'occupied', waitMs: Math.max(0, lease.untilMs - context.now) };
    if (this.faulty) return this.faultRefusal;
    return this.block.keepsOut(from) ? { reason: 'contact', waitMs: context.timing.beatMs } : null;
  }

  /**
   * The hub's swarm file no longer lists the robot, and its history lacks the removal. With a new
   * disk, both may have missed it, while the other robots admit without them (S1).
   */
  private mayBeRemoved(robot: MemberIndex): boolean {
    const { config, history } = this.context;
    if (this.isRobot || !isJoint(this.entry) || !robotAt(config.roster, robot)?.unlisted)
      return false;
    return !history.some(({ change }) => change.do === 'remove' && change.place === robot);
  }

  /** Whether the robot counts its quorum as this acceptor does. */
  private sharesRoster(from: MemberIndex, enter: Enter): boolean {
    const { context, entry } = this;
    if (!robotsAccept(entry)) return true;
    // Its swarm file still says `controller`. That is safe if the other robots cannot admit without it.
    if (isJoint(entry) && enter.roster === undefined) return isRobotMember(context.roster, from);
    return (enter.roster ?? 0) === rosterMark(entry, context.version);
  }

  /**
   * A robot that is refused as stale continues above the highest fence. If that fence belongs to a
   * controller's token, the robot may hold another token of the same epoch, and the two would then
   * share fences. Advancing the epoch voids both (S2).
   */
  private keepTokensApart(fence: Fence): void {
    const { highest } = this;
    const mayBeOther = fence.epoch === highest.epoch && !isSame(fence, highest);
    if (mayBeOther && isControllerFence(highest)) this.raiseEpoch(fence.epoch + 1);
  }

  /** Records another acceptor's answer, which may make our own unnecessary. */
  overhear(from: MemberIndex, answer: Admit | Refuse): void {
    if (answer.kind === 'admit') this.answers.overhear(from, answer);
    else if (answer.attempt === 0) this.answers.overhearAnnouncement(from);
    if (answer.kind === 'admit' && answer.isDocked) this.overhearRenewal(answer);
  }

  private overhearRenewal({ robot, fence, leaseMs }: Admit): void {
    const { context, pad, lease, overheardLease: before } = this;
    if (lease && isSame(lease.fence, fence)) return;
    const overdueAtMs = context.now + OVERDUE_AFTER * context.renewAfterMs(leaseMs, pad);
    this.overheardLease = { robot, fence, overdueAtMs };
    const isNews = !before || !isSame(before.fence, fence);
    if (isNews && this.enforcesHold && this.services.of(pad) === 'held') this.revoke();
  }

  /**
   * The fence that a refused robot must exceed. A newer epoch in it voids the robot's token (S4).
   */
  get highestKnown(): Fence {
    const epoch = Math.max(this.newestEpoch, this.store.record.floorEpoch);
    return newest(this.highest, { epoch, counter: 0 });
  }

  /** The current lease, if it is longer than the ordinary quarantine covers. */
  private get longLease(): Lease | null {
    const { lease, context } = this;
    return lease && lease.lengthMs > context.timing.leaseMs ? lease : null;
  }

  /** Saves the leases that may be live, and raises the stored ceiling to cover `fence`. */
  private commit(fence: Fence = NO_FENCE, docking: Docking | null = null): void {
    const { lease, longLease, quarantine, context } = this;
    this.store.commit({
      fence,
      leaseMs: Math.max(context.timing.leaseMs, lease?.lengthMs ?? 0, quarantine.pendingLeaseMs),
      foreign: quarantine.awaitsForeignLease,
      docked: lease?.revoked ? null : longLease,
      docking,
    });
  }

  /** Records a token epoch that was received or minted locally. */
  raiseEpoch(epoch: number): void {
    this.newestEpoch = Math.max(this.newestEpoch, epoch);
  }

  /**
   * Handles the end of an entry, reported by EXIT or by the `released` fence of a TOKEN or ENTER.
   *
   * Ends the lease of that fence. Also ends a lease of an older fence in the same epoch if `from`
   * holds it, because an incarnation has one entry at a time. Late ENTERs for the fence are then
   * stale.
   */
  release(from: MemberIndex, fence: Fence): void {
    const { lease } = this;
    // After a repair, old disks could elect a second leader, whose token repeats fences.
    const mayRelease = ({ robot }: Occupant): boolean =>
      robot === from || !isRepaired(this.context.history);
    const own = lease?.robot === from && lease.fence.epoch === fence.epoch;
    const isSuperseded = own && isNewer(fence, lease.fence) && !this.hasRestarted(lease);
    if (!lease || mayRelease(lease)) {
      if (lease && (isSame(lease.fence, fence) || isSuperseded)) this.endLease('released');
      this.highest = newest(this.highest, fence);
    }
    if (this.overheardLease && isSame(this.overheardLease.fence, fence)) this.overheardLease = null;
    this.record.clear((each) => isSame(each.fence, fence) && mayRelease(each));
  }

  /** A hand-over: the successor's grant will save the departure too. */
  releaseBeforeGrant(from: MemberIndex, fence: Fence): void {
    this.context.deferSaves(() => this.release(from, fence));
  }

  /** The lease is of an earlier incarnation, which may have left the body on the pad. */
  private hasRestarted({ robot, boot }: Lease): boolean {
    return boot < this.bootOf(robot);
  }

  private bootOf(robot: MemberIndex): number {
    const { self, durable, boots } = this.context;
    return robot === self ? durable.boot : (boots[robot] ?? 0);
  }

  /** Ends the lease of a robot that has restarted and reports that it is off the pad. */
  releaseOldIncarnation(robot: MemberIndex, boot: number): void {
    if (this.lease?.robot === robot && this.lease.boot < boot) this.endLease('restarted');
    if (this.overheardLease?.robot === robot) this.overheardLease = null;
  }

  /** This robot no longer guards the pad, which says nothing about the robot on it. */
  resign(): void {
    const hasLeft = false;
    this.endLease('released', hasLeft);
  }

  endLease(reason: ReleaseReason, hasLeft = reason !== 'lease-over'): void {
    const { context, pad, lease, longLease } = this;
    if (!lease) return;
    this.lease = null;
    // Only a lease that an earlier release has saved has no record of its docking yet.
    const docking =
      hasLeft || this.store.dockings.every(isStray) ? this.block.dockingOf(lease, hasLeft) : null;
    if (longLease || docking) this.commit(NO_FENCE, docking);
    if (reason === 'lease-over' && this.isGone(lease))
      this.record.clear(({ robot }) => robot === lease.robot);
    if (this.leftBehind) this.record.hurry();
    context.cancelAnswer('admit', pad);
    this.highest = newest(this.highest, lease.fence);
    context.clearTimer('lease', pad);
    context.event({ event: 'release', pad, fence: lease.fence, robot: lease.robot, reason });
    this.outputLease();
    this.services.dropGuest(pad, lease.robot);
  }

  /**
   * Announces that a docked robot has missed its renewals. Otherwise waiting robots would hear
   * nothing until the lease ends.
   */
  announceOverdue(): void {
    if (this.lease && this.isGone(this.lease)) this.clearRemoved(this.lease);
    const { context, pad, longLease, view } = this;
    // After a process freeze this timer fires before the lease timer, even if both are due.
    if (!longLease || context.now >= longLease.untilMs) return;
    const everyMs = context.renewAfterMs(longLease.lengthMs, pad);
    if (context.now - view.insideAtMs > everyMs)
      this.answers.announce(longLease.robot, longLease.untilMs - context.now);
    context.setTimer('overdue', context.now + everyMs, pad);
  }

  private outputLease(): void {
    const { lease, longLease, pad, context } = this;
    if (longLease) {
      const overdueMs = OVERDUE_AFTER * context.renewAfterMs(longLease.lengthMs, pad);
      context.setTimer('overdue', context.now + overdueMs, pad);
    }
    const shown = lease && {
      robot: lease.robot,
      untilMs: lease.untilMs,
      revoked: lease.revoked,
      ...(lease.unconfirmed && { unconfirmed: lease.unconfirmed }),
    };
    context.output({ do: 'lease', pad, lease: shown });
  }

  /**
   * The entry that occupies the pad. A sole acceptor uses its own lease. One of several may have
   * missed the ENTER, so it also uses what it has overheard.
   */
  get occupant(): Occupant | null {
    const { lease, view, overheardLease, context } = this;
    // A docked robot outlasts its token, so the newest entry may be one that waits for it.
    if (!lease?.docked && overheardLease && context.now <= overheardLease.overdueAtMs)
      return overheardLease;
    const { inside, holder } = view;
    if (!robotsAccept(this.entry) || lease?.docked || inside === null || holder === null)
      return lease;
    if (lease && compareFences(lease.fence, inside) >= 0) return lease;
    return { robot: holder, fence: inside };
  }

  /** How this pad knows of a robot that a person says they have moved. */
  sightingOf(robot: MemberIndex): 'felt' | 'reporting' | 'silent' | 'absent' {
    const { lease, block, presence, record, occupant, context } = this;
    if (block.feels(robot)) return 'felt';
    const isRenewing = occupant?.robot === robot && !(lease && this.isOverdue(lease));
    if (isRenewing || presence.mayBeOn(this.pad, robot)) return 'reporting';
    const isKnown = [occupant, ...record.occupants].some((each) => each?.robot === robot);
    if (!isKnown) return 'absent';
    return robot === context.self ? 'reporting' : 'silent';
  }

  /** What identifies the robot's last stay at this pad. */
  stayOf(robot: MemberIndex): Pick<Removal, 'boot' | 'fence' | 'sequence'> {
    const { occupant, record } = this;
    const entries = record.entriesOf(robot);
    const own = occupant?.robot === robot ? occupant.fence : NO_FENCE;
    const leased = entries.filter((each) => !isStray(each));
    return {
      // Another member may have reported an incarnation that this one has never heard.
      boot: Math.max(this.bootOf(robot), ...entries.map(({ boot }) => boot)),
      fence: leased.reduce((last, { fence }) => newest(last, fence), own),
      sequence: entries.find(isStray)?.fence.counter ?? null,
    };
  }

  /** Clears the entries of that stay from the record. A live lease keeps its own. */
  clearStay({ robot, boot, fence, sequence }: Removal): void {
    const { lease } = this;
    // A wake may have renewed its entry since the statement.
    const isOfStay = (each: Docking): boolean => {
      if (each.isWoken) return sequence !== null;
      return isStray(each) ? each.fence.counter === sequence : !isNewer(each.fence, fence);
    };
    const isLeased = (each: Docking): boolean => !!lease && isSame(lease.fence, each.fence);
    this.record.clear(
      (each) => each.robot === robot && each.boot <= boot && isOfStay(each) && !isLeased(each),
    );
  }

  /** The robot has answered, so only a lease of an earlier incarnation can be left of that stay. */
  endAnsweredStay(removal: Removal): void {
    const { lease } = this;
    const isOfStay = lease?.robot === removal.robot && !isNewer(lease.fence, removal.fence);
    if (isOfStay && this.hasRestarted(lease)) this.endLease('restarted');
    this.clearStay(removal);
  }

  /** Revokes the entry of that stay. With `isRemoved`, it ends as soon as its robot is overdue. */
  revokeStay({ robot, fence }: Removal, isRemoved: boolean): void {
    const { occupant } = this;
    if (occupant?.robot !== robot || isNewer(occupant.fence, fence)) return;
    this.revoke();
    if (isRemoved) this.markRemoved(robot);
  }

  private markRemoved(robot: MemberIndex): void {
    if (this.lease?.robot !== robot) return;
    this.lease = { ...this.lease, isRemoved: true };
    if (this.isOverdue(this.lease)) this.clearRemoved(this.lease);
  }

  /** Applies a statement that does not identify the stay here, unless the robot contradicts it. */
  clearIfSilent(removal: Removal, madeAtMs: number): void {
    const { lease, presence, block, pad, context } = this;
    const { robot, boot } = removal;
    const isLater =
      lease?.robot === robot && (lease.boot > boot || lease.untilMs - lease.lengthMs > madeAtMs);
    const isHeard = robot === context.self || isLater || presence.isOn(pad, robot);
    if (isHeard || block.feels(robot)) return;
    this.clearStay({ ...removal, ...this.stayOf(robot), boot });
    this.markRemoved(robot);
  }

  /** Nothing has contradicted an operator's statement that the robot was removed. */
  private isGone(lease: Lease): boolean {
    return !!lease.isRemoved && this.isOverdue(lease) && !this.hasRestarted(lease);
  }

  private clearRemoved(lease: Lease): void {
    this.record.clear(({ robot }) => robot === lease.robot);
    // The robot would have stayed beyond its lease anyway, so waiting for its end protects nothing.
    this.endRemovedLease(lease);
  }

  /** An ordinary lease runs out within seconds, and its robot may just have stopped renewing it. */
  private endRemovedLease({ docked, fence }: Lease): void {
    if (!docked) return;
    this.endLease('released');
    this.view.noteOutside(fence);
  }

  private isOverdue({ robot, lengthMs, untilMs, refusedAtMs }: Lease): boolean {
    const { context, pad } = this;
    const silentMs = context.now - (refusedAtMs ?? untilMs - lengthMs);
    return (
      silentMs > OVERDUE_AFTER * context.renewAfterMs(lengthMs, pad) &&
      !this.presence.isOn(pad, robot)
    );
  }

  /**
   * Revokes the current entry on an operator's command. The lease runs to its end (S1) but is not
   * renewed, and a newer epoch voids the token everywhere (S4).
   */
  revoke(): void {
    const { occupant, lease } = this;
    if (!occupant) return;
    // A staggered ADMIT may still be waiting. It must not be sent after the REFUSE (S4).
    this.context.cancelAnswer('admit', this.pad);
    if (lease?.robot === occupant.robot) this.refuseRenewal(lease);
    this.raiseEpoch(this.revocation.begin(occupant));
    this.announceRevoked();
  }

  /** Another acceptor has revoked this entry. A newer epoch alone would not end a docked lease. */
  overhearRevoked({ fence }: Refuse): void {
    const { lease } = this;
    if (lease?.docked && isSame(lease.fence, fence)) this.refuseRenewal(lease);
  }

  private refuseRenewal(lease: Lease): void {
    this.lease = { ...lease, revoked: true };
    if (this.longLease) this.commit();
    this.outputLease();
  }

  announceRevoked(): void {
    this.revocation.announce(this.highestKnown);
  }
}
