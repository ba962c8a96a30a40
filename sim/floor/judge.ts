/** Judges a run by the engine's contacts and the true charge, and not by what robots report. */
import { type DockFindings, DockWatch, type Handover, type Intentions } from './dock-watch.ts';
import type { Collision, Room } from './room.ts';

export interface FloorFailure {
  readonly code: 'contact-in-lane' | 'sent-onto-robot' | 'blocked-without-alarm' | 'battery-empty';
  readonly atSeconds: number;
  readonly text: string;
}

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

/** Two robots that rub against each other part and touch many times. */
const SAME_CONTACT_MS = 3000;

export class Judge {
  private readonly room: Room;
  private readonly docks: readonly DockWatch[];
  private readonly contacts = { inLanes: 0, elsewhere: 0, withWalls: 0 };
  private readonly touchedAtMs = new Map<string, number>();
  private readonly emptied = new Set<string>();
  private readonly failures: FloorFailure[] = [];
  private readonly findings: DockFindings = {
    charges: 0,
    blockedMs: 0,
    emptyMs: 0,
    handovers: [],
    fail: (code, text) => this.fail(code, text),
  };

  constructor(room: Room) {
    this.room = room;
    const rovers = [...room.rovers.values()];
    this.docks = [...room.layout.docks.keys()].map(
      (pad) => new DockWatch(pad, rovers, this.findings),
    );
  }

  get summary(): FloorSummary {
    const { charges, blockedMs, emptyMs, handovers } = this.findings;
    return {
      charges,
      contacts: { ...this.contacts },
      blockedSeconds: blockedMs / 1000,
      emptySeconds: emptyMs / 1000,
      handovers: [...handovers],
      failures: [...this.failures],
    };
  }

  /** Advances the room by one step. */
  step(intentions: Intentions): void {
    const { room, emptied } = this;
    for (const collision of room.step()) this.noteCollision(collision);
    for (const dock of this.docks) dock.step(intentions, room.nowMs);
    for (const { id, pack } of room.rovers.values()) {
      if (pack.percent > 0 || emptied.has(id)) continue;
      emptied.add(id);
      this.fail('battery-empty', `the battery of ${id} ran empty`);
    }
  }

  private noteCollision([rover, other]: Collision): void {
    const { nowMs } = this.room;
    const [lane] = other ? [...rover.lanes, ...other.lanes] : [];
    const where = lane ? 'inLanes' : other ? 'elsewhere' : 'withWalls';
    const pair = [rover.id, other?.id].sort().join(' and ');
    const lastMs = this.touchedAtMs.get(pair + where) ?? -SAME_CONTACT_MS;
    this.touchedAtMs.set(pair + where, nowMs);
    if (nowMs - lastMs < SAME_CONTACT_MS) return;
    this.contacts[where] += 1;
    if (lane) this.fail('contact-in-lane', `${pair} touched in the lane of ${lane}`);
  }

  private fail(code: FloorFailure['code'], text: string): void {
    this.failures.push({ code, atSeconds: Math.round(this.room.nowMs / 1000), text });
  }
}
