/**
 * Records robots' stays on pads and in corridors, and how each one ended.
 *
 * A robot's own `exit` event is final. Without it, a stay has a reason only if there is evidence
 * that the robot died or froze on the pad, and that reason is withdrawn if the robot turns out to
 * have continued. Times are kept as running time (clock.ts) and written relative to the stay's
 * start, so a step of the wall clock cannot change a duration.
 */

import { notesAfter } from '../../src/runtime/logbook-text.ts';
import { isOffPadPhase, isStranded } from '../view/members.ts';
import type { MemberState, ReportedPhase } from '../view/telemetry.ts';
import type { HistoryEvent } from '../view/wire.ts';
import type { RowQueue, Statements } from './rows.ts';

interface RecordedStay {
  readonly table: 'stays' | 'passages';
  readonly id: number;
  readonly fence: string;
  readonly fromMs: number;
  untilMs: number | null;
  leaseMs: number | null;
  /** The last time the robot was heard on the pad. */
  seenMs: number;
  reason: string | null;
  isStandby: boolean;
  batteryBefore: number | null;
  batteryAfter: number | null;
  notes: readonly string[];
  /** The events that began and ended the stay, if this monitor process saw them. */
  readonly first?: HistoryEvent['what'];
  last?: HistoryEvent['what'];
  /** `unseen`: the monitor may have missed the docking. `left`: the robot is known to be gone. */
  progress: 'approaching' | 'unseen' | 'docked' | 'left';
  hasExited: boolean;
  /** An acceptor has reported that the robot stopped renewing. */
  isLeaseOver?: boolean;
  /** An operator has released the pad, so the end of the lease is no sign of the robot. */
  isRevoked?: boolean;
}

interface Robot {
  battery: number | null;
  notes: readonly string[];
  /** From the robot's last event. */
  boot: unknown;
  seq: unknown;
  /** The latest stay, by pad. An ended one is kept, because its events may arrive out of order. */
  readonly stays: Map<string, RecordedStay>;
}

const MAX_ROBOTS = 20_000;
/** Pads and corridors remembered per robot. */
const MAX_PLACES = 4;
/** A broker reports a dead client only after its keep-alive time, which can outlast the lease. */
const WILL_WITHIN_MS = 120_000;
/** How much the delivery times of a robot's and a pad's events may differ. */
const DELIVERY_MS = 5000;
const LONGEST_LEASE_MS = 3_600_000;
const RESUME_WITHIN_MS = 86_400_000;

const TIMES = 'until_ms = at_ms + ?, lease_ms = at_ms + ?';
const UPDATE_PASSAGE = `UPDATE passages SET ${TIMES} WHERE id = ?`;
const UPDATE_STAY = `UPDATE stays SET ${TIMES}, seen_ms = at_ms + ?, reason = ?, standby = ?,
  battery_before = ?, battery_after = ?, notes = ? WHERE id = ?`;

export class StayRecorder {
  private readonly rows: RowQueue;
  private readonly corridors: ReadonlySet<string>;
  private readonly robots = new Map<string, Robot>();
  private readonly changed = new Set<RecordedStay>();

  constructor(rows: RowQueue, corridors: ReadonlySet<string>) {
    this.rows = rows;
    this.corridors = corridors;
  }

  /** Takes over the stays that a previous monitor process left open, so that each is counted once. */
  begin(statements: Statements, wallMs: number, nowMs: number): void {
    this.robots.clear();
    this.changed.clear();
    const open = statements
      .of(`SELECT * FROM stays WHERE until_ms IS NULL AND at_ms <= ? AND lease_ms >= ? ORDER BY id`)
      .all(wallMs, wallMs - RESUME_WITHIN_MS) as unknown as StayRow[];
    const running = (atMs: number) => atMs - wallMs + nowMs;
    for (const row of open) {
      this.remember(row.robot, row.pad, {
        table: 'stays',
        id: row.id,
        fence: `${row.epoch},${row.counter}`,
        fromMs: running(row.at_ms),
        untilMs: null,
        leaseMs: running(row.lease_ms),
        seenMs: running(row.seen_ms ?? row.at_ms),
        reason: row.reason,
        batteryBefore: row.battery_before,
        batteryAfter: row.battery_after,
        isStandby: row.standby === 1,
        progress: 'unseen',
        hasExited: false,
        notes: row.notes?.split(' ') ?? [],
      });
    }
  }

