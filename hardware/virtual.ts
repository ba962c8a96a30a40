/**
 * Simulated bodies, for the demo and for trying out members without hardware. A virtual body wakes
 * up only when its state changes.
 */

import type { BodyReport, PadReport } from '../src/roles/index.ts';
import { placeFrom, VirtualBody, type VirtualBodyOptions } from '../src/roles/index.ts';
import type { Body, Clock, PadBody, Timer } from '../src/runtime/ports.ts';

/** In simulated time: long enough to finish any move, and too short for the battery to jump. */
const MAX_LATE_MS = 60_000;

/**
 * Runs a virtual robot body on the given clock. `onReport` is called on each change of its report.
 */
export function openVirtualBody(
  options: VirtualBodyOptions,
  clock: Clock,
  makeTimer: (fire: () => void) => Timer,
  onReport: (report: BodyReport) => void,
): Body {
  const time = pausingTime(clock, makeTimer, MAX_LATE_MS / options.speed);
  const beganMs = time.nowMs();
  return runVirtualBody(new VirtualBody(options, beganMs), beganMs, time, time.makeTimer, onReport);
}

/**
 * A clock with one timer, which pauses while that timer is more than `maxLateMs` overdue. Otherwise,
 * a short stall of the process would cost a fast body hours.
 */
function pausingTime(clock: Clock, makeTimer: (fire: () => void) => Timer, maxLateMs: number) {
  const never = Number.POSITIVE_INFINITY;
  let pausedMs = 0;
  let pausesAtMs = never;
  let hasFired = false;
  return {
    nowMs(): number {
      const realMs = clock.nowMs();
      pausedMs = Math.max(pausedMs, realMs - pausesAtMs);
      return realMs - pausedMs;
    },
    makeTimer(fire: () => void): Timer {
      const timer = makeTimer(() => {
        hasFired = true;
        fire();
      });
      return {
        set(atMs) {
          // Setting an overdue timer again must not postpone the pause.
          pausesAtMs = Math.min((atMs ?? never) + maxLateMs, hasFired ? never : pausesAtMs);
          hasFired = false;
          timer.set(atMs === null ? null : atMs + pausedMs);
        },
      };
    },
  };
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
    report: () => lastReport,
    command(command) {
      const nowMs = clock.nowMs();
      model.command(command, nowMs);
      if (command.do === 'stop' && command.moved) carry(model, nowMs);
      // Deferred, so that the role receives the report as a separate input.
      timer.set(clock.nowMs());
    },
    async close() {
      timer.set(null);
    },
  };
}

function carry(model: VirtualBody, nowMs: number): void {
  const remembered = model.report(nowMs).place;
  const hasContact = model.isOnContacts(nowMs);
  const place = placeFrom({ hasContact, isInLane: null, isMoved: true, remembered });
  if (place === 'docked') model.putOnPad(nowMs);
  else if (place !== remembered) model.carryAway(nowMs);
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
