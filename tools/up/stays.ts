/** Stays on one pad, as the robots tell them: whether two were there at once is seen by their times, since news may overtake. */

import type { TraceRecord } from '../../src/runtime/trace.ts';

interface Stay {
  readonly robot: string;
  readonly fromMs: number;
  /** Of the lease, until the robot says that it has left. */
  untilMs: number;
  left: boolean;
}

/** Later news than that many stays is not waited for. */
const KEPT = 16;

export class Stays {
  private readonly stays: Stay[] = [];
  private counted = 0;

  /** Takes what a robot says of its stay. */
  take({ event, from: robot, mono, until }: TraceRecord): void {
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

  /** The robot's `exit` may be missing: it is known to have believed in its lease only until then. */
  cutShort(robot: string, atMs: number): void {
    const stay = this.stays.findLast((one) => one.robot === robot);
    if (stay && !stay.left) stay.untilMs = Math.min(stay.untilMs, atMs);
  }

  /** Times that two robots believed to be here at once. */
  get overlaps(): number {
    const later = (index: number) => this.stays.slice(index + 1);
    return this.stays.reduce(
      (sum, stay, index) => sum + overlaps(stay, later(index)),
      this.counted,
    );
  }
}

function overlaps({ robot, fromMs, untilMs }: Stay, others: readonly Stay[]): number {
  return others.filter(
    (other) => other.robot !== robot && other.fromMs < untilMs && fromMs < other.untilMs,
  ).length;
}
