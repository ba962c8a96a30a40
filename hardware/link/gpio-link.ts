/**
 * The link to this machine's own GPIO pins. There is no cable to fail, but the package may be
 * missing or a pin may be in use. Only the pulse dead-man is available.
 */

import type { Board } from 'johnny-five';
import { errorMessage } from '../../src/runtime/format.ts';
import type { LinkListener, LinkPlan, LiveBoard } from './board-link.ts';
import type { LinkPorts } from './connection.ts';
import { NO_DEAD_MAN, PulseDeadMan } from './dead-man.ts';
import type { Io } from './io.ts';
import { forgetBoard, makeBoard } from './johnny-five-board.ts';
import { ReconnectingLink } from './reconnecting-link.ts';

interface Life {
  readonly io: Io;
  board: Board | null;
  deadMan: PulseDeadMan | null;
}

export class GpioLink extends ReconnectingLink {
  private life: Life | null = null;

  constructor(plan: LinkPlan, ports: LinkPorts, listener: LinkListener) {
    super(plan, ports, listener);
    this.start();
  }

  protected override async shutDown(): Promise<void> {
    await this.opening;
    this.liveBoard = null;
    await this.bury();
  }

  protected override async open(): Promise<void> {
    let io: Io;
    try {
      io = await (this.ports.openGpio ?? (() => openSystemGpio(this.ports)))();
    } catch (error) {
      await this.fail(errorMessage(error));
      return;
    }
    const life: Life = { io, board: null, deadMan: null };
    if (this.isClosing) {
      await io.close?.();
      return;
    }
    this.life = life;
    io.on('trouble', (text: string) => void this.fail(text));
    try {
      const { deadMan } = this.plan;
      if (deadMan.kind === 'firmware')
        throw new Error(
          'the pins of this machine have no firmware that switches off: use deadMan pulse',
        );
      if (deadMan.kind === 'pulse') life.deadMan = new PulseDeadMan(io, deadMan, this.ports);
      life.board = makeBoard(
        io,
        () => this.rise(life),
        (text) => void this.fail(text),
      );
    } catch (error) {
      await this.fail(errorMessage(error));
    }
  }

  private rise(life: Life): void {
    if (this.life !== life || life.board === null) return;
    const live: LiveBoard = {
      board: life.board,
      io: life.io,
      firmware: 'GPIO of this machine',
      deadMan: life.deadMan ?? NO_DEAD_MAN,
    };
    this.reportUp(live, 'the GPIO of this machine is ready');
  }

  private async fail(reason: string): Promise<void> {
    const buried = this.bury();
    if (this.isClosing) this.liveBoard = null;
    else this.reportDown(reason);
    await buried;
    if (!this.isClosing) this.retry.again();
  }

  private async bury(): Promise<void> {
    const { life } = this;
    this.life = null;
    if (life === null) return;
    life.deadMan?.end();
    if (life.board !== null) forgetBoard(life.board);
    await life.io.close?.();
    life.io.removeAllListeners();
  }
}

async function openSystemGpio({ clock, makeAlarm }: LinkPorts): Promise<Io> {
  const { openGpio } = await import('./gpio.ts');
  return openGpio({ clock, makeAlarm });
}
