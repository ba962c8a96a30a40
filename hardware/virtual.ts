/**
 * Simulated bodies, for the demo and for trying out members without hardware. A virtual body wakes
 * up only when its state changes.
 */

import type { BodyReport, PadReport } from '../src/roles/index.ts';
import { VirtualBody, type VirtualBodyOptions } from '../src/roles/index.ts';
import type { Body, Clock, PadBody, Timer } from '../src/runtime/ports.ts';

/**
 * Runs a virtual robot body on the given clock. `onReport` is called on each change of its report.
 */
export function openVirtualBody(
  options: VirtualBodyOptions,
  clock: Clock,
  makeTimer: (fire: () => void) => Timer,
  onReport: (report: BodyReport) => void,
): Body {
  const beganMs = clock.nowMs();
  return runVirtualBody(new VirtualBody(options, beganMs), beganMs, clock, makeTimer, onReport);
}

/** Runs a model that was created at `beganMs`, for a caller that also acts on the model itself. */
export function runVirtualBody(
  model: VirtualBody,
  beganMs: number,
  clock: Clock,
  makeTimer: (fire: () => void) => Timer,
  onReport: (report: BodyReport) => void,
): Body {
  // Use `beganMs`: an instant later, the rounded level would already be one percent lower.
  let lastReport = model.report(beganMs);
  const update = (): void => {
    // One reading: a change during a stall between two readings would never be reported.
    const nowMs = clock.nowMs();
    const reports = model.reportsSince(lastReport, nowMs);
    const nextMs = model.nextChangeMs(nowMs);
    timer.set(Number.isFinite(nextMs) ? nextMs : null);
    for (const report of reports) {
      const changed =
        report.place !== lastReport.place || report.batteryPercent !== lastReport.batteryPercent;
      lastReport = report;
      if (changed) onReport(report);
    }
  };
  const timer = makeTimer(update);
  // Deferred: the caller may not be ready for a report before this returns.
  timer.set(clock.nowMs());
  return {
    undockMs: model.undockMs,
    // After a stall of the process, a fast virtual battery would look like a voltage gauge.
    isGaugeExact: true,
    report: () => lastReport,
    command(command) {
      model.command(command, clock.nowMs());
      // Deferred, so that the role receives the report as a separate input.
      timer.set(clock.nowMs());
    },
    async close() {
      timer.set(null);
    },
  };
}

/** A virtual pad, with no real relay and no contact sensor. */
export function openVirtualPad(): PadBody {
  const report: PadReport = { contact: null, fault: null, alarm: null };
  return {
    report: () => report,
    command() {},
    async close() {},
  };
}
