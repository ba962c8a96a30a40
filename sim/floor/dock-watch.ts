/** Follows one dock and its lane by the rovers' true positions and charge. */
import { SLOW_STEP_MS } from './room.ts';
import type { Rover } from './rover.ts';

/** What the swarm intends and tells its owner. The floor cannot see that. */
export interface Intentions {
  /** By robot: the pad that it queues for, or has been sent to. */
  readonly wants: ReadonlyMap<string, { readonly pad: string; readonly isSent: boolean }>;
  /** The robots and pads that an alarm is about. */
  readonly alarmed: ReadonlySet<string>;
  /** The robots whose motors Roost has stopped. */
  readonly resting: ReadonlySet<string>;
  /** A mishap may make a move fail. */
  readonly isTroubled?: boolean;
}

export const NO_INTENTIONS: Intentions = {
  wants: new Map(),
  alarmed: new Set(),
  resting: new Set(),
};

export interface Handover {
  /** From the contacts opening until the next robot closes them. */
  readonly gapMs: number;
  /** The part in which the lane was clear, and the next robot had not begun to move. */
  readonly idleMs: number;
}

export interface DockFindings {
  /** A robot stood in the lane without charging, while another wanted the dock. */
  blockedMs: number;
  /** The dock was neither in use nor blocked, while a robot wanted it. */
  emptyMs: number;
  onCharge(rover: Rover): void;
  onHandover(handover: Handover): void;
  fail(code: FloorFailure['code'], robots: readonly string[], text: string): void;
}

/** A visit counts as a charge from this gain on. */
const CHARGE_POINTS = 5;
/** A shorter standstill is part of a maneuver. */
const BLOCKS_AFTER_MS = 3000;
export const ALARM_WITHIN_MS = 60_000;

interface Departure {
  readonly rover: Rover;
  readonly atMs: number;
  /** How long each robot has stood waiting since the lane is clear; null until it is. */
  idle: Map<Rover, { ms: number; hasMoved: boolean }> | null;
}

export class DockWatch {
  private readonly pad: string;
  private readonly rovers: readonly Rover[];
  private readonly findings: DockFindings;
  private visit: { readonly rover: Rover; chargedAt: number } | null = null;
  private departure: Departure | null = null;
  /** The robots that have driven into the lane for a turn, with their placements at that time. */
  private readonly admitted = new Map<Rover, number>();
  private sent: readonly Rover[] = [];
  private readonly standingMs = new Map<Rover, number>();
  private silentMs = 0;

  constructor(pad: string, rovers: readonly Rover[], findings: DockFindings) {
    this.pad = pad;
    this.rovers = rovers;
    this.findings = findings;
  }

  step({ wants, alarmed, resting }: Intentions, nowMs: number): void {
    const { pad, rovers } = this;
    const inLane = rovers.filter(({ lanes }) => lanes.includes(pad));
    const waiting = rovers.filter(({ id }) => wants.get(id)?.pad === pad);
    this.followVisit(
      inLane.find((rover) => rover.pad === pad),
      nowMs,
    );
    this.followDeparture(inLane, waiting);
    this.checkAdmissions(
      inLane,
      waiting.filter(({ id }) => wants.get(id)!.isSent),
    );
    this.checkBlockage(inLane, waiting, alarmed);
    this.checkWaiting(inLane.filter(({ id, pad }) => !pad && resting.has(id) && !alarmed.has(id)));
  }

  private followVisit(rover: Rover | undefined, nowMs: number): void {
    const { departure, findings } = this;
    if (rover !== this.visit?.rover) {
      const idle = rover && departure?.idle?.get(rover);
      if (idle) findings.onHandover({ gapMs: nowMs - departure!.atMs, idleMs: idle.ms });
      this.departure = rover ? null : { rover: this.visit!.rover, atMs: nowMs, idle: null };
      this.visit = rover ? { rover, chargedAt: rover.pack.percent + CHARGE_POINTS } : null;
    }
    if (!this.visit || this.visit.rover.pack.percent < this.visit.chargedAt) return;
    this.visit.chargedAt = Number.POSITIVE_INFINITY;
    findings.onCharge(this.visit.rover);
  }

