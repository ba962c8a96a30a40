/** Tracks the reasons for which the monitor dropped messages in the last minute. */
import { DROP_REASONS } from '../telemetry.ts';

const WINDOW_MS = 60_000;

export class HostileInput {
  private readonly counts = new Map<string, number>();
  private readonly grownAtMs = new Map<string, number>();

  /** Only `DROP_REASONS` count. Other reasons, such as overload, are not the sender's fault. */
  note(dropped: Readonly<Record<string, number>>, nowMs: number): void {
    for (const reason of DROP_REASONS) {
      const count = dropped[reason] ?? 0;
      if (count > (this.counts.get(reason) ?? 0)) this.grownAtMs.set(reason, nowMs);
      this.counts.set(reason, count);
    }
  }

  lately(nowMs: number): string[] {
    return [...this.grownAtMs]
      .filter(([, atMs]) => nowMs - atMs < WINDOW_MS)
      .map(([reason]) => reason)
      .sort();
  }
}
