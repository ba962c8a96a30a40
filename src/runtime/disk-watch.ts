/** Measures a member's saves, and tells its role while the disk is slow or has failed. */
import type { DiskReport, Durable } from '../protocol/index.ts';
import type { StateStore } from './durable-file.ts';
import type { TimePorts, Timer } from './ports.ts';

/** The protocol's ordinary back-off covers quicker saves. */
const SLOW_MS = 400;
/** A disk that completes no save for this long has failed, even without an error. */
const HUNG_MS = 60_000;
const HUNG = `a save has not finished after ${HUNG_MS / 1000} s`;

interface DiskWatchPorts extends TimePorts {
  readonly store: StateStore;
  onReport(report: DiskReport): void;
}

export class DiskWatch implements StateStore {
  private readonly ports: DiskWatchPorts;
  private readonly timer: Timer;
  private requested = 0;
  private saved = 0;
  /** When the running write began, and the newest save that it contains. */
  private write = { sinceMs: 0, save: 0, hasFailed: false };
  /** The duration of the last write if it was slow, or else 0. */
  private saveMs = 0;
  /** By file. */
  private readonly errors = new Map<string, string>();
  private wasHealthy = true;

  constructor(ports: DiskWatchPorts) {
    this.ports = ports;
    this.timer = ports.makeTimer(() => this.report());
  }

  save(durable: Durable): PromiseLike<void> {
    const save = ++this.requested;
    if (save === this.saved + 1) this.beginWrite();
    const saving = this.ports.store.save(durable);
    return {
      // biome-ignore lint/suspicious/noThenProperty: the caller must release its frames before the report.
      then: (done, failed) =>
        saving.then(() => {
          const result = done?.();
          this.noteSaved(save);
          return result as never;
        }, failed),
    };
  }

  /** Why saving one of the member's files fails; null once it works again. */
  setError(file: string, error: string | null): void {
    if (error === null) this.errors.delete(file);
    else this.errors.set(file, error);
    this.write.hasFailed ||= error !== null;
    this.report();
  }

  close(): void {
    this.timer.set(null);
  }

  private beginWrite(): void {
    const sinceMs = this.ports.clock.nowMs();
    this.write = { sinceMs, save: this.requested, hasFailed: false };
    this.timer.set(sinceMs + (this.saveMs > 0 ? 0 : SLOW_MS));
  }

  private noteSaved(save: number): void {
    this.saved = save;
    if (save < this.write.save) return;
    const tookMs = this.ports.clock.nowMs() - this.write.sinceMs;
    // The time until a repair says nothing about the speed of the disk.
    this.saveMs = tookMs < SLOW_MS || tookMs >= HUNG_MS || this.write.hasFailed ? 0 : tookMs;
    if (save < this.requested) this.beginWrite();
    this.report();
  }

  private report(): void {
    const { saved, saveMs, write, ports } = this;
    const nowMs = ports.clock.nowMs();
    const sinceMs = saved < this.requested ? write.sinceMs : Number.POSITIVE_INFINITY;
    const limits = [sinceMs + SLOW_MS, sinceMs + HUNG_MS] as const;
    this.timer.set(limits.find((atMs) => atMs > nowMs && Number.isFinite(atMs)) ?? null);
    const error = this.errors.values().next().value ?? (nowMs >= limits[1] ? HUNG : null);
    const isSlow = saveMs > 0 || nowMs >= limits[0];
    const isHealthy = !isSlow && error === null;
    if (isHealthy && this.wasHealthy) return;
    this.wasHealthy = isHealthy;
    ports.onReport({ saved, isSlow, saveMs, error });
  }
}
