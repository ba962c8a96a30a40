/** Polls a program's sensor functions. They take turns, because they may share a bus. */

import { GLITCH_MS } from '../../src/roles/index.ts';
import type { TimePorts, Timer } from '../../src/runtime/ports.ts';

const POLL_MS = 200;
const TIMEOUT_MS = 5000;
/** A slower function does not keep the other one waiting. */
const TURN_MS = 500;

export interface Sensor {
  /** Calls the program's function, and applies its value. */
  read(): Promise<void>;
  /** `isLasting`: the failure is more than a glitch. */
  onFailure(text: string, isLasting: boolean): void;
  /** Logs an exception, and returns one line about it. */
  logError(error: unknown): string;
}

export class Sensors {
  private readonly ports: TimePorts;
  private readonly sensors: readonly Sensor[];
  private readonly roundTimer: Timer;
  private readonly turnTimer: Timer;
  private readonly runningSinceMs = new Map<Sensor, number>();
  private readonly failures = new Map<Sensor, { text: string; sinceMs: number }>();
  private state: 'idle' | 'reading' | 'closed' = 'idle';
  private nextRound = Promise.withResolvers<void>();
  private endTurn = (): void => {};

  constructor(sensors: readonly Sensor[], ports: TimePorts) {
    this.sensors = sensors;
    this.ports = ports;
    this.roundTimer = ports.makeTimer(() => void this.readAll());
    this.turnTimer = ports.makeTimer(() => this.endTurn());
  }

  /** Resolves after a round of readings that has not begun yet. */
  read(): Promise<void> {
    const { promise } = this.nextRound;
    void this.readAll();
    return promise;
  }

  close(): void {
    this.state = 'closed';
    this.roundTimer.set(null);
    this.turnTimer.set(null);
  }

  private async readAll(): Promise<void> {
    if (this.state !== 'idle') return;
    const round = this.nextRound;
    this.nextRound = Promise.withResolvers();
    this.state = 'reading';
    for (const sensor of this.sensors) {
      await this.takeTurn(sensor);
      if (this.state !== 'reading') return;
    }
    this.state = 'idle';
    this.roundTimer.set(this.ports.clock.nowMs() + POLL_MS);
    round.resolve();
  }

  private async takeTurn(sensor: Sensor): Promise<void> {
    const nowMs = this.ports.clock.nowMs();
    const sinceMs = this.runningSinceMs.get(sensor);
    if (sinceMs !== undefined) {
      if (nowMs - sinceMs >= TIMEOUT_MS) this.fail(sensor, 'it does not return', sinceMs);
      return;
    }
    const turn = Promise.withResolvers<void>();
    this.endTurn = turn.resolve;
    this.turnTimer.set(nowMs + TURN_MS);
    await Promise.race([this.call(sensor), turn.promise]);
    this.turnTimer.set(null);
  }

  private async call(sensor: Sensor): Promise<void> {
    const { clock } = this.ports;
    this.runningSinceMs.set(sensor, clock.nowMs());
    try {
      await sensor.read();
      this.failures.delete(sensor);
    } catch (error) {
      this.fail(sensor, error, clock.nowMs());
    }
    this.runningSinceMs.delete(sensor);
  }

  private fail(sensor: Sensor, error: unknown, sinceMs: number): void {
    const failure = this.failures.get(sensor) ?? { text: sensor.logError(error), sinceMs };
    this.failures.set(sensor, failure);
    sensor.onFailure(failure.text, this.ports.clock.nowMs() - failure.sinceMs >= GLITCH_MS);
  }
}
