/**
 * The FORECAST frames of robots that compete for a pad, and the waits that follow from them. They
 * are hints: a lost or wrong one costs only efficiency, and older releases send none.
 */
import {
  DOCKED_ATTEMPTS,
  dockedLeaseOf,
  type Forecast,
  type Member,
  type MemberIndex,
  type Message,
  type PadIndex,
} from '../../protocol/index.ts';
import type { Prospect } from '../charging/scarcity.ts';
import type { OverheardQueues } from './overheard-queues.ts';

/** A forecast is repeated this often within the battery's life, and within the rest of a charge. */
const REPEATS = { lasts: 16, charge: 2 } as const;
/** A forecast expires after this many missed repetitions, because its robot may be off. */
const MISSED = 4;
/** It is valid for at least this many `settleMs`, which is ten minutes by default. */
const VALID_SETTLES = 200;
/** A pad's queue sends at most one forecast in this many slots. */
const SLOTS_PER_FORECAST = 40;
/** A battery changes too little to report within this many `settleMs`. */
const MIN_SETTLES = 10;
/** The longest duration that is sent. */
const MAX_MS = 24 * 3_600_000;
const NEVER = Number.POSITIVE_INFINITY;

interface Dated extends Forecast {
  readonly atMs: number;
}

interface Line {
  readonly robots: readonly MemberIndex[];
  /** The other robots that wait, and those of them that come before this one. */
  readonly all: readonly MemberIndex[];
  readonly before: readonly MemberIndex[];
  /** Since when they have waited although the pad serves no robot; infinite if they do not. */
  readonly stalledAtMs: number;
}

export class Forecasts {
  /** When `announce` must be called again; infinite for never. */
  dueMs = NEVER;
  /** The time of the last `refresh`, and by pad the waiting robots then. */
  refreshedAtMs = 0;
  private lines: readonly Line[] = [];
  private sent: Dated | null = null;
  /** By robot. */
  private readonly heard: (Dated | undefined)[] = [];
  private readonly member: Member;
  private readonly queues: OverheardQueues;
  private readonly settleMs: number;

  constructor(member: Member, queues: OverheardQueues, settleMs: number) {
    this.member = member;
    this.queues = queues;
    this.settleMs = settleMs;
  }

  overhear(from: MemberIndex, message: Message, nowMs: number): void {
    if (message.kind === 'forecast') this.heard[from] = dated(message, nowMs);
    // A forecast from before a visit would make a charged robot seem urgent in its next queue.
    else if (
      message.kind === 'enter' &&
      message.attempt >= DOCKED_ATTEMPTS &&
      !this.heard[from]?.charging
    )
      this.heard[from] = undefined;
  }

  /** The other robot that has its turn at `pad`, if any. */
  occupant(pad: PadIndex): MemberIndex | null {
    const robot = this.member.pads[pad]!.view.served;
    return robot === this.member.facts.self ? null : robot;
  }

  /** The other robots that wait for `pad`, in order. With `isQueued`, only those before this one. */
  waiting(pad: PadIndex, isQueued: boolean): readonly MemberIndex[] {
    return this.lines[pad]?.[isQueued ? 'before' : 'all'] ?? [];
  }

  /** Reads the queues. Waits are estimated as of this call, so that most frames need no decision. */
  refresh(nowMs: number): void {
    const { member, queues } = this;
    this.refreshedAtMs = nowMs;
    this.lines = member.pads.map(({ index, view }) => {
      const robots = queues.at(index, true, nowMs);
      const isMoving = robots.length === 1 || view.served !== null;
      const stalledAtMs = isMoving
        ? NEVER
        : Math.min(this.lines[index]?.stalledAtMs ?? NEVER, nowMs);
      const last = this.lines[index];
      if (last?.robots === robots && last.stalledAtMs === stalledAtMs) return last;
      const position = robots.indexOf(member.facts.self);
      return {
        robots,
        all: robots.toSpliced(position, 1),
        before: robots.slice(0, position),
        stalledAtMs,
      };
    });
  }

  /** Whether the queue has stood still for longer than any lease, so that its length says nothing. */
  isStalled(pad: PadIndex): boolean {
    const stalledMs = this.refreshedAtMs - (this.lines[pad]?.stalledAtMs ?? NEVER);
    return stalledMs > 2 * dockedLeaseOf(this.member.facts.timing);
  }

  /** Null if the robot has not sent a forecast for its present situation. */
  of(robot: MemberIndex, isCharging: boolean, nowMs: number): Prospect | null {
    const known = this.heard[robot];
    if (!known || known.charging !== isCharging) return null;
    const ageMs = nowMs - known.atMs;
    if (ageMs > Math.max(MISSED * usefulMs(known), VALID_SETTLES * this.settleMs)) return null;
    return {
      lastsMs: known.lastsMs === 0 ? null : known.lastsMs - ageMs,
      needsMs: known.needsMs === 0 ? null : Math.max(0, known.needsMs - (isCharging ? ageMs : 0)),
    };
  }

  /** How many robots are `waiting`, plus the occupant. */
  rivals(pad: PadIndex, isQueued: boolean): number {
    return this.waiting(pad, isQueued).length + (this.occupant(pad) === null ? 0 : 1);
  }

  /** Defers a waiting robot's forecast if none can be due yet, which saves computing it. */
  defers(rivals: number, nowMs: number): boolean {
    const { sent } = this;
    if (sent?.charging !== false) return false;
    const soonestMs = sent.atMs + this.minIntervalMs(rivals);
    if (nowMs >= soonestMs) return false;
    this.dueMs = soonestMs;
    return true;
  }

  /** The frame to send now, if any. `rivals` other robots compete for the pad. */
  announce(
    own: Prospect | null,
    charging: boolean,
    rivals: number,
    nowMs: number,
  ): Forecast | null {
    if (own === null) {
      this.sent = null;
      this.dueMs = NEVER;
      return null;
    }
    const encode = (ms: number | null): number =>
      ms === null ? 0 : Math.min(Math.max(Math.round(ms), 1), MAX_MS);
    const times = { lastsMs: encode(own.lastsMs), needsMs: encode(own.needsMs) };
    const forecast = { kind: 'forecast', charging, ...times } as const;
    // The first frame waits too, or it would collide with the frames of the request.
    if (this.sent?.charging !== charging)
      this.sent = { ...forecast, lastsMs: 1, needsMs: 1, atMs: nowMs };
    const { sent } = this;
    const intervalMs = this.intervalMs(forecast, rivals);
    this.dueMs = sent.atMs + Math.min(intervalMs, this.intervalMs(sent, rivals));
    if (nowMs < this.dueMs) return null;
    this.sent = { ...forecast, atMs: nowMs };
    this.dueMs = nowMs + intervalMs;
    return forecast;
  }

  private intervalMs(forecast: Forecast, rivals: number): number {
    return Math.max(this.minIntervalMs(forecast.charging ? 1 : rivals), usefulMs(forecast));
  }

  private minIntervalMs(rivals: number): number {
    const { timing, self } = this.member.facts;
    const airMs = (SLOTS_PER_FORECAST * rivals + self) * timing.slotMs;
    return Math.max(airMs, MIN_SETTLES * this.settleMs);
  }
}

/** After this time a forecast is worth repeating. */
function usefulMs({ charging, lastsMs, needsMs }: Forecast): number {
  return charging ? needsMs / REPEATS.charge : lastsMs / REPEATS.lasts;
}

function dated({ kind, charging, lastsMs, needsMs }: Forecast, atMs: number): Dated {
  return { kind, charging, lastsMs, needsMs, atMs };
}