  /** The row ids of the charges that are in progress. */
  ongoing(nowMs: number): number[] {
    return [...this.robots.values()]
      .flatMap(({ stays }) => [...stays.values()])
      .filter((stay) => stay.table === 'stays' && isOpen(stay) && stay.reason === null)
      .filter(({ leaseMs }) => leaseMs !== null && leaseMs >= nowMs)
      .map(({ id }) => id);
  }

  event(event: HistoryEvent, zone: string | null, nowMs: number): void {
    const { pad, from, what } = event;
    if (event.event === 'release') {
      const stay = this.robots.get(String(what.robot))?.stays.get(pad ?? '');
      if (stay?.fence === String(what.fence)) this.release(stay, what.reason, nowMs);
    }
    const robot = this.robots.get(from);
    if (robot) this.heard(robot, what, nowMs);
    if (event.event === 'body') this.body(from, what.phase, what.battery, nowMs);
    if (event.event === 'body') this.takeNotes(from, what);
    if (pad === null) return;
    const last = robot?.stays.get(pad);
    const isSame = what.fence === undefined || last?.fence === String(what.fence);
    switch (event.event) {
      case 'enter':
        if (last && isSame && what.resumed) this.resume(last, leaseEnd(what, nowMs), nowMs);
        else this.start(event, pad, zone, nowMs);
        return;
      case 'renew':
        if (last && isSame) this.renew(last, leaseEnd(what, nowMs), nowMs);
        else this.start(event, pad, zone, nowMs);
        return;
      case 'exit':
        if (last && isSame) this.exit(last, what, nowMs);
        return;
    }
  }

  /** Takes a robot's live state. */
  state(id: string, state: MemberState, nowMs: number): void {
    const { battery, boot } = state;
    // A robot that is stranded on its pad is kept charged there, like one on standby.
    const isKept = state.phase === 'parked' && state.place === 'docked' && isStranded(state);
    const { phase, standby } = isKept ? ({ phase: 'charging', standby: true } as const) : state;
    const robot = this.robots.get(id);
    if (robot && boot !== undefined) this.alive(robot, boot, nowMs);
    this.body(id, phase, battery, nowMs);
    if (phase !== 'charging') return;
    for (const stay of this.openStays(id)) {
      if (stay.isStandby !== (standby === true)) this.changed.add(stay);
      stay.isStandby = standby === true;
    }
  }

  /** The broker has just lost the robot. */
  offline(id: string, nowMs: number): void {
    for (const stay of this.openStays(id)) {
      if (nowMs > (stay.leaseMs ?? stay.seenMs) + WILL_WITHIN_MS) continue;
      stay.reason = 'offline';
      this.changed.add(stay);
    }
  }

  /** An operator has sent `release` to this member, which may be a pad. */
  revoke(member: string): void {
    for (const { stays } of this.robots.values()) {
      const stay = stays.get(member);
      if (stay?.reason === 'offline') stay.isRevoked = true;
    }
  }

  /** Queues the changes. Call before each batch. */
  settle(): void {
    for (const stay of this.changed) {
      const after = (atMs: number | null) => (atMs === null ? null : atMs - stay.fromMs);
      const times = [after(stay.untilMs), after(stay.leaseMs)];
      if (stay.table === 'passages') this.rows.add(UPDATE_PASSAGE, ...times, stay.id);
      else
        this.rows.add(
          UPDATE_STAY,
          ...[...times, after(stay.seenMs), stay.reason, stay.isStandby ? 1 : null],
          ...[stay.batteryBefore, stay.batteryAfter, stay.notes.join(' ') || null, stay.id],
        );
    }
    this.changed.clear();
  }

  private start(event: HistoryEvent, pad: string, zone: string | null, nowMs: number): void {
    const { from, atMs, what } = event;
    const robot = this.robot(from);
    if (robot === null) return;
    [robot.boot, robot.seq] = [what.boot, what.seq];
    const table = this.corridors.has(pad) ? 'passages' : 'stays';
    for (const [place, old] of robot.stays) {
      // A robot is on one pad at a time, so the exit was missed.
      const isOver = place === pad || (table === 'stays' && old.table === 'stays');
      if (!isOver || old.untilMs !== null) continue;
      old.progress = 'left';
      if (place === pad) this.end(old, Math.min(nowMs, old.leaseMs ?? nowMs));
    }
    const [epoch, counter] = Array.isArray(what.fence) ? what.fence : [];
    const id = this.rows.insert(
      table,
      `INSERT INTO ${table} (id, at_ms, zone, pad, robot, epoch, counter) VALUES (?, ?, ?, ?, ?, ?, ?)`,
      ...[atMs, zone, pad, from, whole(epoch), whole(counter)],
    );
    // A renewal starts a stay only if the monitor missed its beginning.
    const battery = event.event === 'enter' ? robot.battery : null;
    if (event.event !== 'enter') robot.notes = [];
    const stay: RecordedStay = {
      table,
      id,
      fence: String(what.fence),
      fromMs: nowMs,
      seenMs: nowMs,
      untilMs: null,
      leaseMs: leaseEnd(what, nowMs),
      batteryBefore: battery,
      batteryAfter: battery,
      reason: null,
      isStandby: false,
      progress: 'unseen',
      hasExited: false,
      notes: [],
      first: what,
    };
    this.remember(from, pad, stay);
    this.changed.add(stay);
  }

