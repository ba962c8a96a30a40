/**
 * Finds out whether any peer is reachable. Listening is not enough: an idle pad or follower sends
 * nothing for hours, and a peer that was heard earlier may be off now.
 *
 * The guard requests a check by deleting a marker file, which returns once the check has finished.
 */

import { existsSync, type FSWatcher, rmSync, watch, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { attempt } from '../platform/errors.ts';
import type { Timers } from '../platform/timer.ts';

export interface PeerCaller {
  readonly timers: Timers;
  /** The time that the radio needs for a series of calls and their answers. */
  readonly rollCallMs: number;
  /** Asks all peers to answer. */
  call(): void;
}

/** A check must outlast lost frames, and a peer's reconnection to its broker. */
const CALLS_PER_CHECK = 10;
const MIN_CHECK_MS = 10_000;
/** A member without peers calls at least once in the time of this many checks. */
const MAX_BACK_OFF = 4;

export class PeerCheck {
  private readonly marker: string;
  private readonly caller: PeerCaller;
  private readonly onUnanswered: () => void;
  private readonly checkMs: number;
  private readonly watcher: FSWatcher | null = null;
  private state: 'idle' | 'searching' | 'checking' = 'idle';
  private timer: unknown;

  constructor(marker: string, caller: PeerCaller, onUnanswered: () => void) {
    this.marker = marker;
    this.caller = caller;
    this.onUnanswered = onUnanswered;
    this.checkMs = Math.max(MIN_CHECK_MS, caller.rollCallMs);
    try {
      this.watcher = watch(dirname(marker), { persistent: false }, () => {
        if (this.state !== 'checking' && !existsSync(marker)) this.check(CALLS_PER_CHECK);
      }).on('error', () => {});
    } catch {
      // Without a marker, the guard relies on what the member has heard so far.
      return;
    }
    this.writeMarker();
  }

  /** The link is up, but no peer has been heard on it. Most members hear one before they call. */
  noteConnected(): void {
    if (this.state !== 'checking') this.search(1);
  }

  noteHeard(): void {
    if (this.state === 'idle') return;
    if (this.state === 'checking') this.writeMarker();
    this.state = 'idle';
    this.caller.timers.clearTimeout(this.timer);
  }

  close(): void {
    this.watcher?.close();
    this.caller.timers.clearTimeout(this.timer);
    // If this fails, the guard can tell from the process id that the marker is stale.
    attempt(() => rmSync(this.marker, { force: true }));
  }

  private search(backOff: number): void {
    this.state = 'searching';
    this.schedule(backOff * this.checkMs, () => {
      this.search(Math.min(2 * backOff, MAX_BACK_OFF));
      this.caller.call();
    });
  }

  private check(callsLeft: number): void {
    if (callsLeft === 0) {
      this.onUnanswered();
      this.writeMarker();
      this.search(1);
      return;
    }
    this.state = 'checking';
    this.schedule(this.checkMs / CALLS_PER_CHECK, () => this.check(callsLeft - 1));
    this.caller.call();
  }

  private schedule(delayMs: number, callback: () => void): void {
    const { timers } = this.caller;
    timers.clearTimeout(this.timer);
    this.timer = timers.setTimeout(callback, delayMs, { unref: true });
  }

  private writeMarker(): void {
    try {
      writeFileSync(this.marker, `pid=${process.pid}\n`);
    } catch {
      // The missing marker would look like another request.
      this.watcher?.close();
    }
  }
}
