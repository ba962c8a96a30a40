/** What a member knows about the progress of its saves (docs/protocol.md, "Slow and failed disks"). */

/** The runtime reports each change while the disk is slow or has failed, and its recovery. */
export interface DiskReport {
  /** How many of this process's saves are on disk. */
  readonly saved: number;
  readonly isSlow: boolean;
  /** The duration of the last save if it was slow, or else 0. */
  readonly saveMs: number;
  /** Why the disk cannot be written, as text for the operator; null if it can. */
  readonly error: string | null;
}

export class Saves {
  /** The number of the last save that was requested. */
  newestSave = 0;
  /** Null while the disk is healthy. */
  private report: DiskReport | null = null;

  count(): void {
    this.newestSave += 1;
  }

  noteReport(report: DiskReport): void {
    this.report = report.isSlow || report.error !== null ? report : null;
  }

  get haveFailed(): boolean {
    return this.report !== null && this.report.error !== null;
  }

  /** A slow disk is writing, so a promise that is made now would leave late. */
  get areBehind(): boolean {
    return this.report?.error === null && this.report.saved < this.newestSave;
  }

  get durationMs(): number {
    return this.report?.saveMs ?? 0;
  }

  /** Whether a frame that depends only on this save should overtake the later saves. */
  mayOvertake(save: number): boolean {
    return this.report !== null && save <= this.report.saved;
  }
}