  /** The robot stayed docked while Roost restarted, so this is still the same charge. */
  private resume(stay: RecordedStay, leaseMs: number | null, nowMs: number): void {
    stay.untilMs = null;
    stay.hasExited = false;
    this.renew(stay, leaseMs, nowMs);
  }

  private renew(stay: RecordedStay, leaseMs: number | null, nowMs: number): void {
    // A renewal may arrive after the pad's `release`.
    if (stay.untilMs !== null) return;
    stay.leaseMs = leaseMs ?? stay.leaseMs;
    stay.seenMs = nowMs;
    stay.reason = null;
    stay.isLeaseOver = false;
    if (stay.progress === 'left') stay.progress = 'unseen';
    this.changed.add(stay);
  }

  private exit(stay: RecordedStay, what: HistoryEvent['what'], nowMs: number): void {
    if (stay.hasExited) return;
    stay.hasExited = true;
    stay.last = what;
    const reason = what.reason === 'restart' ? 'restarted' : what.reason;
    // The robot no longer wanted the charge, and turned around before it docked.
    const isCalledOff = reason === 'done' && stay.progress === 'approaching';
    stay.reason = isCalledOff ? 'called-off' : typeof reason === 'string' ? reason : null;
    this.end(stay, stay.untilMs ?? nowMs);
    stay.seenMs = stay.untilMs!;
  }

  /** An acceptor has ended the lease. */
  private release(stay: RecordedStay, reason: unknown, nowMs: number): void {
    if (stay.untilMs !== null) return;
    const wasOnPad = stay.progress !== 'left';
    if (reason === 'lease-over') {
      // One of several acceptors may merely be out of range while the robot keeps renewing.
      if (!wasOnPad || (stay.leaseMs ?? nowMs) > nowMs + DELIVERY_MS) return;
      stay.isLeaseOver = true;
      stay.reason ??= reason;
      this.changed.add(stay);
      return;
    }
    if (reason === 'restarted') {
      if (wasOnPad) stay.reason = reason;
    } else if (!stay.isRevoked) {
      // The robot left by itself. Only its `exit` can tell why.
      stay.reason = null;
      stay.seenMs = nowMs;
    }
    this.end(stay, nowMs);
  }

  private end(stay: RecordedStay, untilMs: number): void {
    stay.untilMs = untilMs;
    this.changed.add(stay);
  }

  private heard(robot: Robot, { boot, seq }: HistoryEvent['what'], nowMs: number): void {
    this.alive(robot, boot, nowMs);
    // A lost event may have been the docking.
    if (seq !== Number(robot.seq) + 1)
      for (const stay of robot.stays.values())
        if (stay.progress === 'approaching') stay.progress = 'unseen';
    robot.seq = seq;
  }

  private alive(robot: Robot, boot: unknown, nowMs: number): void {
    const before = robot.boot;
    robot.boot = boot;
    for (const stay of robot.stays.values()) {
      if (stay.table !== 'stays' || !isOpen(stay)) continue;
      if (before === undefined) {
        // The stay is from a previous monitor process, which knew more.
        if (stay.reason !== null) stay.progress = 'left';
      } else if (boot !== before) {
        if (nowMs <= (stay.leaseMs ?? 0)) stay.reason = 'restarted';
        stay.progress = 'left';
        this.changed.add(stay);
      } else if (stay.reason === 'offline') {
        // The robot had only lost its connection to the broker.
        stay.reason = stay.isLeaseOver ? 'lease-over' : null;
        this.changed.add(stay);
      }
    }
  }

