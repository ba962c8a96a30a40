/** Measures for how long a pad stays empty, with no robot on its way, while a robot waits for it. */
import type { TraceEvent } from '../../src/runtime/trace.ts';
import { robotBodyOf } from './body.ts';
import type { Host } from './host.ts';
import type { Observer } from './observer.ts';
import type { Schedule } from './schedule.ts';

export interface ClosedFigures {
  /** The time for which wanted pads were empty and admitted no robot that could come. */
  readonly closedPadMs?: number;
  readonly longestClosedPadMs?: number;
}

export class ClosedTime implements Observer {
  private readonly swarm: { readonly schedule: Schedule; readonly robots: readonly Host[] };
  /** By waiting robot: the pad that it has requested. */
  private readonly wanted = new Map<Host, number>();
  /** By closed pad. */
  private readonly sinceMs = new Map<number, number>();
  private totalMs = 0;
  private longestMs = 0;

  constructor(swarm: ClosedTime['swarm']) {
    this.swarm = swarm;
  }

  get figures(): ClosedFigures {
    const open = [...this.sinceMs.values()].map((ms) => this.swarm.schedule.nowMs - ms);
    return {
      closedPadMs: Math.round(open.reduce((sum, ms) => sum + ms, this.totalMs)),
      longestClosedPadMs: Math.round(Math.max(this.longestMs, ...open)),
    };
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'request' && !host.config.roster.pads[event.pad]?.corridor) {
      this.wanted.set(host, event.pad);
      this.onMove();
    }
    const hasStoppedWaiting =
      event.event === 'body' && event.phase !== 'requesting' && event.phase !== 'waiting';
    if (hasStoppedWaiting || event.event === 'enter') this.onDown(host);
  }

  onDown(host: Host): void {
    if (this.wanted.delete(host)) this.onMove();
  }

  onMove(): void {
    const { schedule, robots } = this.swarm;
    const closed = new Set(this.wanted.values());
    for (const body of robots.map(robotBodyOf))
      if (body && body.dockState !== 'away') closed.delete(body.pad);
    for (const pad of closed) if (!this.sinceMs.has(pad)) this.sinceMs.set(pad, schedule.nowMs);
    for (const [pad, sinceMs] of this.sinceMs) {
      if (closed.has(pad)) continue;
      this.sinceMs.delete(pad);
      this.totalMs += schedule.nowMs - sinceMs;
      this.longestMs = Math.max(this.longestMs, schedule.nowMs - sinceMs);
    }
  }
}
