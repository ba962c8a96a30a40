/**
 * Completes the stays of stays.ts with what the history keeps: battery levels, notes and the outcome.
 *
 * A robot's own `exit` event is final. Without it, a stay has a reason only if there is evidence that
 * the robot died or froze on the pad, and that reason is withdrawn if the robot turns out to have
 * continued.
 */

import { MAX_PADS } from '../../../src/protocol/index.ts';
import { notesAfter } from '../../../src/runtime/logbook-text.ts';
import type { EventRecord } from '../../../src/runtime/trace.ts';
import { isStrandedAtPad } from '../members.ts';
import type { StayRecord } from '../records.ts';
import type { PadReport, ReportedPhase } from '../telemetry.ts';
import { type FencePair, isSameFence, type PadFacts, type RobotFacts } from './facts.ts';

type Mutable<Fields> = { -readonly [Key in keyof Fields]: Fields[Key] };

interface Stay extends Mutable<Omit<StayRecord, 'isOngoing'>> {
  /** `unseen`: the monitor may have missed the docking. `lost`: nothing shows that the stay continues. */
  progress: 'approaching' | 'unseen' | 'docked' | 'lost' | 'left';
  /** An acceptor has reported that the robot stopped renewing. */
  isLeaseOver: boolean;
  enter: EventRecord | null;
  exit: EventRecord | null;
}

class Robot {
  /** The latest stay, by pad. An ended one is kept, because its events may arrive out of order. */
  readonly latest = new Map<string, Stay>();
  /** Those of its current request or turn. */
  turnNotes: readonly string[] = [];
  lastBoot: number | null = null;
  lastSeq: number | null = null;
}

/** A fold without a history never collects its changes. */
const MAX_CHANGED = 10_000;
/** A broker reports a dead client only after its keep-alive time, which can outlast the lease. */
const WILL_WITHIN_MS = 120_000;
/** How much the delivery times of a robot's and a pad's events may differ. */
const DELIVERY_MS = 5000;
const LONGEST_LEASE_MS = 3_600_000;

export class StayRecords {
  private readonly robots = new WeakMap<RobotFacts, Robot>();
  private readonly changed = new Set<Stay>();
  private count = 0;

  /** The stays that have changed since the last call, oldest first. */
  collect(): StayRecord[] {
    const stays = [...this.changed].sort((one, other) => one.serial - other.serial);
    this.changed.clear();
    return stays.map((stay) => {
      const { progress, isLeaseOver, enter, exit, ...record } = stay;
      return { ...record, isOngoing: isOpen(stay) && stay.reason === null };
    });
  }

  /** Takes any event of the robot, also one that a gateway delivers after a newer state. */
  takeEvent(robot: RobotFacts, pad: PadFacts | null, event: EventRecord, atMs: number): void {
    const known = this.of(robot);
    this.noteAlive(robot, event.boot, atMs);
    // A lost event may have been the docking.
    if (event.seq - 1 !== known.lastSeq)
      for (const stay of known.latest.values())
        if (stay.progress === 'approaching') stay.progress = 'unseen';
    known.lastSeq = event.seq;
    if (event.event === 'body') this.takeBody(known, event, atMs);
    if (!pad) return;
    const last = known.latest.get(pad.id);
    const same = last && isSameFence(last.fence, event.fence ?? last.fence) ? last : null;
    const begin = () => this.begin(robot, pad, event.fence ?? null, atMs);
    if (event.event === 'enter' && !event.resumed)
      this.enter(same && !same.enter && !same.exit ? same : begin(), robot, event, atMs);
    else if (event.event === 'enter' || event.event === 'renew')
      this.renew(same ?? begin(), event, atMs);
    else if (event.event === 'exit') this.exit(same ?? begin(), event, atMs);
  }

  /** Takes a live state that has been applied to the robot. It shows the robot on the `held` pads. */
  takeState(robot: RobotFacts, held: readonly PadReport[], atMs: number): void {
    const known = this.of(robot);
    for (const [id, stay] of known.latest) {
      const admittedAtMs = robot.admittedAtMs.get(id);
      if (admittedAtMs === undefined || stay.endedAtMs !== null) continue;
      if (admittedAtMs > stay.seenAtMs + DELIVERY_MS) this.leave(stay);
      else if (stay.isSinceUnknown)
        this.update(stay, { sinceMs: Math.min(admittedAtMs, stay.sinceMs), isSinceUnknown: false });
    }
    // A robot that is stranded on its pad is kept charged there, like one on standby.
    const isKept = robot.phase === 'parked' && robot.place === 'docked' && isStrandedAtPad(robot);
    const phase = isKept ? 'charging' : robot.phase;
    for (const stay of known.latest.values()) {
      const isHeld = held.some(({ pad, fence }) => pad === stay.pad && isSame(stay, fence));
      // After a gap in the renewals, this may be a later stay whose beginning was missed.
      if (!isOpen(stay) || !(isHeld || isLeased(stay, atMs))) continue;
      this.notePhase(stay, phase, robot.battery, atMs);
      if (phase === 'charging') this.update(stay, { isStandby: isKept || robot.standby });
      if (isHeld && robot.via === null) this.update(stay, { seenAtMs: atMs });
    }
  }

