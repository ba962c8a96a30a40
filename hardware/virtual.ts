/**
 * Simulated bodies, for the demo and for trying out members without hardware. A virtual body wakes
 * up only when its state changes.
 */

import type { BodyReport, PadReport } from '../src/roles/body.ts';
import { VirtualBody, type VirtualBodyOptions } from '../src/roles/virtual-body.ts';
import type { Alarm, Body, Clock, PadBody } from '../src/runtime/ports.ts';

/**
 * Runs a virtual robot body on the given clock. `onReport` is called on each change of its report.
 */
export function openVirtualBody(
  options: VirtualBodyOptions,
  clock: Clock,
  makeAlarm: (ring: () => void) => Alarm,
  onReport: (report: BodyReport) => void,
): Body {
  const beganMs = clock.nowMs();
  return runVirtualBody(new VirtualBody(options, beganMs), beganMs, clock, makeAlarm, onReport);
}

/** Runs a model that was created at `beganMs`, for a caller that also acts on the model itself. */
export function runVirtualBody(
  model: VirtualBody,
  beganMs: number,
  clock: Clock,
  makeAlarm: (ring: () => void) => Alarm,
  onReport: (report: BodyReport) => void,
): Body {
  // Use `beganMs`: an instant later, the rounded level would already be one percent lower.
  let told = model.report(beganMs);
  const look = (): void => {
    const news = model.news(told, clock.nowMs());
    const nextMs = model.nextChangeMs(clock.nowMs());
    alarm.set(Number.isFinite(nextMs) ? nextMs : null);
    for (const report of news) {
      const changed = report.place !== told.place || report.batteryPercent !== told.batteryPercent;
      told = report;
      if (changed) onReport(report);
    }
  };
  const alarm = makeAlarm(look);
  // Deferred: the caller may not be ready for a report before this returns.
  alarm.set(clock.nowMs());
  return {
    undockMs: model.undockMs,
    report: () => told,
    command(command) {
      model.command(command, clock.nowMs());
      // Deferred, so that the role receives the report as a separate input.
      alarm.set(clock.nowMs());
    },
    async close() {
      alarm.set(null);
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
