/** The program's side of the program protocol: it sends a full report on each change and each poll. */

import type { Clock } from '../../src/runtime/ports.ts';

export interface SessionPorts {
  readonly clock: Clock;
  write(line: string): void;
}

export abstract class Session<Order> {
  private readonly write: (line: string) => void;
  /** Null until `open`. */
  private lastLine: string | null = null;
  private isClosing = false;

  constructor(write: (line: string) => void) {
    this.write = write;
  }

  abstract obey(order: Order): void;

  /** No further command will arrive, so the motors or the charger must be switched off. */
  abstract end(): void;

  protected abstract state(): object;

  /** Sends the first report. Call it once the contacts have been read. */
  open(): void {
    this.lastLine = '';
    this.report();
  }

  /** Only the member knows when the way out is free, so it directs the departure. */
  requestClose(): void {
    this.isClosing = true;
    this.report();
  }

  protected report({ isAsked = false } = {}): void {
    const line = JSON.stringify({ ...this.state(), ...(this.isClosing && { roostClose: true }) });
    if (this.lastLine === null || (line === this.lastLine && !isAsked)) return;
    this.lastLine = line;
    this.write(`${line}\n`);
  }
}
