/** Counts undockings that gained nothing, because each may take the robot farther backward. */

import type { Timer } from '../../src/runtime/ports.ts';
import { openSavedText } from './saved-text.ts';
import type { WatchPorts } from './silence-watch.ts';

/** After this many, the next undocking waits. The wait doubles each time. */
const LIMIT = 3;
const PAUSE_MS = { first: 30_000, max: 30 * 60_000 };
const FILE = 'roost-setbacks';

/** Keeps the count across restarts of the program. */
export interface SetbackMemory {
  readonly count: number;
  save(count: number): void;
}

export interface SetbackPorts extends WatchPorts {
  readonly setbacks: SetbackMemory;
  setFault(text: string | null): void;
}

export class Setbacks {
  isPausing = false;
  private count: number;
  private countedAtMs: number;
  private readonly ports: SetbackPorts;
  private readonly timer: Timer;

  constructor(ports: SetbackPorts) {
    this.ports = ports;
    this.count = ports.setbacks.count;
    this.countedAtMs = ports.clock.nowMs();
    this.timer = ports.makeTimer(() => this.endPause());
  }

  /** Counts an undocking that the robot could omit. Returns false during the pause. */
  allow(): boolean {
    if (this.ports.clock.nowMs() < this.pauseEndMs) return false;
    this.setCount(this.count + 1);
    return true;
  }

  /** Counts an undocking that the robot could not omit. */
  note(cause: string): void {
    this.setCount(this.count + 1);
    if (this.count < LIMIT) return;
    this.isPausing = true;
    this.timer.set(this.pauseEndMs);
    this.ports.setFault(
      `${cause}, so the robot pauses between attempts; check it, and run roost resume`,
    );
  }

  endPause(): void {
    this.isPausing = false;
    this.timer.set(null);
    this.ports.setFault(null);
  }

  clear(): void {
    this.setCount(0);
    this.endPause();
  }

  private get pauseEndMs(): number {
    if (this.count < LIMIT) return this.countedAtMs;
    return this.countedAtMs + Math.min(PAUSE_MS.first * 2 ** (this.count - LIMIT), PAUSE_MS.max);
  }

  private setCount(count: number): void {
    if (count !== this.count) this.ports.setbacks.save(count);
    this.count = count;
    this.countedAtMs = this.ports.clock.nowMs();
  }
}

export async function openSetbackMemory(
  folder: string | null,
  warn: (text: string) => void,
): Promise<SetbackMemory> {
  const { text, save } = await openSavedText(folder, FILE, warn);
  return { count: /^\d{1,6}$/.test(text) ? Number(text) : 0, save: (count) => save(`${count}`) };
}
