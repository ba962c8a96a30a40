/**
 * What a program's dock sensor shows. A stuck switch or an unfinished function returns a constant,
 * so a reading counts only once the function has shown that it follows the robot.
 */

/** A sensor of the dock's current opens when the battery is nearly full. */
const NEARLY_FULL_PERCENT = 90;

export class Contacts {
  /** The last reading; null without the function, or while it keeps failing. */
  raw: boolean | null = null;
  private readonly seen = new Set<boolean | null>();
  /** Whether the program says that it reads a contact switch. */
  private stated: boolean | null = null;
  private isNearlyFull = false;
  private hasConfirmedDocking = false;
  private hasOutlastedUndock = false;

  get isProven(): boolean {
    return this.raw !== null && (this.stated ?? (this.seen.has(true) && this.seen.has(false)));
  }

  /** Also counts a function that may still turn out to be a constant. */
  get areClosed(): boolean {
    return this.raw === true && (this.stated ?? (this.isProven || !this.hasOutlastedUndock));
  }

  /** A sensor of the dock's voltage may stay open until the robot has reported that it `hasArrived`. */
  areOpen(hasArrived: boolean): boolean {
    const mayMislead = this.isNearlyFull || (hasArrived && !this.hasConfirmedDocking);
    return this.raw === false && this.isProven && (this.stated ?? !mayMislead);
  }

  note(raw: boolean | null, stated: boolean | null, percent: number | null): void {
    this.raw = raw;
    this.stated = stated;
    this.seen.add(raw);
    if (percent !== null) this.isNearlyFull = percent >= NEARLY_FULL_PERCENT;
  }

  noteArrival(): void {
    this.hasConfirmedDocking ||= this.raw === true;
  }

  noteDeparture(): void {
    this.hasOutlastedUndock ||= this.raw === true;
  }
}
