/**
 * The link to this machine's own GPIO pins. There is no cable to fail, but the package may be
 * missing or a pin may be in use. Only the pulse dead-man is available.
 */

import type { Board } from 'johnny-five';
import { errorMessage } from '../../src/common/format.ts';
import type { LinkListener, LinkPlan, LiveBoard } from './board-link.ts';
import type { LinkPorts } from './connection.ts';
import { NO_DEAD_MAN, PulseDeadMan } from './dead-man.ts';
import { openGpio } from './gpio.ts';
import type { Io } from './io.ts';
import { disposeBoard, makeBoard } from './johnny-five-board.ts';
import { ReconnectingLink } from './reconnecting-link.ts';

interface GpioConnection {
  readonly io: Io;
  board: Board | null;
  deadMan: PulseDeadMan | null;
}

export class GpioLink extends ReconnectingLink {
  private connection: GpioConnection | null = null;

  constructor(plan: LinkPlan, ports: LinkPorts, listener: LinkListener) {
    super(plan, ports, listener);
    this.start();
  }

  protected override async shutDown(): Promise<void> {
    await this.opening;
    this.dropBoard();
    await this.dispose();
  }

  protected override async open(): Promise<void> {
    const { clock, makeTimer } = this.ports;
    let io: Io;
    try {
      io = await (this.ports.openGpio?.() ?? openGpio({ clock, makeTimer }));
    } catch (error) {
      await this.fail(errorMessage(error));
      return;
    }
    const connection: GpioConnection = { io, board: null, deadMan: null };
    if (this.isClosing) {
      await io.close?.();
      return;
    }
    this.connection = connection;
    io.on('trouble', (text: string) => void this.fail(text));
    try {
      const { deadMan, isDeadManOptional } = this.plan;
      if (deadMan.kind === 'firmware' && !isDeadManOptional)
        throw new Error(
          'deadMan: firmware requires an Arduino; for GPIO pins, set deadMan: { pulse: { pin: GPIO23 } }',
        );
      if (deadMan.kind === 'pulse') connection.deadMan = new PulseDeadMan(io, deadMan, this.ports);
      connection.board = makeBoard(
        io,
        () => this.comeUp(connection),
        (text) => void this.fail(text),
      );
    } catch (error) {
      await this.fail(errorMessage(error));
    }
  }

  private comeUp(connection: GpioConnection): void {
    if (this.connection !== connection || connection.board === null) return;
    const live: LiveBoard = {
      board: connection.board,
      io: connection.io,
      firmware: 'onboard GPIO',
      deadMan: connection.deadMan ?? NO_DEAD_MAN,
    };
    this.reportUp(live, 'the onboard GPIO is ready');
  }

  private async fail(reason: string): Promise<void> {
    const disposed = this.dispose();
    if (this.isClosing) this.dropBoard();
    else this.reportDown(reason);
    await disposed;
    if (!this.isClosing) this.retry.schedule();
  }

  private async dispose(): Promise<void> {
    const { connection } = this;
    this.connection = null;
    if (connection === null) return;
    connection.deadMan?.end();
    if (connection.board !== null) disposeBoard(connection.board);
    await connection.io.close?.();
    connection.io.removeAllListeners();
  }
}
