/**
 * A person has put a robot with an empty battery on the pad, without naming it. The acceptor records
 * every robot that it could be (docs/protocol.md, "Waking a robot").
 */
import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import type { BlockedPads } from './message.ts';
import { dockingIntervalMs, isSameEntry, type OccupancyRecord } from './occupancy-record.ts';
import { type MemberIndex, memberCount, type PadIndex, robotAt } from './roster.ts';

export class Wake {
  /** The robots that it could be, each with its entry. That is null if it had its own already. */
  private readonly suspects = new Map<MemberIndex, Docking | null>();
  private answersDueMs = 0;
  private readonly context: Context;
  private readonly pad: PadIndex;
  private readonly record: OccupancyRecord;

  constructor(context: Context, pad: PadIndex, record: OccupancyRecord) {
    this.context = context;
    this.pad = pad;
    this.record = record;
  }

  /** The caller asks all robots with HELLO. */
  begin(): void {
    const { context, pad } = this;
    const { roster, now } = context;
    this.answersDueMs = now + dockingIntervalMs(context, pad);
    for (let robot = 0; robot < memberCount(roster); robot += 1) {
      const entry = robotAt(roster, robot);
      // Only a robot that has been removed and has lost its line is gone for good.
      if (entry && !(entry.out && entry.unlisted)) this.suspect(robot);
    }
  }

  private suspect(robot: MemberIndex): void {
    const { context, record, suspects } = this;
    const known = this.entryOf(robot);
    if (!known) {
      const boots = record.entriesOf(robot).map(({ boot }) => boot);
      const boot = Math.max(context.boots[robot] ?? 0, ...boots);
      record.notePresent({ robot, boot, hasLeft: false }, null);
    }
    suspects.set(robot, known && !this.hasRecorded(known) ? null : this.entryOf(robot)!);
  }

  private entryOf(robot: MemberIndex): Docking | undefined {
    return this.record.occupants.find((each) => each.robot === robot && isStray(each));
  }

  /** Only the wake has put this entry into the record. */
  hasRecorded(docking: Docking): boolean {
    const own = this.suspects.get(docking.robot);
    return !!own && isSameEntry(own, docking);
  }

  /** DOCKING would make a running robot undock if it is unsure of its place, so HELLO goes first. */
  awaitsAnswer(docking: Docking): boolean {
    return this.context.now < this.answersDueMs && this.hasRecorded(docking);
  }

  /** A robot that answers in the boot of its entry was running, so it is not the one being woken. */
  noteAnswer(robot: MemberIndex): void {
    if (this.suspects.get(robot)?.boot === this.context.boots[robot]) this.dismiss(robot);
  }

  /** From now on, the robot speaks for itself. If it senses this pad's contacts, no other is on them. */
  notePresent(robot: MemberIndex, blocked: BlockedPads): void {
    const { pads, isGuess, isInFront, isRemembered } = blocked;
    const { suspects } = this;
    if (isGuess || !suspects.has(robot)) return;
    if (!pads.includes(this.pad)) suspects.delete(robot);
    // Its program may sense the contacts, or name the pad, a moment later.
    else if (pads.length > 1 || isInFront || isRemembered) suspects.set(robot, null);
    else {
      suspects.delete(robot);
      for (const other of suspects.keys()) this.dismiss(other);
    }
  }

  /** Merges another acceptor's report, which may be a departure from before the wake. */
  merge(report: Docking): void {
    const entry = this.entryOf(report.robot);
    const isSuspect = !!entry && this.hasRecorded(entry);
    this.record.merge(report);
    if (isSuspect && !this.entryOf(report.robot)) this.suspect(report.robot);
  }

  private dismiss(robot: MemberIndex): void {
    this.record.clear((each) => each.robot === robot && this.hasRecorded(each));
    this.suspects.delete(robot);
  }
}
