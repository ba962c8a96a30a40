/**
 * Throttles battery samples per robot: one every 30 s, or every 10 s if the percentage has changed.
 * Charts stay complete, and a robot that reports ten times a second costs no more than others.
 */

const EVERY_MS = 30_000;
const CHANGED_EVERY_MS = 10_000;
const MAX_ROBOTS = 20_000;

export class Samples {
  private readonly last = new Map<string, { readonly atMs: number; readonly percent: number }>();

  /** Whether to write this sample. `percent` is an integer. */
  isWorth(robot: string, percent: number, atMs: number): boolean {
    const last = this.last.get(robot);
    if (!last && this.last.size >= MAX_ROBOTS) return false;
    if (last) {
      const sinceMs = atMs - last.atMs;
      // A negative interval means that the clock was set back: start over.
      const soon = last.percent === percent ? EVERY_MS : CHANGED_EVERY_MS;
      if (sinceMs >= 0 && sinceMs < soon) return false;
    }
    this.last.set(robot, { atMs, percent });
    return true;
  }
}