  /** A state shows the robot on the pad. That begins a stay if the monitor has missed its events. */
  noteHeld(robot: RobotFacts, pad: PadFacts, fence: FencePair | undefined, atMs: number): void {
    const last = this.of(robot).latest.get(pad.id);
    if (!last || (!isSame(last, fence) && !(isOpen(last) && isLeased(last, atMs))))
      this.begin(robot, pad, fence ?? null, atMs);
    else if (last.progress === 'lost' && isSame(last, fence))
      this.update(last, { progress: 'unseen' });
  }

  noteWait(robot: RobotFacts, pad: PadFacts, waitMs: number | null): void {
    const stay = this.of(robot).latest.get(pad.id);
    if (stay) this.update(stay, { waitMs });
  }

  /** The length of the stay that this `exit` has ended, including any standby. Null if it is unknown. */
  lengthAt(robot: RobotFacts, pad: PadFacts, exit: EventRecord, atMs: number): number | null {
    const stay = this.of(robot).latest.get(pad.id);
    return stay?.exit === exit && !stay.isSinceUnknown ? atMs - stay.sinceMs : null;
  }

  /** An acceptor has ended the robot's lease. */
  takeRelease(robot: RobotFacts, pad: PadFacts, event: EventRecord, atMs: number): void {
    const stay = this.of(robot).latest.get(pad.id);
    if (!stay || stay.endedAtMs !== null || !isSame(stay, event.fence)) return;
    const wasOnPad = stay.progress !== 'left';
    if (event.reason === 'lease-over') {
      // One of several acceptors may merely be out of range while the robot keeps renewing.
      if (wasOnPad && (stay.leaseEndsAtMs ?? atMs) <= atMs + DELIVERY_MS)
        this.update(stay, { isLeaseOver: true, reason: stay.reason ?? 'lease-over' });
    } else if (event.reason === 'restarted')
      this.update(stay, { endedAtMs: atMs, ...(wasOnPad && { reason: 'restarted' }) });
    // The robot has left by itself. Only its `exit` can tell why.
    else this.update(stay, { endedAtMs: atMs, seenAtMs: atMs, reason: null });
  }

  /** A live message has arrived. Call before it ends a stay. */
  noteAlive(robot: RobotFacts, boot: number | null, atMs: number): void {
    const known = this.of(robot);
    const hasRestarted = known.lastBoot !== null && boot !== null && boot !== known.lastBoot;
    known.lastBoot = boot ?? known.lastBoot;
    for (const stay of known.latest.values()) {
      if (!mayBeThere(stay)) continue;
      if (hasRestarted && atMs <= (stay.leaseEndsAtMs ?? 0))
        this.update(stay, { reason: 'restarted' });
      if (hasRestarted) this.leave(stay);
      // The robot had only lost its connection to the broker.
      else if (stay.reason === 'offline')
        this.update(stay, { reason: stay.isLeaseOver ? 'lease-over' : null });
    }
  }

  /** The broker has just lost the robot. */
  noteOffline(robot: RobotFacts, atMs: number): void {
    for (const stay of this.of(robot).latest.values())
      if (mayBeThere(stay) && atMs <= (stay.leaseEndsAtMs ?? stay.seenAtMs) + WILL_WITHIN_MS)
        this.update(stay, { reason: 'offline' });
  }

  noteElsewhere(robot: RobotFacts): void {
    for (const stay of this.of(robot).latest.values()) this.leave(stay);
  }

  /** `robot.stay` is only one of the pad and the corridors that a robot holds. The others need a lease. */
  settle(robot: RobotFacts, nowMs: number): void {
    for (const stay of this.robots.get(robot)?.latest.values() ?? []) {
      if (!isOpen(stay) || robot.stay?.pad === stay.pad) continue;
      if (robot.isUnconfirmed || !isLeased(stay, nowMs)) this.update(stay, { progress: 'lost' });
    }
  }

  private begin(robot: RobotFacts, pad: PadFacts, fence: FencePair | null, atMs: number): Stay {
    const { latest } = this.of(robot);
    // A robot is on one pad at a time, so the exit was missed.
    for (const old of latest.values())
      if (old.pad === pad.id || !(pad.corridor || old.isCorridor)) this.leave(old);
    // Only invented pads can exceed this limit.
    if (latest.size > MAX_PADS) latest.clear();
    this.count += 1;
    const stay: Stay = {
      ...{ serial: this.count, robot: robot.id, pad: pad.id, zone: robot.zone, fence },
      ...{ isCorridor: pad.corridor, sinceMs: atMs, isSinceUnknown: true, isEntrySeen: false },
      ...{ seenAtMs: atMs, endedAtMs: null, leaseEndsAtMs: null, waitMs: null, reason: null },
      ...{ isStandby: false, batteryBefore: null, batteryAfter: null, notes: [] },
      ...{ progress: 'unseen', isLeaseOver: false, enter: null, exit: null },
    };
    latest.delete(pad.id);
    latest.set(pad.id, stay);
    this.update(stay, {});
    return stay;
  }

