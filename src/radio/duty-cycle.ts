/**
 * Air time accounting for several stations, in fixed windows (ETSI EN 300 220-1: a share of one
 * observation period, usually an hour). A member limits its own sending with duty-budget.ts.
 */
import type { DutyCycleRule } from './profile.ts';

export class DutyCycle {
  private readonly budgetMs: number;
  private readonly windowMs: number;
  private readonly usedMs: Float64Array;
  /** For each station, the index of the window that `usedMs` refers to. */
  private readonly windows: Float64Array;

  constructor(stations: number, { share, windowMs }: DutyCycleRule) {
    this.budgetMs = share * windowMs;
    this.windowMs = windowMs;
    this.usedMs = new Float64Array(stations);
    this.windows = new Float64Array(stations);
  }

  /** Deducts air time from the station's budget. Returns false if too little is left. */
  spend(station: number, nowMs: number, airMs: number): boolean {
    this.advanceWindow(station, nowMs);
    if (this.usedMs[station]! + airMs > this.budgetMs) return false;
    this.usedMs[station]! += airMs;
    return true;
  }

  /** Uses up the station's budget for the current window. */
  exhaust(station: number, nowMs: number): void {
    this.advanceWindow(station, nowMs);
    this.usedMs[station] = this.budgetMs;
  }

  /** Restores the station's full budget for the current window. */
  refill(station: number, nowMs: number): void {
    this.advanceWindow(station, nowMs);
    this.usedMs[station] = 0;
  }

  private advanceWindow(station: number, nowMs: number): void {
    const window = Math.floor(nowMs / this.windowMs);
    if (this.windows[station] === window) return;
    this.windows[station] = window;
    this.usedMs[station] = 0;
  }
}
