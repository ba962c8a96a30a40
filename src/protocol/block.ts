/**
 * Decides which robots enter an acceptor's occupancy record, and whom that keeps out. A pad with its
 * lane, or a corridor, is a block as on a railway: it is occupied from the grant.
 *
 * Only a robot's own report, or a person's statement that names it, clears that robot. Time, a
 * sensor, a restart and other commands never do (docs/protocol.md, "The occupancy record").
 */

import { type Docking, isStray } from './durable.ts';
import { isSame } from './fence.ts';
import type { BlockedPads } from './message.ts';
import type { OccupancyRecord } from './occupancy-record.ts';
import type { Presence } from './presence.ts';
import type { MemberIndex, PadIndex } from './roster.ts';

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
  /** Something is on the contacts; null if the pad cannot tell. */
  contact: boolean | null = null;
  /** `contact` comes from a sensor that also detects a switched-off robot. */
  private hasSensor = false;
  private readonly presence: Presence;
  private readonly pad: PadIndex;
  private readonly record: OccupancyRecord;

  constructor(presence: Presence, pad: PadIndex, record: OccupancyRecord) {
    this.presence = presence;
    this.pad = pad;
    this.record = record;
  }

  keepsOut(asking: MemberIndex): boolean {
    const { presence, pad, record } = this;
    if (presence.isOccupied(pad, asking)) return true;
    if (record.occupants.some(({ robot }) => robot !== asking)) return true;
    return !!this.contact && !presence.isOnContacts(pad, asking);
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
    if (!docked && !isRecorded && needsController) return null;
    return { robot, boot, fence, hasLeft };
  }

  /** A docked entry covers its robot's earlier ones. */
  noteDocked({ robot, fence }: Leased): void {
    const isClaimed = this.presence.isOn(this.pad, robot);
    this.record.clear(
      (each) => each.robot === robot && !isSame(each.fence, fence) && !(isStray(each) && isClaimed),
    );
  }

  notePresent({ robot, boot, sequence, blocked }: PresentReport): void {
    const { record } = this;
    const { pads, isGuess, isInFront } = blocked;
    if (isGuess) return;
    if (!pads.includes(this.pad)) {
      record.notePresent({ robot, boot, hasLeft: true }, sequence);
      return;
    }
    // A robot on the contacts of one of several pads is not on a pad whose sensor is open.
    const isElsewhere = this.hasSensor && !this.contact && !isInFront && pads.length > 1;
    if (!isElsewhere) record.notePresent({ robot, boot, hasLeft: false }, sequence);
  }

  noteSensor(contact: boolean | null, hasSensor: boolean): void {
    this.contact = contact;
    this.hasSensor = hasSensor;
  }

  /** The sensor is closed, and no other robot explains that. */
  feels(robot: MemberIndex): boolean {
    const { occupants } = this.record;
    const isOnly = occupants.length > 0 && occupants.every((each) => each.robot === robot);
    return this.hasSensor && !!this.contact && isOnly;
  }

  /** Only a person can account for this occupant: it is silent, and was given time to answer. */
  needsOperator(occupant: Docking): boolean {
    return this.record.isUnanswered(occupant) && !this.presence.isOn(this.pad, occupant.robot);
  }
}
