/**
 * The body of a pad on a real board. Connects the pure state machine (pad/pad-machine.ts) to the
 * devices, which are reopened whenever the link comes up.
 */

import { isDeepStrictEqual } from 'node:util';
import { errorMessage } from '../src/common/format.ts';
import type { PadCommand, PadReport } from '../src/roles/index.ts';
import type { PadBody, Timer } from '../src/runtime/ports.ts';
import type { PadBoard } from './board/board.ts';
import type { BoardLink, LinkListener, LinkPlan, LiveBoard } from './link/board-link.ts';
import type { BodyPorts, Connection } from './link/connection.ts';
import { relayGrantMs } from './link/grants.ts';
import { openBoardLink } from './link/open.ts';
import { openPadDevices, type PadDevices } from './pad/devices.ts';
import { type PadInput, PadMachine, type PadOutput } from './pad/pad-machine.ts';

/** A connected board responds within this time. An Uno boots for 2 s after its port is opened. */
const STARTUP_TIMEOUT_MS = 4000;

/**
 * Resolves when the board has reported its inputs, or after a timeout with a fault in the report.
 * The body keeps reconnecting in that case.
 */
export async function openPadBody(
  connection: Connection,
  board: PadBoard,
  ports: BodyPorts<PadReport>,
): Promise<PadBody> {
  const body = new BoardPad(board, ports);
  try {
    body.join(await openBoardLink(connection, padPlan(board), ports, body));
  } catch (error) {
    await body.close();
    throw error;
  }
  await body.ready.promise;
  return body;
}

/** The dead-man guards the relay's pin. */
export function padPlan({ model, deadMan, relay }: PadBoard): LinkPlan {
  const safe = relay.closed === 'high' ? 'low' : 'high';
  return { model, deadMan, guarded: [{ pin: relay.pin, safe }] };
}

class BoardPad implements PadBody, LinkListener {
  /** Resolves when the first report is available. */
  readonly ready = Promise.withResolvers<void>();
  private readonly board: PadBoard;
  private readonly ports: BodyPorts<PadReport>;
  private readonly machine: PadMachine;
  private readonly timer: Timer;
  private readonly reportTimer: Timer;
  private readonly startupTimer: Timer;
  private link: BoardLink | null = null;
  private devices: PadDevices | null = null;
  /** Null until the first report is known. */
  private lastReport: PadReport | null = null;
  private isOpen = true;
  private readonly inputs: PadInput[] = [];
  private isStepping = false;

  constructor(board: PadBoard, ports: BodyPorts<PadReport>) {
    this.board = board;
    this.ports = ports;
    this.machine = new PadMachine({
      minAmps: board.minAmps,
      maxAmps: board.maxAmps,
      hasContact: board.contact !== null,
      hasDeadMan: board.deadMan.kind !== 'none',
      grantMs: relayGrantMs(board.deadMan),
    });
    this.timer = ports.makeTimer(() => this.update());
    this.reportTimer = ports.makeTimer(() => this.emitReport());
    this.startupTimer = ports.makeTimer(() => this.markReady());
    this.startupTimer.set(ports.clock.nowMs() + STARTUP_TIMEOUT_MS);
  }

  join(link: BoardLink): void {
    this.link = link;
  }

  report(): PadReport {
    return this.machine.report();
  }

  command(command: PadCommand): void {
    this.step({ type: 'command', command });
  }

  async close(): Promise<void> {
    this.isOpen = false;
    for (const timer of [this.timer, this.reportTimer, this.startupTimer]) timer.set(null);
    this.releaseDevices();
    this.markReady();
    await this.link?.close();
  }

  onUp(live: LiveBoard): void {
    if (!this.isOpen) return;
    try {
      this.devices = openPadDevices(live, this.board, this.ports, () => this.update());
    } catch (error) {
      // The board is a different model than its file says, with fewer pins.
      this.onDown(`cannot configure the board as its board file specifies: ${errorMessage(error)}`);
      return;
    }
    this.ports.onBoard?.(true);
    this.step({ type: 'up', readings: this.devices.readings() });
  }

  onDown(reason: string): void {
    if (!this.isOpen) return;
    this.ports.onBoard?.(false);
    this.releaseDevices();
    this.step({ type: 'down', reason });
  }

  onTrip(): void {
    this.step({ type: 'trip' });
  }

  /** Reads the devices and steps the machine. */
  private update(): void {
    const { devices } = this;
    this.step(devices ? { type: 'readings', readings: devices.readings() } : { type: 'tick' });
  }

  private step(input: PadInput): void {
    this.inputs.push(input);
    // An output may synchronously cause another input, which waits until this step is complete.
    if (this.isStepping) return;
    this.isStepping = true;
    for (let next = this.inputs.shift(); next !== undefined; next = this.inputs.shift()) {
      if (this.isOpen) this.stepOnce(next);
    }
    this.isStepping = false;
    if (this.lastReport === null && this.devices?.readings().unread.length === 0) this.markReady();
  }

  private stepOnce(input: PadInput): void {
    const nowMs = this.ports.clock.nowMs();
    for (const output of this.machine.step(input, nowMs)) this.execute(output);
    this.timer.set(this.machine.nextMs(nowMs));
  }

  private execute(output: PadOutput): void {
    const { devices } = this;
    switch (output.do) {
      case 'relay':
        if (output.closed) devices?.relay.close();
        else devices?.relay.open();
        break;
      case 'grant':
        devices?.live.deadMan.grant(output.forMs);
        break;
      case 'led':
        devices?.led?.show(output.pattern);
        break;
      case 'report':
        // Deferred, so that the role receives the report as a separate input.
        this.reportTimer.set(this.ports.clock.nowMs());
        break;
    }
  }

  private emitReport(): void {
    const report = this.report();
    if (this.lastReport === null || isDeepStrictEqual(report, this.lastReport)) return;
    this.lastReport = report;
    this.ports.onReport(report);
  }

  private releaseDevices(): void {
    const { devices } = this;
    this.devices = null;
    if (devices === null) return;
    devices.close();
    devices.live.deadMan.grant(0);
  }

  private markReady(): void {
    if (this.lastReport !== null) return;
    this.lastReport = this.report();
    this.startupTimer.set(null);
    this.ready.resolve();
  }
}
