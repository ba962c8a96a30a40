/** Judges a run by the engine's contacts and the true charge, and not by what robots report. */
import {
  type DockFindings,
  DockWatch,
  type FloorFailure,
  type Handover,
  type Intentions,
} from './dock-watch.ts';
import { type Collision, type Room, SLOW_STEP_MS } from './room.ts';
import type { Rover } from './rover.ts';

export interface FloorSummary {
  readonly charges: number;
  readonly contacts: {
    readonly inLanes: number;
    readonly elsewhere: number;
    readonly withWalls: number;
  };
  /** Summed over the docks, and only while a robot waited. */
  readonly blockedSeconds: number;
  readonly emptySeconds: number;
  /** Only those to a robot that stood waiting. */
  readonly handovers: readonly Handover[];
  readonly failures: readonly FloorFailure[];
}

interface RobotRecord {
  chargedAtMs: number;
  /** Turns without a charge or a mishap. */
  failedTurns: number;
  isSent: boolean;
  restingMs: number;
  /** During that rest. */
  drivenMs: number;
}

/** Two robots that rub against each other part and touch many times. */
const SAME_CONTACT_MS = 3000;
/** An interrupted function has at most 3.3 s to end. */
const STOPS_WITHIN_MS = 4000;
/** A new move starts before its report arrives. */
const REPORTS_WITHIN_MS = 1000;
/** After these, Roost lets the robot pause for minutes. */
const MAX_FAILED_TURNS = 3;
/** So that a long run with a lasting fault needs no more memory than a short one. */
const MAX_KEPT = 1000;

export class Judge {
  readonly failures: FloorFailure[] = [];
  private readonly room: Room;
  private readonly docks: readonly DockWatch[];
  private readonly contacts = { inLanes: 0, elsewhere: 0, withWalls: 0 };
  private readonly touchedAtMs = new Map<string, number>();
  private readonly records = new Map<Rover, RobotRecord>();
  private charges = 0;
  private readonly findings: DockFindings = {
    blockedMs: 0,
    emptyMs: 0,
    onCharge: (rover) => {
      this.charges += 1;
      Object.assign(this.records.get(rover)!, { chargedAtMs: this.room.nowMs, failedTurns: 0 });
    },
    onHandover: (handover) => this.handovers.length < MAX_KEPT && this.handovers.push(handover),
    fail: (code, robots, text) => this.fail(code, robots, text),
  };
  private readonly handovers: Handover[] = [];

  constructor(room: Room) {
    this.room = room;
    const rovers = [...room.rovers.values()];
    for (const rover of rovers)
      this.records.set(rover, {
        chargedAtMs: 0,
        failedTurns: 0,
        isSent: false,
        restingMs: 0,
        drivenMs: 0,
      });
    this.docks = [...room.layout.docks.keys()].map(
      (pad) => new DockWatch(pad, rovers, this.findings),
    );
  }

  get summary(): FloorSummary {
    return {
      charges: this.charges,
      contacts: { ...this.contacts },
      blockedSeconds: this.findings.blockedMs / 1000,
      emptySeconds: this.findings.emptyMs / 1000,
      handovers: [...this.handovers],
      failures: [...this.failures],
    };
  }

  /** Zero before the first charge. */
  chargedAtMs(rover: Rover): number {
    return this.records.get(rover)!.chargedAtMs;
  }

  /** Advances the room by one step. */
  step(intentions: Intentions): void {
    const { room } = this;
    for (const collision of room.step()) this.noteCollision(collision);
    if (room.nowMs % SLOW_STEP_MS !== 0) return;
    for (const dock of this.docks) dock.step(intentions, room.nowMs);
    for (const [rover, record] of this.records) this.checkRobot(rover, record, intentions);
  }

  /** Only a contact or an unsafe turn counts again when it repeats. */
  fail(code: FloorFailure['code'], robots: readonly string[], text: string): void {
    const { failures } = this;
    const isEvent = code.startsWith('contact') || code === 'sent-onto-robot';
    const isKnown = failures.some((one) => one.code === code && one.robots[0] === robots[0]);
    if ((isEvent || !isKnown) && failures.length < MAX_KEPT)
      failures.push({ code, atSeconds: Math.round(this.room.nowMs / 1000), robots, text });
  }

  private checkRobot(rover: Rover, record: RobotRecord, intentions: Intentions): void {
    const { id, pack } = rover;
    if (pack.percent <= 0) this.fail('battery-empty', [id], `the battery of ${id} ran empty`);
    record.restingMs = intentions.resting.has(id) ? record.restingMs + SLOW_STEP_MS : 0;
    if (record.restingMs <= STOPS_WITHIN_MS) record.drivenMs = 0;
    else if (rover.isDriven) record.drivenMs += SLOW_STEP_MS;
    if (record.drivenMs > REPORTS_WITHIN_MS)
      this.fail('motors-after-stop', [id], `the motors of ${id} run although Roost has stopped it`);
    const isSent = intentions.wants.get(id)?.isSent === true;
    // A robot that has reached the contacts may simply be full.
    if (intentions.isTroubled || (rover.pad !== null && pack.isCharging)) record.failedTurns = 0;
    else if (record.isSent && !isSent) record.failedTurns += 1;
    record.isSent = isSent;
    if (record.failedTurns >= MAX_FAILED_TURNS)
      this.fail(
        'never-charged',
        [id],
        `${id} had ${MAX_FAILED_TURNS} turns in a row without a charge`,
      );
  }

  private noteCollision([rover, other]: Collision): void {
    const { nowMs, layout } = this.room;
    const [lane] = other ? [...rover.lanes, ...other.lanes] : [];
    const where = lane ? 'inLanes' : other ? 'elsewhere' : 'withWalls';
    const robots = other ? [rover.id, other.id].sort() : [rover.id];
    const pair = robots.join(' and ');
    const lastMs = this.touchedAtMs.get(pair + where) ?? -SAME_CONTACT_MS;
    this.touchedAtMs.set(pair + where, nowMs);
    if (nowMs - lastMs < SAME_CONTACT_MS) return;
    this.contacts[where] += 1;
    const at = `at [${rover.at.map((meters) => meters.toFixed(1)).join(', ')}]`;
    if (lane) this.fail('contact-in-lane', robots, `${pair} touched in the lane of ${lane}`);
    else if (other) this.fail('contact', robots, `${pair} touched ${at}`);
    else if (!layout.mayTouchWalls)
      this.fail('contact', robots, `${pair} hit a wall or an obstacle ${at}`);
  }
}
