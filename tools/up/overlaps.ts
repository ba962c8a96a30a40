/**
 * Counts overlapping stays on one pad. Compares the robots' timestamps, because events may arrive
 * out of order.
 */

import type { EventRecord } from '../../src/runtime/trace.ts';

interface LeaseSpan {
  readonly robot: string;
  readonly fromMs: number;
  /** The end of the lease, until the robot reports that it has left. */
  untilMs: number;
  left: boolean;
}

/** Events about older stays are ignored. */
const KEPT = 16;

export class OverlapCounter {
  private readonly stays: LeaseSpan[] = [];
  private counted = 0;

  /** Takes a robot's `enter`, `renew` or `exit` event. */
  take({ event, from: robot, mono, until }: EventRecord): void {
    if (event === 'enter') {
      this.stays.push({ robot, fromMs: mono, untilMs: Number(until), left: false });
      if (this.stays.length > KEPT) this.counted += overlaps(this.stays.shift()!, this.stays);
      return;
    }
    const stay = this.stays.findLast((one) => one.robot === robot && one.fromMs <= mono);
    if (stay === undefined || stay.left) return;
    stay.untilMs = event === 'exit' ? mono : Number(until);
    stay.left = event === 'exit';
  }

  /**
   * Ends a stay whose `exit` may be lost, at the last time that the robot is known to have held its
   * lease.
   */
  cutShort(robot: string, atMs: number): void {
    const stay = this.stays.findLast((one) => one.robot === robot);
    if (stay && !stay.left) stay.untilMs = Math.min(stay.untilMs, atMs);
  }

  /** How often two robots held this pad at once. */
  get overlaps(): number {
    const later = (index: number) => this.stays.slice(index + 1);
    return this.stays.reduce(
      (sum, stay, index) => sum + overlaps(stay, later(index)),
      this.counted,
    );
  }
}

function overlaps({ robot, fromMs, untilMs }: LeaseSpan, others: readonly LeaseSpan[]): number {
  return others.filter(
    (other) => other.robot !== robot && other.fromMs < untilMs && fromMs < other.untilMs,
  ).length;
}
