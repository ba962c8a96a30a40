/**
 * Decides when a program must exit to be restarted. Programs open their devices while they load,
 * so only a restart recovers from a lost port. The Python module has the same times.
 */

import type { TimePorts, Timer } from '../../src/runtime/ports.ts';
import { countIn, type SavedText } from './saved-text.ts';

const LASTING_MS = 20_000;
const MAX_PAUSE_MS = 600_000;

export interface RestartPorts {
  /** The number of restarts in a row that have led to this run. */
  readonly restarts: SavedText;
  exit(reason: string): void;
}

export class Restarts {
  private readonly ports: RestartPorts & TimePorts;
  private readonly startedAtMs: number;
  private readonly count: number;
  private readonly failingSinceMs = new Map<string, number>();
  private readonly faultTimer: Timer;
  private fault: string | null = null;
  private isExiting = false;

  constructor(ports: RestartPorts & TimePorts) {
    this.ports = ports;
    this.startedAtMs = ports.clock.nowMs();
    this.count = countIn(ports.restarts);
    ports.restarts.save('');
    this.faultTimer = ports.makeTimer(() => this.exit(this.fault!));
  }

  private get allowedAtMs(): number {
    const pauseMs = LASTING_MS * 2 ** this.count;
    return this.startedAtMs + (this.count === 0 ? 0 : Math.min(pauseMs, MAX_PAUSE_MS));
  }

  /** `beganAtMs` is the start of the call. A single failure is never lasting, however long it took. */
  noteFailure(name: string, text: string, beganAtMs: number): void {
    const nowMs = this.ports.clock.nowMs();
    const sinceMs = this.failingSinceMs.get(name);
    if (sinceMs === undefined) this.failingSinceMs.set(name, beganAtMs);
    else if (nowMs >= Math.max(sinceMs + LASTING_MS, this.allowedAtMs)) this.exit(text);
  }

  noteSuccess(name: string): void {
    this.failingSinceMs.delete(name);
  }

  /** Null once the fault is over. */
  noteFault(fault: string | null): void {
    if (fault === null) this.faultTimer.set(null);
    else if (this.fault === null)
      this.faultTimer.set(Math.max(this.ports.clock.nowMs() + LASTING_MS, this.allowedAtMs));
    this.fault = fault;
  }

  close(): void {
    this.isExiting = true;
    this.faultTimer.set(null);
  }

  private exit(reason: string): void {
    if (this.isExiting) return;
    this.close();
    const hasRecovered = this.ports.clock.nowMs() > this.allowedAtMs + MAX_PAUSE_MS;
    this.ports.restarts.save(`${hasRecovered ? 1 : this.count + 1}`);
    this.ports.exit(reason);
  }
}
