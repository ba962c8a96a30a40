/**
 * What a program's `isDocked` shows. A stuck switch or an unfinished function returns a
 * constant, so a reading counts only once the function has shown that it follows the robot.
 */

/** A shorter change of the contacts, or failure to read them, is a glitch. */
export const GLITCH_MS = 2000;

export class Contacts {
  /** The last reading; null without the function, or while it keeps failing. */
  private reading: boolean | null = null;
  private changedAtMs = 0;
  private readonly seen = new Set<boolean | null>();
  private hasConfirmedDocking = false;
  private hasOutlastedUndock = false;
  /** The program's own `roostDockSensor`. */
  private stated: boolean | null = null;

  get isProven(): boolean {
    return this.stated ?? (this.reading !== null && this.seen.has(true) && this.seen.has(false));
  }

  get isClosed(): boolean {
    return this.reading === true && this.isProven;
  }

  /** Also counts a function that may still turn out to be a constant. */
  get seemsClosed(): boolean {
    return this.isClosed || (this.reading === true && (this.stated ?? !this.hasOutlastedUndock));
  }

  /** A sensor of the dock's voltage may stay open until the robot has reported its arrival. */
  get isOpen(): boolean {
    return this.reading === false && this.isProven && (this.stated ?? this.hasConfirmedDocking);
  }

  reads(value: boolean | null): boolean {
    return this.reading === value;
  }

  isSteady(nowMs: number): boolean {
    return nowMs - this.changedAtMs >= GLITCH_MS;
  }

  /** Returns whether the reading has changed. */
  note(reading: boolean | null, nowMs: number): boolean {
    if (reading === this.reading) return false;
    this.reading = reading;
    this.changedAtMs = nowMs;
    this.seen.add(reading);
    return true;
  }

  noteArrival(): void {
    this.hasConfirmedDocking ||= this.reading === true;
  }

  noteDeparture(): void {
    this.hasOutlastedUndock ||= this.reading === true;
  }

  noteStatement(isSensor: boolean | null): void {
    this.stated = isSensor;
  }
}
