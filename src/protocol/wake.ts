/**
 * A person has put a robot with an empty battery on the pad, without naming it. The acceptor records
 * every robot that it could be (docs/protocol.md, "Waking a robot").
 */
import type { Context } from './context.ts';
import { type Docking, isStray, notesOf } from './durable.ts';
import type { BlockedPads } from './message.ts';
import { dockingIntervalMs, isSameEntry, type OccupancyRecord } from './occupancy-record.ts';
import { type MemberIndex, memberCount, type PadIndex, robotAt } from './roster.ts';

export class Wake {
  /** The robots that it could be, each with its entry. That is null if it had its own already. */
  private readonly suspects = new Map<MemberIndex, Docking | null>();
  /** The suspect that announces that it is on this pad's contacts. */
  private candidate: MemberIndex | null = null;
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
    this.candidate = null;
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

  /** From now on, the robot speaks for itself. */
  notePresent(robot: MemberIndex, { pads, isGuess, isInFront }: BlockedPads): void {
    if (isGuess) return;
    const mayRemember = this.wasHere(robot);
    const isFirst = this.suspects.delete(robot);
    const isHere = pads.length === 1 && pads[0] === this.pad && !isInFront;
    if (isFirst && isHere) this.candidate = robot;
    else if (!isHere && this.candidate === robot) this.candidate = null;
    if (isFirst && !mayRemember) this.noteEnter(robot);
  }

  /** The robot was switched off at this pad, so its report may be a memory from before it was moved. */
  private wasHere(robot: MemberIndex): boolean {
    const { removals = [] } = notesOf(this.context.durable);
    return (
      this.suspects.get(robot) === null ||
      removals.some((each) => each.robot === robot) ||
      this.record.occupants.some((each) => each.robot === robot && !isStray(each))
    );
  }

  /** The one being woken asks for its turn there. A robot that only remembers the pad leaves. */
  noteEnter(robot: MemberIndex): void {
    if (this.candidate !== robot) return;
    this.candidate = null;
    for (const other of this.suspects.keys()) this.dismiss(other);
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
