/**
 * The shared steps for configuring a module. The inbox buffers its output until that contains the
 * reply to a command, or a timeout expires.
 *
 * An echo, a received frame or noise may precede the reply, so the caller searches everything that
 * arrived since the command.
 */

import type { Timeline } from '../../../src/radio/timeline.ts';
import type { OutputLine, Port } from './port.ts';

/** Longer than any reply. When the buffer is full, the oldest bytes are dropped. */
const HELD_BYTES = 1024;

export class Inbox {
  private readonly timeline: Timeline;
  private held = new Uint8Array(0);
  private check: (() => void) | null = null;
  private ended = false;

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  push(bytes: Uint8Array): void {
    this.held = Uint8Array.from(Buffer.concat([this.held, bytes]).subarray(-HELD_BYTES));
    this.check?.();
  }

  clear(): void {
    this.held = new Uint8Array(0);
  }

  /** The number of bytes buffered since the last `clear`. */
  get size(): number {
    return this.held.length;
  }

  /** Resolves to the first non-null result of `find`, or to null on timeout. */
  wait<Answer>(
    find: (held: Uint8Array) => Answer | null,
    withinMs: number,
  ): Promise<Answer | null> {
    return new Promise((resolve) => {
      const settle = (answer: Answer | null) => {
        if (this.check !== check) return;
        this.check = null;
        resolve(answer);
      };
      const check = () => {
        const answer = this.ended ? null : find(this.held);
        if (answer !== null || this.ended) settle(answer);
      };
      this.check = check;
      this.timeline.at(this.timeline.nowMs + withinMs, () => settle(null));
      check();
    });
  }

  /** Resolves after `forMs`, or earlier if `end` is called. */
  async pause(forMs: number): Promise<void> {
    await this.wait(() => null, forMs);
  }

  /** Cancels the current wait and all future ones. */
  end(): void {
    this.ended = true;
    this.check?.();
  }
}

/** The complete, non-empty lines in the buffer. */
export function linesOf(held: Uint8Array): string[] {
  const lines = decodeLatin1(held).split(/[\r\n]+/);
  return lines.slice(0, -1).filter((line) => line !== '');
}

/** Decodes one character per byte, so that noise cannot cause a decoding error. */
export function decodeLatin1(bytes: Uint8Array): string {
  return String.fromCharCode(...bytes);
}

export function encodeAscii(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

/** Shortens a module's output and replaces its control characters, for use in a message. */
export function printable(text: string): string {
  const plain = text.replace(/[^\x20-\x7e]+/g, '.');
  return plain.length > 60 ? `${plain.slice(0, 60)}...` : plain;
}

/** The resources with which a session configures a transparent module. */
export interface ModuleSetupContext {
  readonly port: Port;
  readonly inbox: Inbox;
  /** The operating baud rate, at which the port was opened. */
  readonly baud: number;
}

/** Drives the line that a module's pin is wired to. Resolves to an error message or null. */
export async function driveLine(
  { port }: ModuleSetupContext,
  line: OutputLine,
  { asserted }: { readonly asserted: boolean },
): Promise<string | null> {
  if (await port.setLine(line, asserted)) return null;
  return (
    `cannot configure the module: the serial port has no ${line.toUpperCase()} line; ` +
    'use an adapter that has this line, or remove the lines setting and configure the module manually'
  );
}

/** Changes the port's baud rate. Resolves to an error message or null. */
export async function useBaud({ port }: ModuleSetupContext, baud: number): Promise<string | null> {
  return (await port.setBaud(baud))
    ? null
    : `the serial port does not support ${baud} baud; use another baud rate`;
}

/** The error message for a missing reply. It distinguishes garbage from silence. */
export function noAnswerError(
  module: string,
  question: string,
  { inbox }: ModuleSetupContext,
  hint: string,
): string {
  if (inbox.size > 0)
    return `${module} sent an unreadable reply to ${question}; check the baud rate`;
  return `${module} is not responding to ${question}; ${hint}`;
}
