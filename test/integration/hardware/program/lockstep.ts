// The test side of a program that runs as a real process in virtual time. The test sends the state of the world, including
// the time, over a socket. The program answers once it has handled that and everything that Roost sent before.

import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { FakeClock } from '../../../support/clock.ts';
import { until } from '../../../support/until.ts';

export interface WorldState {
  readonly nowMs: number;
  readonly contact: boolean;
}

/** The clock of the program lags behind that of the test by this much at most. */
const STEP_MS = 25;
const TIMEOUT_MS = 300_000;

export class Lockstep {
  readonly time = new FakeClock();
  contact = false;
  private readonly connected: Promise<Socket>;
  private onSettled = () => {};

  /** `onLine` receives what the program reports to the world. */
  constructor(path: string, onLine: (line: string) => void = () => {}) {
    const server = createServer().listen(path).unref();
    this.connected = once(server, 'connection').then(([socket]) => {
      server.close();
      createInterface({ input: socket })
        .on('line', (line) => (line === 'settled' ? this.onSettled() : onLine(line)))
        // The program exits when its body is closed, possibly in the middle of a step.
        .on('error', () => {});
      socket.on('error', () => {}).on('close', () => this.onSettled());
      return socket;
    });
  }

  /** Waits for a body to open. Time stands still meanwhile, but alarms that are due ring: one starts the program. */
  async open<Body>(opening: Promise<Body>): Promise<Body> {
    let isOpen = false;
    const hasAnswered = async () => {
      await this.time.pass(0);
      return isOpen;
    };
    const [body] = await Promise.all([
      opening.finally(() => {
        isOpen = true;
      }),
      until('the program answers', hasAnswered, 60_000),
    ]);
    await this.pass(2 * STEP_MS);
    return body;
  }

  async pass(ms: number): Promise<void> {
    await this.settle();
    for (let leftMs = ms; leftMs > 0; leftMs -= STEP_MS) {
      await this.time.pass(Math.min(leftMs, STEP_MS));
      await this.settle();
    }
  }

  async until(what: string, condition: () => boolean): Promise<void> {
    const deadlineMs = this.time.nowMs() + TIMEOUT_MS;
    while (!condition()) {
      if (this.time.nowMs() > deadlineMs) throw new Error(`not within ${TIMEOUT_MS} ms: ${what}`);
      await this.pass(STEP_MS);
    }
  }

  /** Two round trips: one for the program's report, and one for Roost's reaction to it. */
  private async settle(): Promise<void> {
    const socket = await this.connected;
    for (let trip = 0; trip < 2 && socket.writable; trip += 1) {
      const state: WorldState = { nowMs: this.time.nowMs(), contact: this.contact };
      await new Promise<void>((resolve) => {
        this.onSettled = resolve;
        socket.write(`${JSON.stringify(state)}\n`);
      });
      await this.time.pass(0);
    }
  }
}
