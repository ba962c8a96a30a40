/**
 * Tracks a robot's dock state from its program's reports and the commands sent to it. Pure.
 *
 * Reports are trusted, with two exceptions. A report that crossed a command in transit is stale.
 * And a program that restarted while the robot was on a pad may not know that, so the robot is
 * `away` only if the program reports it after a `leave`, or after it has reported `docked`. What
 * follows from all that is the robot's memory, which other evidence outranks (lane-evidence.ts).
 */

import type { DockState } from '../../src/roles/index.ts';

/** Longer than a line's transit time plus the program's time to handle the previous one. */
export const CROSSING_MS = 300;

export class DockStateTracker {
  /** Initially `docked`, because the robot may be on a pad. */
  place: DockState = 'docked';
  /** The robot may be on a pad, whatever its program reports. */
  private inDoubt: boolean;
  /** The robot was left docked, and has not moved since, as far as Roost or its program knows. */
  private isKnownDocked: boolean;
  /** Since Roost started, the program has reported at most `away`, and was not told to move. */
  isGuess: boolean;
  private commanded: 'approaching' | 'leaving' | null = null;
  private crossingUntilMs: number | null = null;
  /** The last state that was ignored because it may have crossed a command. */
  ignored: DockState | null = null;

  private readonly crossingMs: number;

  /** `wasAtPad` means that the previous incarnation left the robot on or near a pad. */
  constructor(wasAtPad: boolean, crossingMs: number, startsDocked = false) {
    this.isKnownDocked = startsDocked;
    this.inDoubt = wasAtPad;
    this.isGuess = !startsDocked;
    this.crossingMs = crossingMs;
  }

  /** When to poll the program again, because its last report may have crossed a command. */
  get askAtMs(): number | null {
    return this.ignored !== null ? this.crossingUntilMs : null;
  }

  approach(nowMs: number): void {
    this.order('approaching', nowMs);
  }

  /** A repeated command changes nothing: a robot that refused the first is still docked. */
  leave(nowMs: number): void {
    this.isGuess = false;
    if (this.commanded !== 'leaving') this.order('leaving', nowMs);
  }

  /** The approach was cancelled before it was sent to the program. */
  cancelApproach(stateBefore: DockState): void {
    if (this.place === 'approaching') this.place = stateBefore;
    this.commanded = null;
    this.crossingUntilMs = null;
  }

  /** Ends the crossing window once it has expired. Later reports reflect the command. */
  tick(nowMs: number): void {
    if (this.crossingUntilMs !== null && nowMs >= this.crossingUntilMs) this.crossingUntilMs = null;
  }

  /** A docked robot stays docked, although its next program may not know that. */
  keepDocked(): void {
    this.isKnownDocked = this.place === 'docked';
  }

  /** Better evidence shows that the robot is clear of the pads. */
  forget(): void {
    this.place = 'away';
    this.inDoubt = this.isKnownDocked = this.isGuess = false;
    this.commanded = this.crossingUntilMs = this.ignored = null;
  }

  /** The program has exited, and its successor will start without its state. */
  lost(): void {
    this.ignored = null;
    this.crossingUntilMs = null;
    this.commanded = null;
    if (this.place !== 'away') this.inDoubt = true;
  }

  hear(reported: DockState): void {
    if (this.isKnownDocked && reported === 'away') return;
    this.isKnownDocked = false;
    this.isGuess &&= reported === 'away';
    if (this.crossingUntilMs !== null) {
      this.ignored = reported;
      if (!follows(reported, this.commanded)) return;
      this.crossingUntilMs = null;
    }
    this.ignored = null;
    // A robot with a fault gets no `leave`, and would block its pad after it was carried away.
    if (reported === 'docked') this.inDoubt = false;
    if (reported !== 'away') this.place = reported;
    else if (this.inDoubt && this.commanded !== 'leaving') this.place = 'leaving';
    else {
      this.place = 'away';
      this.inDoubt = false;
      this.commanded = null;
    }
  }

  private order(commanded: 'approaching' | 'leaving', nowMs: number): void {
    this.place = commanded;
    this.isKnownDocked = false;
    this.commanded = commanded;
    this.crossingUntilMs = this.crossingMs > 0 ? nowMs + this.crossingMs : null;
    this.ignored = null;
  }
}

/** Whether only a program that has received the command would report this. */
function follows(reported: DockState, commanded: 'approaching' | 'leaving' | null): boolean {
  return reported === commanded || (commanded === 'approaching' && reported === 'docked');
}