  /** Only a robot that stands still shows when it has been called. */
  private followDeparture(inLane: readonly Rover[], waiting: readonly Rover[]): void {
    const { departure } = this;
    if (!departure || (!departure.idle && inLane.includes(departure.rover))) return;
    departure.idle ??= new Map(
      waiting.filter(({ isStill }) => isStill).map((rover) => [rover, { ms: 0, hasMoved: false }]),
    );
    for (const [rover, idle] of departure.idle) {
      idle.hasMoved ||= !rover.isStill;
      if (!idle.hasMoved) idle.ms += SLOW_STEP_MS;
    }
  }

  /** Obstacle checks may prevent the contact, so the order to approach is judged as well. */
  private checkAdmissions(inLane: readonly Rover[], sent: readonly Rover[]): void {
    const { admitted, pad } = this;
    for (const [rover, placements] of admitted)
      if (!inLane.includes(rover) || rover.placements !== placements) admitted.delete(rover);
    for (const rover of sent) {
      const other = [...admitted.keys()].find((each) => each !== rover);
      if (other && !this.sent.includes(rover))
        this.findings.fail(
          'sent-onto-robot',
          [other.id, rover.id],
          `${rover.id} was sent to ${pad} before ${other.id} had left its lane`,
        );
      if (inLane.includes(rover)) admitted.set(rover, rover.placements);
    }
    this.sent = sent;
  }

  private checkWaiting(resting: readonly Rover[]): void {
    const [next] = this.sent;
    const rover = resting.find((one) => this.standingMs.get(one)! >= BLOCKS_AFTER_MS);
    if (!rover || !next) return;
    const text = `${rover.id} waits in the lane of ${this.pad}, where ${next.id} must dock`;
    this.findings.fail('waits-in-lane', [rover.id, next.id], text);
  }

  private checkBlockage(
    inLane: readonly Rover[],
    waiting: readonly Rover[],
    alarmed: ReadonlySet<string>,
  ): void {
    const { standingMs, findings, pad } = this;
    for (const rover of this.rovers) {
      const isUseless = inLane.includes(rover) && rover.isStill && !rover.pack.isCharging;
      const isInTheWay = isUseless && waiting.some((other) => other !== rover);
      standingMs.set(rover, isInTheWay ? (standingMs.get(rover) ?? 0) + SLOW_STEP_MS : 0);
    }
    const blockers = inLane
      .filter((rover) => standingMs.get(rover)! >= BLOCKS_AFTER_MS)
      .map(({ id }) => id);
    if (blockers.length > 0) findings.blockedMs += SLOW_STEP_MS;
    else if (waiting.length > 0 && !this.visit) findings.emptyMs += SLOW_STEP_MS;
    const isSilent = blockers.length > 0 && ![pad, ...blockers].some((id) => alarmed.has(id));
    this.silentMs = isSilent ? this.silentMs + SLOW_STEP_MS : 0;
    if (this.silentMs === ALARM_WITHIN_MS)
      findings.fail(
        'blocked-without-alarm',
        blockers,
        `${blockers.join(' and ')} blocked ${pad} for a minute without an alarm`,
      );
  }
}

/** The ways in which a run on the floor fails (docs/reference/floor.md). */
export interface FloorFailure {
  readonly code:
    | 'contact-in-lane'
    | 'contact'
    | 'sent-onto-robot'
    | 'waits-in-lane'
    | 'blocked-without-alarm'
    | 'battery-empty'
    | 'never-charged'
    | 'motors-after-stop'
    | 'wrong-report'
    | 'program-error';
  readonly atSeconds: number;
  /** The one that is most likely at fault comes first. */
  readonly robots: readonly string[];
  readonly text: string;
}
