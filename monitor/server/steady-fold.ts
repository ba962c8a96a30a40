/**
 * Shields a fold from steps of the wall clock, as when a board without a real-time clock starts in
 * the past or a laptop wakes up.
 *
 * The inner fold gets a time without steps, so alarms, waits and ages continue. All times in its
 * output, including those before a step, are shifted to the current wall clock. After a step the
 * whole view is sent again.
 */
import type { Fix } from '../../src/protocol/fix.ts';
import type { PlannedCommand } from '../view/fold/caveats.ts';
import type { ExpiringCertificate } from '../view/fold/condition.ts';
import type { SwarmFold } from '../view/fold.ts';
import type { Changes, FoldRecords, Recollection } from '../view/records.ts';
import type { Measurement, Telemetry } from '../view/telemetry.ts';
import type { AlarmView, MonitorView, SwarmView } from '../view/view.ts';
import type { HistoryFrame } from '../view/wire.ts';

/** More than clock slewing, or a busy machine's delay between reading the two clocks. */
const STEP_MS = 500;

export class SteadyFold {
  private readonly fold: SwarmFold;
  private readonly monoMs: () => number;
  private last: { readonly wallMs: number; readonly monoMs: number } | null = null;
  /** The sum of all steps: how far the wall clock is ahead of the inner fold's time. */
  private aheadMs = 0;
  private hasStepped = false;

  /** `monoMs` must keep running while the machine sleeps, or sleep would look like a step. */
  constructor(fold: SwarmFold, monoMs: () => number) {
    this.fold = fold;
    this.monoMs = monoMs;
  }

  take(telemetry: Telemetry, atMs: number): Measurement | null {
    return this.fold.take(telemetry, this.steady(atMs));
  }

  takeFrame(frame: HistoryFrame): void {
    this.fold.takeFrame({ ...frame, atMs: this.steady(frame.atMs) });
  }

  setBroker(up: boolean, reason: string | null, atMs: number): void {
    this.fold.setBroker(up, reason, this.steady(atMs));
  }

  setCertificate(certificate: ExpiringCertificate | null): void {
    this.fold.setCertificate(certificate);
  }

  setMonitor(monitor: Partial<MonitorView>): void {
    this.fold.setMonitor(monitor);
  }

  tick(atMs: number, evaluateMs?: number): void {
    this.fold.tick(this.steady(atMs), evaluateMs);
  }

  view(): SwarmView {
    return this.shown(this.fold.view());
  }

  allAlarms(): readonly AlarmView[] {
    return this.shown(this.fold.allAlarms());
  }

  caveatOf(command: PlannedCommand): Fix | null {
    return this.fold.caveatOf(command);
  }

  awaitedMembers(): string[] {
    return this.fold.awaitedMembers();
  }

  recall(recollection: Recollection): void {
    this.fold.recall(recollection);
  }

  records(atMs: number): FoldRecords {
    this.steady(atMs);
    const records = this.fold.records();
    return { ...records, stays: this.shown(records.stays) };
  }

  changes(): Changes | null {
    const changes = this.fold.changes();
    if (!this.hasStepped) return changes === null ? null : this.shown(changes);
    this.hasStepped = false;
    // Merge in the changes, because only they list the removed records.
    const { schemaVersion: _, swarm: __, ...all } = this.fold.view();
    const { robots, pads, zones } = changes ?? {};
    return this.shown({
      ...all,
      robots: { ...robots, ...all.robots },
      pads: { ...pads, ...all.pads },
      zones: { ...zones, ...all.zones },
    });
  }

  private steady(wallMs: number): number {
    const monoMs = this.monoMs();
    const { last } = this;
    const stepMs = last === null ? 0 : wallMs - last.wallMs - (monoMs - last.monoMs);
    this.last = { wallMs, monoMs };
    if (Math.abs(stepMs) > STEP_MS) {
      this.aheadMs += stepMs;
      this.hasStepped = true;
      this.fold.noteClockStep(stepMs);
    }
    return wallMs - this.aheadMs;
  }

  private shown<T>(view: T): T {
    return this.aheadMs === 0 ? view : (moved(view, this.aheadMs) as T);
  }
}

/** Matches the names of timestamps, but not of durations. History times are already wall-clock. */
const MOMENT = /^(?:atMs|sinceMs|(?!history)\w+(?:AtMs|SinceMs))$/;

function moved(value: unknown, byMs: number): unknown {
  if (Array.isArray(value)) return value.map((one) => moved(one, byMs));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, one]) => {
      if (typeof one !== 'number') return [key, moved(one, byMs)];
      if (MOMENT.test(key)) return [key, Math.round(one + byMs)];
      // How far a member's clock is ahead of the wall clock.
      return [key, key === 'offsetMs' ? Math.round(one - byMs) : one];
    }),
  );
}
