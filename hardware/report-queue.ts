/**
 * The reports that a robot's body has yet to deliver to its role.
 *
 * A body delivers from a timer, never from within a command, so its state may change several times
 * in between. The role must see every change of place and of fault: an approach that fails before
 * the timer fires would otherwise look as if it had not started, and the robot would hold the pad
 * forever. For everything else, the latest value is enough.
 */

import { isDeepStrictEqual } from 'node:util';
import type { BodyReport } from '../src/roles/index.ts';

export class ReportQueue {
  private readonly pending: BodyReport[] = [];
  private delivered: BodyReport;

  /** `known` is the report that the role starts from. */
  constructor(known: BodyReport) {
    this.delivered = known;
  }

  add(report: BodyReport): void {
    const last = this.pending.at(-1);
    if (last?.place === report.place && last.fault === report.fault) this.pending.pop();
    this.pending.push(report);
  }

  /** Reports that are added by `onReport` itself wait for the next call. */
  deliver(onReport: (report: BodyReport) => void): void {
    for (const report of this.pending.splice(0)) {
      if (isDeepStrictEqual(report, this.delivered)) continue;
      this.delivered = report;
      onReport(report);
    }
  }
}