  private enter(stay: Stay, { battery }: RobotFacts, enter: EventRecord, atMs: number): void {
    const levels = { batteryBefore: battery, batteryAfter: battery };
    this.update(stay, { ...levels, enter, isEntrySeen: true, isSinceUnknown: false });
    this.renew(stay, enter, atMs);
  }

  private renew(stay: Stay, { event, until, mono }: EventRecord, atMs: number): void {
    // The robot stayed docked while Roost restarted, so this is still the same charge.
    if (event === 'enter') this.update(stay, { endedAtMs: null, exit: null });
    // A renewal may arrive after the pad's `release`.
    if (stay.endedAtMs !== null) return;
    // Both times are on the robot's monotonic clock, so its wall clock does not matter.
    const leftMs = (until ?? -1) - mono;
    this.update(stay, {
      ...{ seenAtMs: atMs, reason: null, isLeaseOver: false },
      ...(leftMs >= 0 && leftMs < LONGEST_LEASE_MS && { leaseEndsAtMs: atMs + leftMs }),
      ...(!isOpen(stay) && { progress: 'unseen' }),
    });
  }

  private exit(stay: Stay, exit: EventRecord, atMs: number): void {
    if (stay.exit) return;
    const given = exit.reason === 'restart' ? 'restarted' : (exit.reason ?? null);
    // The robot no longer wanted the charge, and turned around before it docked.
    const reason = given === 'done' && stay.progress === 'approaching' ? 'called-off' : given;
    const endedAtMs = stay.endedAtMs ?? atMs;
    this.update(stay, { exit, reason, endedAtMs, seenAtMs: endedAtMs });
  }

  private leave(stay: Stay): void {
    if (stay.progress !== 'left' && !stay.exit) this.update(stay, { progress: 'left' });
  }

  /** Behind a gateway, a `body` event may arrive after the `exit`, or even after the next `enter`. */
  private takeBody(known: Robot, body: EventRecord, atMs: number): void {
    known.turnNotes = notesAfter(known.turnNotes, body);
    const stay = [...known.latest.values()].findLast(({ isCorridor }) => !isCorridor);
    if (!stay || !isDuring(stay, body)) return;
    if (!stay.exit && !isLeased(stay, atMs)) return;
    if (!stay.exit) this.notePhase(stay, body.phase ?? null, body.battery ?? null, atMs);
    if (body.phase !== 'charging' && body.phase !== 'leaving') return;
    // Without the admission, the collected notes may be those of an earlier request.
    const notes = stay.enter ? known.turnNotes : notesAfter([], body);
    this.update(stay, { notes: [...new Set([...stay.notes, ...notes])] });
  }

  private notePhase(stay: Stay, phase: ReportedPhase | null, level: number | null, atMs: number) {
    if (stay.isCorridor) return;
    // An approach begins with the admission. A later one follows a slip off the contacts.
    const isNew = stay.isEntrySeen && atMs - stay.sinceMs <= DELIVERY_MS;
    if (phase === 'approaching' && stay.progress === 'unseen' && isNew)
      stay.progress = 'approaching';
    if (phase !== 'charging' && phase !== 'leaving') return;
    if (phase === 'charging' && stay.progress === 'approaching') stay.batteryBefore = level;
    if (phase === 'charging') stay.progress = 'docked';
    this.update(stay, { batteryAfter: level ?? stay.batteryAfter });
  }

  private update(stay: Stay, changes: Partial<Stay>): void {
    Object.assign(stay, changes);
    if (this.changed.size < MAX_CHANGED) this.changed.add(stay);
  }

  private of(robot: RobotFacts): Robot {
    return this.robots.get(robot) ?? this.robots.getOrInsert(robot, new Robot());
  }
}

function mayBeThere({ endedAtMs, progress }: Stay): boolean {
  return endedAtMs === null && progress !== 'left';
}

function isOpen(stay: Stay): boolean {
  return mayBeThere(stay) && stay.progress !== 'lost';
}

function isLeased({ leaseEndsAtMs }: Stay, atMs: number): boolean {
  return atMs <= (leaseEndsAtMs ?? atMs);
}

function isSame(stay: Stay, fence: FencePair | undefined): boolean {
  return isSameFence(stay.fence, fence ?? null);
}

function isDuring({ enter, exit, progress }: Stay, { boot, seq }: EventRecord): boolean {
  if (enter?.boot === boot && seq < enter.seq) return false;
  return exit ? exit.boot === boot && seq < exit.seq : progress !== 'left';
}
