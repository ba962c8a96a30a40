/**
 * Decides which robots enter and leave an acceptor's occupancy record, and whom that keeps out. With
 * `waitUntilClear`, the pad and its lane form a block, as on a railway, which is occupied from the
 * grant (docs/protocol.md, "The occupancy record").
 */

import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import { isSame } from './fence.ts';
import type { BlockedPads } from './message.ts';
import type { OccupancyRecord } from './occupancy-record.ts';
import { isPassive } from './pad-guards.ts';
import { PadSensor } from './pad-sensor.ts';
import type { Presence } from './presence.ts';
import { releaseOf } from './releases.ts';
import { type MemberIndex, type PadIndex, robotMembers } from './roster.ts';

/** The entry that has the acceptor's lease. */
interface Leased extends Pick<Docking, 'robot' | 'boot' | 'fence'> {
  readonly docked: boolean;
  readonly needsController?: true;
}

export interface PresentReport {
  readonly robot: MemberIndex;
  readonly boot: number;
  /** Null for this member's own. */
  readonly sequence: number | null;
  readonly blocked: BlockedPads;
}

export class Block {
  readonly sensor: PadSensor;
  private readonly context: Context;
  private readonly presence: Presence;
  private readonly pad: PadIndex;
  private readonly record: OccupancyRecord;

  constructor(context: Context, presence: Presence, pad: PadIndex, record: OccupancyRecord) {
    this.context = context;
    this.presence = presence;
    this.pad = pad;
    this.record = record;
    this.sensor = new PadSensor(context, pad);
  }

  get waitsUntilClear(): boolean {
    return this.context.roster.pads[this.pad]!.waitUntilClear ?? false;
  }

  /** An older guard keeps only the newest entry, so a minority's grant would replace its occupant. */
  private get recordsGrants(): boolean {
    const { context, pad } = this;
    const isOlder = (robot: MemberIndex): boolean => releaseOf(context, robot) === 'older';
    const hasOlderGuard =
      isPassive(context.roster.pads[pad]!) && robotMembers(context.roster).some(isOlder);
    return this.waitsUntilClear && !hasOlderGuard;
  }

  /** Without `waitUntilClear`, a recorded occupant counts only for a while after it was last heard. */
  keepsOut(asking: MemberIndex): boolean {
    const { presence, pad, sensor } = this;
    const others = this.record.occupants.filter(({ robot }) => robot !== asking);
    if (presence.isOccupied(pad, asking)) return true;
    if (this.waitsUntilClear && others.length > 0) return true;
    if (presence.isOnContacts(pad, asking)) return false;
    return !!sensor.contact || others.some(({ robot }) => presence.mayBeOn(pad, robot));
  }

  /**
   * What to record for a lease; null if this acceptor records the robot only once it docks. A grant
   * that needs the controller is in its record, or else was refused and moves no robot.
   */
  dockingOf(
    { robot, boot, fence, docked, needsController }: Leased,
    hasLeft: boolean,
  ): Docking | null {
    const isRecorded = this.record.occupants.some((each) => isSame(each.fence, fence));
    if (!docked && !isRecorded && (needsController || !this.recordsGrants)) return null;
    return { robot, boot, fence, hasLeft, ...(!hasLeft && this.feel(docked)) };
  }

  /** A docked entry covers its robot's earlier ones. Without `waitUntilClear`, it replaces them all. */
  noteDocked({ robot, fence }: Leased): void {
    const isCovered = (each: Docking): boolean =>
      each.robot === robot && !(isStray(each) && this.isClaimedBy(robot));
    this.record.clear(
      (each) => !isSame(each.fence, fence) && (!this.waitsUntilClear || isCovered(each)),
    );
  }

