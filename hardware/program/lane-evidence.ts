/**
 * Collects the evidence that outranks a program's memory of its place: its sensors, and a person's
 * statement. Pure.
 */

import { type DockState, placeFrom } from '../../src/roles/index.ts';
import type { RobotFields } from './messages.ts';

/** After `stop`, a robot has come to rest and has read its lane sensor within this time. */
const STOPPING_MS = 1000;
/** A program that was driving gets this long to report its contacts before a statement applies. */
const CONTACTS_MS = 500;
const NEVER = Number.POSITIVE_INFINITY;

/** A program that does not say where `docked` comes from may have a switch. */
export function hasContact({ place, roostDockSensor }: RobotFields): boolean {
  return place === 'docked' && roostDockSensor !== false;
}

export class LaneEvidence {
  /** From this time on, the robot is clear until it moves, whatever its program remembers. */
  private movedAtMs: number;
  /** From this time on, the robot is not driving to a pad or away from one. */
  private restsAtMs = NEVER;
  private lastOrder: string | null = null;
  private lastPlace: DockState | null = null;

  /** `isMoved`: an earlier process could not tell the program. */
  constructor(isMoved: boolean) {
    this.movedAtMs = isMoved ? -NEVER : NEVER;
  }

  get isMoved(): boolean {
    return this.movedAtMs < NEVER;
  }

  /** When `weigh` may change without a new report. */
  dueMs(nowMs: number): number | null {
    const dueMs = Math.min(...[this.movedAtMs, this.restsAtMs].filter((ms) => ms > nowMs));
    return dueMs === NEVER ? null : dueMs;
  }

  noteStatement(nowMs: number): void {
    this.movedAtMs = Math.min(this.movedAtMs, nowMs + CONTACTS_MS);
  }

  /** A departure may go on beyond the lane, so it counts as over only when it is overdue. */
  noteOrder(order: string, leaveMs: number, nowMs: number): void {
    if (order === 'approach') this.movedAtMs = NEVER;
    if (order === this.lastOrder) return;
    this.lastOrder = order;
    this.restsAtMs = nowMs + (order === 'stop' ? STOPPING_MS : order === 'leave' ? leaveMs : NEVER);
  }

  /** The statement has done its job once the program agrees, or sets out by itself. */
  hear(place: DockState, isAccepted: boolean): void {
    const hasSetOut = place !== 'leaving' && place !== (this.lastPlace ?? place);
    if (place === 'away' ? isAccepted : hasSetOut) this.movedAtMs = NEVER;
    this.lastPlace = place;
  }

  /** The program has exited, and its successor may remember another place. */
  lost(): void {
    this.lastPlace = null;
  }

  /** Returns whether the robot is clear whatever it remembers. `current` is empty without a program. */
  weigh(current: RobotFields, nowMs: number): boolean {
    const { roostInLane = null, place } = current;
    const isAtRest = nowMs >= this.restsAtMs || (place === 'away' && this.lastOrder !== 'approach');
    const sensed = {
      hasContact: hasContact(current),
      isInLane: roostInLane || isAtRest ? roostInLane : null,
    };
    const isMoved = nowMs >= this.movedAtMs;
    const isClear = placeFrom({ ...sensed, isMoved, remembered: 'leaving' }) === 'away';
    if (isClear && place !== 'away') this.movedAtMs = Math.min(this.movedAtMs, nowMs);
    else if (!isClear && isMoved) this.movedAtMs = NEVER;
    return isClear;
  }
}
