/**
 * Throttles battery samples per robot: one every 30 s, or every 10 s if the percentage has changed.
 * Charts stay complete, and a robot that reports ten times a second costs no more than others.
 */

import { RowWriter } from './clock.ts';
import { insertInto } from './rows.ts';

const INSERT = insertInto('samples', 'member, battery');
const UNCHANGED_MS = 30_000;
const CHANGED_MS = 10_000;
const MAX_ROBOTS = 20_000;

/** `atMs` is in running time. */
interface Sample {
  readonly atMs: number;
  readonly percent: number;
}

export class SampleRecorder extends RowWriter {
  /** All by robot. */
  private readonly last = new Map<string, Sample>();
  private readonly heldBack = new Map<string, Sample>();
  /** Of the samples since the last written one, that which differs most from it. */
  private readonly peaks = new Map<string, Sample>();

  /** `percent` is an integer. */
  take(robot: string, percent: number, wallMs: number): void {
    const sample = { atMs: this.clock.runningAt(wallMs), percent };
    const last = this.last.get(robot);
    if (!last && this.last.size >= MAX_ROBOTS) return;
    const isChanged = last?.percent !== percent;
    this.heldBack.delete(robot);
    if (!last || sample.atMs - last.atMs >= (isChanged ? CHANGED_MS : UNCHANGED_MS))
      this.write(robot, sample);
    else if (isChanged) {
      this.heldBack.set(robot, sample);
      const peak = this.peaks.get(robot) ?? last;
      if (Math.abs(percent - last.percent) > Math.abs(peak.percent - last.percent))
        this.peaks.set(robot, sample);
    }
  }

  /** Writes the levels that nothing has followed, such as a robot's last before it went offline. */
  settle(nowMs: number): void {
    for (const [robot, sample] of this.heldBack)
      if (nowMs - sample.atMs >= CHANGED_MS) this.write(robot, sample);
  }

  private write(robot: string, sample: Sample): void {
    const [peak, last = sample] = [this.peaks.get(robot), this.last.get(robot)];
    // Example: a charge ends at 90 %, between two samples of 89 %.
    if (peak && (peak.percent - last.percent) * (peak.percent - sample.percent) > 0)
      this.insert(robot, peak);
    this.insert(robot, sample);
    this.peaks.delete(robot);
    this.heldBack.delete(robot);
    this.last.set(robot, sample);
  }

  private insert(robot: string, { atMs, percent }: Sample): void {
    this.rows.insert('samples', INSERT, this.clock.wallAt(atMs), robot, percent);
  }
}
