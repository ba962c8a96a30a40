/**
 * Tracks a robot's dock state from its program's reports and the commands sent to it. Pure.
 *
 * Reports are trusted, with two exceptions. A report that crossed a command in transit is stale.
 * And a program that restarted while the robot was on a pad may not know that, so the robot is
 * `away` only if the program reports it after a `leave`.
 */

import type { Place } from '../../src/roles/body.ts';

/** Longer than a line's transit time plus the program's time to handle the previous one. */
export const CROSSING_MS = 300;

export class RobotPlace {
  /** Initially `docked`, because the robot may be on a pad. */
  place: Place = 'docked';
  /** The robot may be on a pad, whatever its program reports. */
  private inDoubt: boolean;
  private told: 'approaching' | 'leaving' | null = null;
  private crossingUntilMs: number | null = null;
  /** The last state that was ignored because it may have crossed a command. */
  ignored: Place | null = null;

  private readonly crossingMs: number;

  /** `wasAtPad` means that the previous incarnation left the robot on or near a pad. */
  constructor(wasAtPad: boolean, crossingMs: number) {
    this.inDoubt = wasAtPad;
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
    if (this.told !== 'leaving') this.order('leaving', nowMs);
  }

  /** The approach was cancelled before it was sent to the program. */
  cancelApproach(placeBefore: Place): void {
    if (this.place === 'approaching') this.place = placeBefore;
    this.told = null;
    this.crossingUntilMs = null;
  }

  /** Ends the crossing window once it has expired. Later reports reflect the command. */
  tick(nowMs: number): void {
    if (this.crossingUntilMs !== null && nowMs >= this.crossingUntilMs) this.crossingUntilMs = null;
  }

  /** The program has exited, and its successor will start without its state. */
  lost(): void {
    this.ignored = null;
    this.crossingUntilMs = null;
    this.told = null;
    if (this.place !== 'away') this.inDoubt = true;
  }

  hear(said: Place): void {
    if (this.crossingUntilMs !== null) {
      this.ignored = said;
      if (!follows(said, this.told)) return;
      this.crossingUntilMs = null;
    }
    this.ignored = null;
    if (said !== 'away') this.place = said;
    else if (this.inDoubt && this.told !== 'leaving') this.place = 'leaving';
    else {
      this.place = 'away';
      this.inDoubt = false;
      this.told = null;
    }
  }

  private order(told: 'approaching' | 'leaving', nowMs: number): void {
    this.place = told;
    this.told = told;
    this.crossingUntilMs = this.crossingMs > 0 ? nowMs + this.crossingMs : null;
    this.ignored = null;
  }
}

/** Whether only a program that has received the command would report this. */
function follows(said: Place, told: 'approaching' | 'leaving' | null): boolean {
  return said === told || (told === 'approaching' && said === 'docked');
}