  /** Takes a robot's phase and battery level, from a state or a `body` event. */
  private body(
    id: string,
    phase: ReportedPhase | undefined,
    percent: unknown,
    nowMs: number,
  ): void {
    const battery = typeof percent === 'number' ? Math.round(percent) : null;
    const robot = battery === null ? this.robots.get(id) : this.robot(id);
    if (!robot) return;
    robot.battery = battery;
    for (const stay of robot.stays.values()) {
      if (stay.table !== 'stays' || stay.hasExited || stay.progress === 'left') continue;
      const isUnderWay = stay.progress === 'docked' || !isNew(stay, nowMs);
      if (isUnderWay && isOffPadPhase(phase)) stay.progress = 'left';
      else if (phase === 'approaching' && stay.progress === 'unseen' && isNew(stay, nowMs))
        stay.progress = 'approaching';
      else if (phase === 'charging' || phase === 'leaving') this.onPad(stay, phase, battery, nowMs);
    }
  }

  /** Behind a gateway, a `body` event may arrive after the `exit`, or even after the next `enter`. */
  private takeNotes(id: string, body: HistoryEvent['what']): void {
    const robot = this.robot(id);
    if (!robot) return;
    robot.notes = notesAfter(robot.notes, body);
    if (body.phase !== 'charging' && body.phase !== 'leaving') return;
    const stay = [...robot.stays.values()].findLast(({ table }) => table === 'stays');
    if (!stay || !isDuring(stay, body)) return;
    stay.notes = [...new Set([...stay.notes, ...robot.notes])];
    this.changed.add(stay);
  }

  private onPad(
    stay: RecordedStay,
    phase: ReportedPhase,
    battery: number | null,
    nowMs: number,
  ): void {
    // After a gap in the renewals, this may be a later charge whose beginning was missed.
    if (stay.leaseMs !== null && stay.leaseMs < nowMs) return;
    if (phase === 'charging' && stay.progress === 'approaching') stay.batteryBefore = battery;
    if (phase === 'charging') stay.progress = 'docked';
    stay.batteryAfter = battery ?? stay.batteryAfter;
    this.changed.add(stay);
  }

  private openStays(id: string): RecordedStay[] {
    const stays = [...(this.robots.get(id)?.stays.values() ?? [])];
    return stays.filter((stay) => stay.table === 'stays' && isOpen(stay));
  }

  private robot(id: string): Robot | null {
    const known = this.robots.get(id);
    if (known || this.robots.size >= MAX_ROBOTS) return known ?? null;
    const robot = { battery: null, notes: [], boot: undefined, seq: undefined, stays: new Map() };
    this.robots.set(id, robot);
    return robot;
  }

  private remember(id: string, pad: string, stay: RecordedStay): void {
    const stays = this.robot(id)?.stays;
    stays?.delete(pad);
    stays?.set(pad, stay);
    if (stays && stays.size > MAX_PLACES) stays.delete(stays.keys().next().value!);
  }
}

interface StayRow {
  readonly id: number;
  readonly at_ms: number;
  readonly lease_ms: number;
  readonly seen_ms: number | null;
  readonly pad: string;
  readonly robot: string;
  readonly epoch: number | null;
  readonly counter: number | null;
  readonly reason: string | null;
  readonly standby: number | null;
  readonly battery_before: number | null;
  readonly battery_after: number | null;
  readonly notes: string | null;
}

function isOpen({ untilMs, progress }: RecordedStay): boolean {
  return untilMs === null && progress !== 'left';
}

function isDuring(stay: RecordedStay, { boot, seq }: HistoryEvent['what']): boolean {
  const { first, last } = stay;
  if (first && first.boot === boot && Number(seq) < Number(first.seq)) return false;
  if (!stay.hasExited) return stay.progress !== 'left';
  return last?.boot === boot && Number(seq) < Number(last?.seq);
}

/** An approach begins with the admission. A later one follows a slip off the contacts. */
function isNew({ fromMs }: RecordedStay, nowMs: number): boolean {
  return nowMs - fromMs <= DELIVERY_MS;
}

/** `until` and `mono` are both on the robot's monotonic clock, so its wall clock does not matter. */
function leaseEnd({ until, mono }: HistoryEvent['what'], nowMs: number): number | null {
  if (typeof until !== 'number' || typeof mono !== 'number') return null;
  const leftMs = until - mono;
  return leftMs >= 0 && leftMs < LONGEST_LEASE_MS ? Math.round(nowMs + leftMs) : null;
}

function whole(value: unknown): number | null {
  return Number.isSafeInteger(value) ? (value as number) : null;
}
