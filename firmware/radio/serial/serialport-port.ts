/**
 * Implements `Port` with the serialport package, and works around three of its behaviours. It
 * detects an unplug only while a data listener is attached. It keeps a write to a closing port for
 * the next opening, so no such write is made. Its `drain` returns before the bytes have been sent.
 */

import type { SerialPort } from 'serialport';
import { allSent } from '../../../hardware/serial/all-sent.ts';
import { openPort } from '../../../hardware/serial/open-port.ts';
import { describePortError, unplugged } from '../../../hardware/serial/port-errors.ts';
import { within } from '../../platform/timer.ts';
import type { InputLine, OpenPort, OutputLine, Port, PortListener } from './port.ts';

/** Only one frame is in flight at a time, so a backlog this large means that the port is stuck. */
const BACKLOG_BYTES = 4096;
const DRAIN_MS = 500;

export const openSerialPort: OpenPort = async ({ path, baud }, listener) => {
  return openPort(path, baud).then(
    (opened) => new SystemPort(opened, path, listener),
    (error: Error) => error.message,
  );
};

class SystemPort implements Port {
  private readonly stream: SerialPort;
  private readonly path: string;
  private readonly listener: PortListener;
  /** The operating system asserts both lines when it opens a port. */
  private readonly lines: Record<OutputLine, boolean> = { rts: true, dtr: true };
  private isOver = false;
  private closing: Promise<void> | null = null;

  constructor(stream: SerialPort, path: string, listener: PortListener) {
    this.stream = stream;
    this.path = path;
    this.listener = listener;
    stream.on('data', (bytes: Buffer) => {
      if (!this.isOver) listener.onData(bytes);
    });
    stream.on('close', (error: unknown) => this.handleFailure(error));
    stream.on('error', (error: unknown) => this.handleFailure(error));
  }

  write(bytes: Uint8Array): void {
    const { stream } = this;
    if (this.isOver || !stream.isOpen || stream.writableLength > BACKLOG_BYTES) return;
    stream.write(Buffer.from(bytes));
  }

  setLine(line: OutputLine, asserted: boolean): Promise<boolean> {
    this.lines[line] = asserted;
    return this.whileOpen(false, (resolve) =>
      this.stream.set({ ...this.lines }, (error) => resolve(error === null)),
    );
  }

  readLine(line: InputLine): Promise<boolean | null> {
    return this.whileOpen<boolean | null>(null, (resolve) =>
      this.stream.get((error, levels) => resolve(error === null ? (levels?.[line] ?? null) : null)),
    );
  }

  setBaud(baud: number): Promise<boolean> {
    if (this.stream.baudRate === baud) return Promise.resolve(true);
    return this.whileOpen(false, (resolve) =>
      this.stream.update({ baudRate: baud }, (error) => resolve(error === null)),
    );
  }

  /** The result of `ask`, or `otherwise` if the port is already closed. */
  private whileOpen<Answer>(
    otherwise: Answer,
    ask: (resolve: (answer: Answer) => void) => void,
  ): Promise<Answer> {
    if (this.isOver || !this.stream.isOpen) return Promise.resolve(otherwise);
    return new Promise(ask);
  }

  close(): Promise<void> {
    this.closing ??= this.drainAndClose();
    return this.closing;
  }

  private async drainAndClose(): Promise<void> {
    const { stream } = this;
    const wasOver = this.isOver;
    this.isOver = true;
    if (!stream.isOpen) return;
    if (!wasOver) await within(allSent(stream), DRAIN_MS);
    if (stream.isOpen) await new Promise((resolve) => stream.close(resolve));
  }

  private handleFailure(error: unknown): void {
    if (this.isOver) return;
    this.isOver = true;
    const { listener, path } = this;
    const text = error instanceof Error ? error.message : '';
    if (text === '') listener.onGone(unplugged(path));
    else void describePortError(path, text).then((reason) => listener.onGone(reason));
  }
}
