/**
 * The live feed to open pages. Each change is serialized once for all of them. Deltas are numbered
 * consecutively, so that a page can detect a gap.
 */

import type { SwarmView } from '../view/view.ts';
import type { Delta, HistoryEvent, MonitorMessage } from '../view/wire.ts';

/** Per message. In a flood the rest are omitted from the feed; the history still has them. */
const MAX_EVENTS = 200;

export class LiveBroadcaster {
  private readonly listeners = new Set<(text: string) => void>();
  private seq = 0;
  private events: HistoryEvent[] = [];
  /** The serialized snapshot, cached until the next change. */
  private cachedSnapshot: string | null = null;

  get watched(): boolean {
    return this.listeners.size > 0;
  }

  listen(listener: (text: string) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  snapshot(view: SwarmView, commands: boolean): string {
    const snapshot: MonitorMessage = { type: 'snapshot', seq: this.seq, view, commands };
    this.cachedSnapshot ??= JSON.stringify(snapshot);
    return this.cachedSnapshot;
  }

  changed(changes: Omit<Delta, 'type' | 'seq'>): void {
    this.seq += 1;
    this.cachedSnapshot = null;
    if (this.watched) this.broadcast({ type: 'delta', seq: this.seq, ...changes });
  }

  event(event: HistoryEvent): void {
    if (this.watched && this.events.length < MAX_EVENTS) this.events.push(event);
  }

  /** Sends the buffered events. */
  flushEvents(): void {
    if (this.events.length === 0) return;
    this.broadcast({ type: 'events', events: this.events });
    this.events = [];
  }

  tick(atMs: number): void {
    if (this.watched) this.broadcast({ type: 'tick', atMs });
  }

  private broadcast(message: MonitorMessage): void {
    const text = JSON.stringify(message);
    for (const listener of this.listeners) listener(text);
  }
}
