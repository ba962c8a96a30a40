/**
 * Warns when a ready radio receives nothing for a long time. Port locks are advisory, so one cause
 * is another program that has the port open and consumes its bytes unnoticed.
 */

import { holderOf, type PortHolder } from '../../../hardware/serial/port-holder.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';

interface SilenceWatchOptions {
  readonly timeline: Timeline;
  readonly afterMs: number;
  /** The path of the serial port. */
  readonly path: string;
  readonly notify: (text: string) => void;
  /** Replaced in tests. */
  readonly whoElse?: (path: string) => Promise<PortHolder | null>;
}

/** A message that names another program holding the port, or null if there is none. */
export async function portConflictOf(path: string, whoElse = holderOf): Promise<string | null> {
  const holder = await whoElse(path);
  if (holder === null) return null;
  const { command, pid } = holder;
  return `${command} (process ${pid}) also has ${path} open and is consuming the radio's data; stop that process`;
}

export class SilenceWatch {
  private readonly options: SilenceWatchOptions;
  /** The start of the silence. Null while the link is down, and after the warning. */
  private sinceMs: number | null = null;
  private isWaiting = false;

  constructor(options: SilenceWatchOptions) {
    this.options = options;
  }

  /** The radio is ready, or has heard a frame. */
  begin(): void {
    this.sinceMs = this.options.timeline.nowMs;
    this.wait();
  }

  end(): void {
    this.sinceMs = null;
  }

  private wait(): void {
    const { timeline, afterMs } = this.options;
    if (this.isWaiting || this.sinceMs === null) return;
    this.isWaiting = true;
    timeline.at(this.sinceMs + afterMs, () => {
      this.isWaiting = false;
      if (this.sinceMs !== null && timeline.nowMs >= this.sinceMs + afterMs)
        void this.reportSilence();
      else this.wait();
    });
  }

  private async reportSilence(): Promise<void> {
    const { afterMs, path, notify, whoElse } = this.options;
    this.sinceMs = null;
    const cause =
      (await portConflictOf(path, whoElse)) ??
      'check that other members are running and use the same channel, air rate and address';
    notify(`no frames received for ${Math.round(afterMs / 1000)} s: ${cause}`);
  }
}