  notePresent({ robot, boot, sequence, blocked }: PresentReport, lease: Leased | null): void {
    const { record, sensor } = this;
    const { pads, isGuess, isInFront = false } = blocked;
    if (isGuess) return;
    if (!pads.includes(this.pad)) {
      // A robot also withdraws its PRESENT when it gets a lease, which must be recorded first.
      if (lease?.robot !== robot || lease.docked || this.recordsGrants)
        record.notePresent({ robot, boot, hasLeft: true }, sequence);
      return;
    }
    const isInLane = this.waitsUntilClear && isInFront;
    const felt = this.feel(!isInLane);
    // A robot that names only this pad may have left the contacts before this member heard of it.
    const isCertain = this.waitsUntilClear && pads.length === 1;
    if (!sensor.isOpen || isInLane || isCertain)
      record.notePresent({ robot, boot, hasLeft: false, ...felt }, sequence);
    if (sensor.isFitted) record.noteFelt(robot, !felt.isUnfelt);
  }

  /** Merges another member's DOCKING, which does not say how far the robot got. */
  merge({ robot, boot, fence, hasLeft }: Docking): void {
    const mayBeOnContacts = true;
    this.record.merge({ robot, boot, fence, hasLeft, ...(!hasLeft && this.feel(mayBeOnContacts)) });
  }

  /** Only a block has a lane, in which the sensor cannot feel a robot. */
  private feel(mayBeOnContacts: boolean): Pick<Docking, 'isUnfelt'> {
    const isFelt = mayBeOnContacts && this.sensor.isClosed;
    return this.waitsUntilClear && !isFelt ? { isUnfelt: true } : {};
  }

  noteSensor(contact: boolean | null, isFitted: boolean, lease: Leased | null): void {
    const { sensor } = this;
    const { isClosed: wasClosed } = sensor;
    sensor.update(contact, isFitted);
    // The sensor may lag behind the robot's report.
    if (lease?.docked && sensor.isClosed && !wasClosed)
      this.record.noteFelt(lease.robot, sensor.isClosed);
    this.clearBySensor(lease);
  }

  /** Returns the robots to ask, because the sensor cannot tell whether they drove off or were removed. */
  onSensorTimer(lease: Leased | null): readonly MemberIndex[] {
    const { sensor, record } = this;
    this.clearBySensor(lease);
    const lost = record.occupants.filter((each) => sensor.hasLost(each)).map(({ robot }) => robot);
    return lost.length > 0 && sensor.awaitAnswer() ? lost : [];
  }

  /** A robot that claims the pad from off its contacts is in the lane, and reports its own departure. */
  noteClaim(robot: MemberIndex): void {
    const isFelt = false;
    if (this.waitsUntilClear && this.sensor.isOpen) this.record.noteFelt(robot, isFelt);
  }

  clearBySensor(lease: Leased | null): void {
    const { sensor } = this;
    if (sensor.isOpen)
      this.record.clear((each) => each.robot !== lease?.robot && sensor.showsDeparture(each));
  }

  /** An operator states that the pad is clear, which cannot be true of a robot that still reports. */
  clearByOperator(renewing: MemberIndex | undefined): void {
    this.record.clear(({ robot }) => robot !== renewing && !this.isClaimedBy(robot));
  }

  /** The closed sensor has felt this robot, and no other robot explains the contact. */
  feels(robot: MemberIndex): boolean {
    const felt = this.record.occupants.filter(({ isUnfelt }) => !isUnfelt);
    return this.sensor.isClosed && felt.length > 0 && felt.every((each) => each.robot === robot);
  }

  /** The robot is announcing that it still occupies the block. */
  isClaimedBy(robot: MemberIndex): boolean {
    return this.waitsUntilClear && this.presence.isOn(this.pad, robot);
  }

  /** Only a person can account for this occupant: it is silent, and was given time to answer. */
  needsOperator(occupant: Docking): boolean {
    const { record, sensor, presence, pad } = this;
    return (
      record.isUnanswered(occupant) &&
      !sensor.hasLost(occupant) &&
      !presence.isOn(pad, occupant.robot)
    );
  }
}
