/**
 * A person has put a robot with an empty battery on the pad, without naming it. The acceptor records
 * every robot that it could be (docs/protocol.md, "Waking a robot").
 */
import type { PresentReport } from './block.ts';
import type { Context } from './context.ts';
import { type Docking, isStray } from './durable.ts';
import { dockingIntervalMs, type OccupancyRecord } from './occupancy-record.ts';
import { type MemberIndex, memberCount, type PadIndex, robotAt } from './roster.ts';

export class Wake {
  /** The robots that it could be, each with its last boot. The one being woken starts with a later one. */
  private readonly suspects = new Map<MemberIndex, number>();
  private readonly renewed = new Set<MemberIndex>();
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
    this.renewed.clear();
    this.answersDueMs = now + dockingIntervalMs(context, pad);
    for (let robot = 0; robot < memberCount(roster); robot += 1) {
      const entry = robotAt(roster, robot);
      // Only a robot that has been removed and has lost its line is gone for good.
      if (!entry || (entry.out && entry.unlisted)) continue;
      // A repeated command must not take a robot that has started meanwhile for a running one.
      if (!this.entryOf(robot)?.isWoken)
        this.suspects.set(robot, this.suspect(robot, context.boots[robot] ?? 0));
    }
  }

  /** Records the robot, unless it has an entry. Returns its last boot. */
  private suspect(robot: MemberIndex, heardBoot: number): number {
    const { record } = this;
    const boot = Math.max(heardBoot, ...record.entriesOf(robot).map((each) => each.boot));
    if (!this.entryOf(robot))
      record.notePresent({ robot, boot, hasLeft: false, isWoken: true }, null);
    return boot;
  }

  private entryOf(robot: MemberIndex): Docking | undefined {
    return this.record.occupants.find((each) => each.robot === robot && isStray(each));
  }

  /** DOCKING would make a running robot undock if it is unsure of its place, so HELLO goes first. */
  awaitsAnswer({ isWoken }: Docking): boolean {
    return !!isWoken && this.context.now < this.answersDueMs;
  }

  /** A robot that answers in its last boot was running, so it is not the one being woken. */
  noteAnswer(robot: MemberIndex): void {
    if (this.suspects.get(robot) === (this.context.boots[robot] ?? 0)) this.dismiss(robot);
  }

  /** If a robot starts on this pad's contacts, no other is on them. Its sensors may take a moment. */
  notePresent({ robot, boot, blocked }: PresentReport): void {
    const { pads, isGuess, isInFront, isRemembered } = blocked;
    const { suspects } = this;
    if (isGuess || !suspects.has(robot)) return;
    if (boot <= suspects.get(robot)! || !pads.includes(this.pad)) suspects.delete(robot);
    else if (pads.length === 1 && !isInFront && !isRemembered) {
      suspects.delete(robot);
      for (const other of suspects.keys()) this.dismiss(other);
    }
  }

  /**
   * Merges another acceptor's report. Its departure may predate the wake, so the entry is renewed to
   * outrank that. Later ones are ignored, or a robot that only others hear would never raise an alarm.
   */
  merge(report: Docking): void {
    const { robot, hasLeft } = report;
    const entry = this.entryOf(robot);
    if (entry?.isWoken && hasLeft && isStray(report) && this.renewed.has(robot)) return;
    this.record.merge(report);
    if (!entry?.isWoken || this.entryOf(robot)) return;
    this.suspect(robot, entry.boot);
    this.renewed.add(robot);
  }

  private dismiss(robot: MemberIndex): void {
    this.record.clear((each) => each.robot === robot && !!each.isWoken);
    this.suspects.delete(robot);
  }
}
